// The manual and the other pages without the program: their links, their header and their figures.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sourceAddress } from '../../xtask/source.mjs';
import { assert, dist, journey, project, ready, test } from './support.mjs';

const PAGES = [['For lecturers', 'docs/lecturers/'], ['The manual', 'docs/']];
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
/** A page of each kind. */
const KINDS = ['docs/', 'docs/first-scenario/', 'systems/', 'systems/raft/', 'scenarios/raft-figure-8/', 'course/', 'glossary/'];

const read = (file) => readFileSync(join(dist, file), 'utf8');
const manualPages = () => readdirSync(join(dist, 'docs')).filter((name) => existsSync(join(dist, 'docs', name, 'index.html')));

/** Waits until a figure shows its run, and returns its frame. */
async function started(figure) {
  await figure.scrollIntoViewIfNeeded();
  await figure.locator('> a').waitFor({ state: 'detached' });
  return figure.frameLocator('iframe');
}

journey('every link within the site leads to a file and to a heading in it', () => {
  const ROOT = 'https://site.test/';
  const pages = readdirSync(dist, { recursive: true }).filter((file) => file.endsWith('index.html'));
  const texts = new Map(pages.map((file) => [file, read(file)]));
  const broken = [];
  let count = 0;
  for (const [file, html] of texts) {
    const base = new URL(html.match(/<base href="([^"]*)"/)?.[1] ?? '', ROOT + file);
    for (const [, link] of html.matchAll(/<(?:a|img|script|link)\b[^>]* (?:href|src)="([^"]*)"/g)) {
      const { href, pathname, hash } = new URL(link, base);
      if (!href.startsWith(ROOT)) continue;
      count += 1;
      const target = pathname.slice(1).replace(/(?<=^|\/)$/, 'index.html');
      // The laboratory reads an address that begins with `#/`.
      const id = hash.startsWith('#/') ? '' : decodeURIComponent(hash.slice(1));
      const isThere = id ? texts.get(target)?.includes(` id="${id}"`) : existsSync(join(dist, target));
      if (!isThere) broken.push(`${file}: ${link}`);
    }
  }
  assert.deepEqual(broken, []);
  assert.ok(count > 10_000, `${count} links`);
});

test('the home page and Help lead to the page for lecturers and to the index', { base: '/a/' }, async ({ open, page, server }) => {
  const assertLinks = async (within) => {
    for (const [name, path] of PAGES) {
      assert.equal(await within.getByRole('link', { name }).evaluate(({ href }) => href), server.root + path);
    }
  };
  await page.goto(server.root);
  await ready(page);
  await assertLinks(page);
  for (const where of [{}, { path: 'lessons/who-is-in-charge/', hash: '' }]) {
    await open(where);
    await page.getByRole('button', { name: 'Help' }).click();
    await assertLinks(page.getByRole('dialog'));
  }
});

test('the index has every page, and each fits a phone and leads back', PHONE, async ({ page, server }) => {
  await page.goto(`${server.root}docs/`);
  const listed = await page.locator('main li a').evaluateAll((links) => links.map(({ href }) => href));
  assert.deepEqual(listed.toSorted(), manualPages().map((name) => `${server.root}docs/${name}/`).sort());

  await page.route('**/embed.js*', (route) => route.fulfill({ contentType: 'text/javascript', body: 'export const embed = () => ({ ready: new Promise(() => {}) });' }));
  for (const address of listed) {
    await page.goto(address);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport.width, address);
  }
  await page.getByRole('link', { name: 'The manual' }).tap();
  await page.waitForURL(`${server.root}docs/`);
});

test("every kind of page has the home page's header, and its search", { base: '/a/b/' }, async ({ page, server, axe }) => {
  const header = async () => {
    await page.evaluate(() => document.fonts.ready);
    return page.locator('.site-top :is(.brand, nav a, input)').evaluateAll((parts) => parts.map((part) => {
      const { x, y, width } = part.getBoundingClientRect();
      return [part.textContent, part.href, x, y, width, getComputedStyle(part).font];
    }));
  };
  await page.goto(server.root);
  await ready(page);
  const atHome = await header();
  for (const path of KINDS) {
    await page.goto(server.root + path);
    assert.deepEqual(await header(), atHome, path);
    assert.deepEqual(await axe(), [], path);
    await page.getByRole('searchbox').fill('Paxos');
    await page.keyboard.press('Enter');
    await page.waitForURL(`${server.root}systems/paxos/`);
  }
});

journey("a system's page opens on its run, which plays and takes actions", { viewport: { width: 1366, height: 768 } }, async ({ page, server }) => {
  await page.goto(`${server.root}systems/raft/`);
  const before = await page.locator('.figure').boundingBox();
  const run = await started(page.locator('.figure'));
  assert.deepEqual(await page.locator('.figure').boundingBox(), before);
  assert.ok(before.y + before.height <= 768, JSON.stringify(before));
  await run.locator('#app[data-status=playing]').waitFor();
  await run.getByRole('button', { name: /^Crash/ }).click();
  await run.getByRole('button', { name: /^Restart/, disabled: false }).waitFor();
});

test('every scenario of the manual is a live figure that waits for the reader', async ({ page, server }) => {
  let count = 0;
  for (const name of manualPages().filter((each) => read(`docs/${each}/index.html`).includes('class="figure"'))) {
    await page.goto(`${server.root}docs/${name}/`);
    for (const figure of await page.locator('.figure').all()) {
      const run = await started(figure);
      await run.locator('#app[data-status=paused]:not([data-loading])').waitFor();
      assert.deepEqual(await run.locator('dialog[open], .notice').allTextContents(), [], name);
      count += 1;
    }
  }
  assert.ok(count >= 15, `${count} figures`);
});

test('the address of a heading that has moved leads to its content', { base: '/a/' }, async ({ page, server }) => {
  await page.goto(`${server.root}docs/embedding/#parameters`);
  await page.waitForURL(`${server.root}docs/embed-reference/#parameters`);
  await page.getByRole('heading', { name: 'Parameters' }).waitFor();

  const lines = readFileSync(join(project, 'docs/redirects.txt'), 'utf8').split('\n');
  const [old, now] = lines.map((line) => line.split(' ')).find((pair) => pair.every((end) => end.startsWith('homework#')));
  await page.goto(`${server.root}docs/${old.replace('#', '/#')}`);
  await page.waitForURL(`${server.root}docs/${now.replace('#', '/#')}`);
});

test('the address of the source comes from --source, or from GitHub Actions', () => {
  const github = { GITHUB_SERVER_URL: 'https://github.com', GITHUB_REPOSITORY: 'a/b', GITHUB_SHA: 'c' };
  assert.equal(sourceAddress({}), undefined);
  assert.equal(sourceAddress(github), 'https://github.com/a/b/tree/c');
  assert.equal(sourceAddress({ ...github, INTERLEAVE_SOURCE: 'https://example.org/"a"/' }), 'https://example.org/%22a%22');
});
