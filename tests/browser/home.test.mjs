// The home page and the static pages around the laboratory.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { library } from './site.mjs';
import { assert, dist, eventually, ready, test } from './support.mjs';

/** Search terms, and the expected results. */
const SEARCHES = [
  ['split brain', 'The network splits in two. Which side keeps working?'],
  ['log replication', 'The leader crashes just after I saved. Is my write lost?'],
  ['heartbeat', 'The leader crashes. Which server takes over?'],
  ['lost update', 'Two people edit at the same time. Which edit came first?'],
  ['causality', 'How do computers know what came first without a common clock?'],
  ['vector clock', 'Two people edit at the same time. Which edit came first?'],
  ['write skew', 'Both doctors saw two on call. Why is nobody on call now?'],
  ['What happens to a write when the leader dies?', 'The leader crashes just after I saved. Is my write lost?'],
  ['why do databases use vector clocks', 'Two people edit at the same time. Which edit came first?'],
  ['paxos', 'Two servers propose different values. How can all servers agree on one?'],
  ['sharding', 'A store gets one more server. Which keys have to move?'],
];

test('the home page has a heading, a live cluster and a working search', async ({ page, server }) => {
  await page.goto(server.root);
  await ready(page);
  assert.match(await page.title(), /^Interleave/);
  await page.getByRole('heading', { level: 1, name: /See how distributed systems work/ }).waitFor();
  await page.locator('#stage').waitFor();
  const questions = await page.locator('.questions li').count();
  assert.ok(questions >= 5 && questions <= 8, `${questions} questions with a picture`);
  for (const [words, wanted] of SEARCHES) {
    await page.getByRole('searchbox').fill(words);
    const found = page.locator('#search-results').getByRole('link', { name: wanted });
    await found.waitFor();
    await eventually(async () => {
      const links = await page.locator('#search-results a').allInnerTexts();
      assert.ok(links.indexOf(wanted) < 3, `${words}: ${links.join(' | ')}`);
    });
  }
  await page.getByRole('searchbox').press('Enter');
  await page.waitForURL(/lessons\/which-keys-have-to-move/);
});

test('the search has room on a phone', { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
  async ({ page, server }) => {
    await page.goto(server.root);
    await ready(page);
    const field = page.getByRole('searchbox');
    assert.ok((await field.boundingBox()).width > 300);
    await field.fill('write skew');
    await page.getByRole('link', { name: /^Both doctors saw two on call/ }).first().tap();
    await page.waitForURL(/lessons\/nobody-on-call/);
  });

for (const [name, options] of [
  ['light', { colorScheme: 'light' }],
  ['dark', { colorScheme: 'dark' }],
  ['phone', { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }],
]) {
  test(`axe finds nothing on the home page, and nothing jumps: ${name}`, options, async ({ page, server, axe }) => {
    await page.addInitScript(() => {
      globalThis.shift = 0;
      new PerformanceObserver((list) => {
        for (const entry of list.getEntries()) globalThis.shift += entry.hadRecentInput ? 0 : entry.value;
      }).observe({ type: 'layout-shift', buffered: true });
    });
    await page.goto(server.root);
    await ready(page);
    await page.waitForTimeout(1_000);
    const shift = await page.evaluate(() => globalThis.shift);
    assert.ok(shift < 0.01, `the layout has shifted by ${shift}`);
    const { scroll, client } = await page.evaluate(() => {
      const { scrollWidth, clientWidth } = document.documentElement;
      return { scroll: scrollWidth, client: clientWidth };
    });
    assert.ok(scroll <= client, `${scroll} px do not fit into ${client}`);
    assert.deepEqual(await axe(), []);
  });
}

test('the home page links to the laboratory', async ({ page, server }) => {
  await page.goto(server.root);
  await ready(page);
  await page.getByRole('link', { name: 'Laboratory' }).click();
  await page.waitForSelector('html[data-place=lab][data-boot=ready]', { state: 'attached' });
  await page.getByRole('tab', { name: 'Events' }).waitFor();
});

test('every scenario, system and lesson has a page that needs no program', { javaScriptEnabled: false },
  async ({ page, server, expectProblem }) => {
    // The laboratory's page is where "Run it" leads. Without scripts the browser refuses to load them.
    expectProblem(/interleave\.js: csp/);
    const pages = (kind) => readdirSync(join(dist, kind));
    assert.equal(pages('scenarios').length, library().length);
    assert.ok(pages('lessons').length >= 12 && pages('systems').length >= 9);
    await page.goto(`${server.root}systems/raft/`);
    await page.getByRole('link', { name: 'The leader crashes. Which server takes over?' }).click();
    await page.getByText('3 of 5 is a majority').waitFor();
    await page.goto(`${server.root}scenarios/raft-figure-8/`);
    await page.getByRole('link', { name: 'Run it' }).waitFor();
  });
