// The page of the course, a lesson's place in it, and the glossary.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { nextStep } from './beats.mjs';
import { assert, project, ready, test } from './support.mjs';

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const COURSE = readFileSync(join(project, 'crates/lesson/course.txt'), 'utf8');
const LESSONS = [...COURSE.matchAll(/^lesson: (\S+)/gm)].map(([, id]) => id);

const row = (page, id) => page.locator(`[data-lesson=${id}]`);
const target = (page) => page.locator('#continue').getAttribute('href');

/** Stores values for lessons, and opens the page again. */
async function store(page, values) {
  await page.evaluate((entries) => {
    for (const [id, value] of entries) localStorage.setItem(`interleave.lesson.${id}`, value);
  }, Object.entries(values));
  await page.reload();
}

test('a new reader starts with the first lesson, also without storage', { storage: 'blocked' }, async ({ page, server }) => {
  await page.goto(`${server.root}#lessons`, { waitUntil: 'commit' });
  await page.waitForURL(/course\/$/);
  const listed = await page.locator('[data-lesson]').evaluateAll((rows) => rows.map((it) => it.dataset.lesson));
  assert.deepEqual(listed, LESSONS);
  assert.match(await page.locator('#continue').innerText(), /^Start with lesson 1\.1/);
  assert.equal(await target(page), `../lessons/${LESSONS[0]}/`);
  assert.equal(await page.getByRole('link', { name: 'Write your own lesson' }).getAttribute('href'), '../#/write');
});

test('stored progress shows on lessons and chapters', async ({ page, server, axe }) => {
  const [first, second, third] = LESSONS;
  await page.goto(`${server.root}course/`);
  await store(page, { [first]: 'done', [second]: '2', [third]: 'nonsense' });
  assert.match(await row(page, first).innerText(), /· done$/);
  assert.match(await row(page, second).innerText(), /· step 3 of \d+$/);
  assert.match(await row(page, third).innerText(), /min$/);
  assert.match(await page.locator('#course-1 .chapter-progress').innerText(), /^1 of \d done$/);
  assert.match(await page.locator('#continue').innerText(), /^Continue with lesson 1\.2/);
  assert.equal(await target(page), `../lessons/${second}/`);
  assert.deepEqual(await axe(), []);

  await store(page, Object.fromEntries(LESSONS.slice(1).map((id) => [id, 'done'])));
  assert.match(await page.locator('#continue').innerText(), /^All done/);
  await store(page, { [third]: '999' });
  assert.match(await row(page, third).innerText(), /· step (\d+) of \1$/);
  assert.equal(await target(page), `../lessons/${third}/`);
});

test('a lesson says where it stands, and the course continues there', PHONE, async ({ page, server }) => {
  await page.goto(`${server.root}lessons/who-is-in-charge/`);
  await ready(page);
  const place = page.getByRole('navigation', { name: 'Place in the course' });
  assert.match(await place.innerText(), /^Chapter 6: Consensus\s+Lesson 6\.1 · after chapters 3 and 5/);
  assert.equal(await place.getByRole('link', { name: 'Edit a copy' }).getAttribute('href'), './#/write/who-is-in-charge');
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= 390));

  await nextStep(page);
  await page.locator('#lesson-back').waitFor();
  await place.getByRole('link', { name: 'Chapter 6: Consensus' }).tap();
  await row(page, 'who-is-in-charge').getByText(/step 2 of/).waitFor();
  assert.equal(await target(page), '../lessons/who-is-in-charge/');
  assert.match(await page.locator('#continue').innerText(), /^Continue with lesson 6\.1/);

  await store(page, { 'who-is-in-charge': 'done' });
  assert.equal(await target(page), '../lessons/what-happens-to-my-write/');
});

test('the fragments of earlier releases lead to the course and to the systems', async ({ page, server }) => {
  for (const [old, now] of [['#course-3', 'course/#course-3'], ['#systems', 'systems/'], ['#systems-time', 'systems/#systems-time']]) {
    await page.goto(server.root + old, { waitUntil: 'commit' });
    await page.waitForURL(server.root + now);
  }
});

test('a lesson shows no answer while the program loads, and publishes its file', async ({ page, server }) => {
  let release;
  const held = new Promise((done) => { release = done; });
  await page.route('**/interleave_bg.wasm', (route) => held.then(() => route.continue()));
  await page.goto(`${server.root}lessons/who-is-in-charge/`, { waitUntil: 'commit' });
  await page.locator('#boot-failed').waitFor({ state: 'attached' });
  assert.ok((await page.locator('.lesson-text details').count()) >= 2);
  assert.equal(await page.locator('.lesson-text section:visible').count(), 1);
  assert.equal(await page.locator('.lesson-text details:visible').count(), 0);
  release();
  await ready(page);

  const published = await (await fetch(`${server.root}lessons/who-is-in-charge/lesson.md`)).text();
  assert.equal(published, readFileSync(join(project, 'crates/lesson/lessons/consensus/who-is-in-charge.md'), 'utf8'));
});

test('the glossary has one anchor for each word, and leads to lessons', { ...PHONE, base: '/a/b/' }, async ({ page, server, axe }) => {
  await page.goto(`${server.root}systems/raft/`);
  await page.getByRole('link', { name: 'Glossary' }).tap();
  await page.getByRole('heading', { level: 1, name: 'Glossary' }).waitFor();
  const anchors = await page.locator('[id]').evaluateAll((all) => all.map(({ id }) => id));
  assert.equal(new Set(anchors).size, anchors.length);
  assert.equal(await page.locator('#commit dd').count(), 2);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= 390));
  assert.deepEqual(await axe(), []);

  await page.locator('#write-skew dd a').tap();
  await page.waitForURL(/\/a\/b\/lessons\/nobody-on-call\/$/);
  await ready(page);
});

test('axe finds nothing on the page of a scenario', async ({ page, server, axe }) => {
  await page.goto(`${server.root}scenarios/raft-figure-8/`);
  assert.deepEqual(await axe(), []);
});
