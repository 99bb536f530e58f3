// Homework across an update of the site: saved results, courses that were set, and mixed classes.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fillIn, hearOut } from './beats.mjs';
import { LESSON, packed, resultLink, submissions } from './hand_ins.mjs';
import { assert, eventually, project, test } from './support.mjs';

const read = (path) => readFileSync(join(project, path), 'utf8');
const data = (name) => join(project, 'tests/data/homework', name);
const button = (page, name) => page.getByRole('button', { name, exact: true });
const scores = (page, expected) => eventually(async () => assert.deepEqual(await page.locator('tbody .num').allInnerTexts(), expected));

/** The link that a release has written for a lesson, and its score. */
function released(release, id) {
  const [, , marks, link] = read(`tests/links/results/${release}.txt`).split('\n').find((it) => it.startsWith(`${id} `)).split(' ');
  return { link, score: `${marks.replaceAll(/[^1]/g, '').length} of ${marks.length}` };
}

async function gradeById({ open, page }, id, students) {
  await open({ hash: '#/grade' });
  await page.locator('#our-lessons').selectOption(id);
  await button(page, 'Use it').click();
  await page.setInputFiles('#hand-ins-files', submissions(students));
}

test('a saved result that no longer holds opens again, and page and grade agree', async (fixture) => {
  const { open, page, axe } = fixture;
  await open({ hash: '#/grade' });
  // With a link that is only a little slow, the stored solution fails in today's lesson.
  const storage = readFileSync(data('released-storage.json'), 'utf8').replace('delay=10s', 'delay=11ms');
  await page.evaluate((items) => Object.assign(localStorage, items), JSON.parse(storage));
  for (let visit = 0; visit < 2; visit += 1) {
    await open({ path: 'lessons/what-does-consistent-mean/', hash: '' });
    await page.locator('#reopened button').click();
    await page.getByRole('heading', { name: 'Causes before effects' }).waitFor();
  }
  assert.deepEqual(await axe(), []);
  await page.locator('.lesson-steps button').last().click();
  await hearOut(page);
  await page.getByText('Your result: 2 of 3').click();
  await gradeById(fixture, 'what-does-consistent-mean', [['A', await page.locator('#hand-in-link').inputValue()]]);
  await scores(page, ['2 of 3']);
});

test('the form for handing in comes into view, and the grades show the answer to a blank in words', { viewport: { width: 1366, height: 768 } }, async (fixture) => {
  const { open, page } = fixture;
  const isAboveButtons = (selector) => eventually(async () => {
    const [part, buttons] = await Promise.all([selector, '.lesson-nav'].map((each) => page.locator(each).boundingBox()));
    assert.ok(part.y + part.height <= buttons.y, `${selector} is covered`);
  });
  await open({ path: 'lessons/what-happened-before-what/', query: 'step=7', hash: '' });
  await hearOut(page);
  for (const field of await page.locator('.blank select').all()) await field.selectOption('1');
  await fillIn(page);
  await page.locator('.predict [role=status]').getByText(/./).first().waitFor();
  await page.locator('.lesson-steps button').last().click();
  await hearOut(page);
  await isAboveButtons('.hand-in summary');
  await page.locator('.hand-in summary').click();
  await isAboveButtons('#hand-in-name');

  await gradeById(fixture, 'what-happened-before-what', [['A', await page.locator('#hand-in-link').inputValue()]]);
  await page.locator('tbody td', { hasText: /e = \d/ }).waitFor();
  assert.match(await page.locator('.shares li', { hasText: /e = \d/ }).first().innerText(), /^e = \d/);
});

test('a class of two releases is graded by the id', async (fixture) => {
  const id = 'when-a-log-loses-data';
  const links = ['1a277cc6', 'b95dad8b'].map((release) => released(release, id));
  await gradeById(fixture, id, links.map(({ link }) => ['A', link]));
  await scores(fixture.page, links.map(({ score }) => score));
  await fixture.page.getByText('the student had the tasks of edition 1').waitFor();
});

test('a course keeps its edition, and its editor offers the update', async ({ open, page }) => {
  const text = '---\ncourse: Term\nedition: 1\n---\nlesson: when-a-log-loses-data\n';
  await open({ hash: new URL(packed('#/c/', text)).hash });
  await page.getByText('Your result: 0 of 4').waitFor();

  await open({ hash: '#/course' });
  await page.setInputFiles('#open-file', { name: 'term.md', mimeType: 'text/plain', buffer: Buffer.from(text) });
  await page.getByText('Has newer tasks', { exact: true }).waitFor();
  await button(page, 'Update the tasks').click();
  await page.frameLocator('#lesson-preview').getByText('Your result: 0 of 5').waitFor();
  await button(page, 'Update the tasks').waitFor({ state: 'detached' });
});

test('a claim from before a correction of the engine earns nothing, and its row names it', async ({ open, page }) => {
  const solution = { actions: ['at 1.3s heal'], until: 2_300_000 };
  await open({ hash: '#/grade' });
  await page.setInputFiles('#assignment-files', { name: 'lesson.md', mimeType: 'text/plain', buffer: Buffer.from(LESSON) });
  await page.setInputFiles('#hand-ins-files', submissions([['Ada', resultLink({ solution, revisions: [['raft', 1]] })]]));
  await scores(page, ['1 of 2']);
  assert.match(await page.locator('td.why').innerText(), /claims the point, but the moves do not reach the goal.*older revision of Raft/);
});

test('the table says what a link does not prove, and its file can have the ids', async ({ open, page }) => {
  await open({ hash: '#/grade' });
  await page.setInputFiles('#assignment-files', data('course.md'));
  await page.setInputFiles('#hand-ins-files', data('retry-and-copy.zip'));
  await page.locator('p:has(~ .grades)', { hasText: 'does not prove who found them' }).waitFor();
  await page.getByLabel('With the platform’s ids').check();
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download the CSV').click()]);
  const ids = readFileSync(await file.path(), 'utf8').match(/\w+(?="$)/gm);
  assert.deepEqual(ids, ['platform_id', '2101', '2102', '2103', '2104']);
});
