// The home page and the static pages around the laboratory.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { library } from './site.mjs';
import { assert, dist, eventually, journey, ready, test } from './support.mjs';

journey('the home page has a heading and a live cluster', async ({ page, server }) => {
  await page.goto(server.root);
  await ready(page);
  assert.match(await page.title(), /^Interleave/);
  await page.getByRole('heading', { level: 1, name: /See how distributed systems work/ }).waitFor();
  await page.locator('#stage').waitFor();
});

for (const [colorScheme, chosen, shown] of [['light', '', 'light'], ['dark', '', 'dark'], ['light', 'dark', 'dark'], ['dark', 'light', 'light']]) {
  test(`thumbnails are legible and ${shown} on a ${colorScheme} system with the choice "${chosen}"`, { colorScheme },
    async ({ page, server }) => {
      await page.addInitScript((theme) => theme && localStorage.setItem('interleave-theme', theme), chosen);
      await page.goto(`${server.root}systems/`);
      const image = page.locator('.systems li:first-child img:visible');
      await image.scrollIntoViewIfNeeded();
      await eventually(async () => assert.ok(await image.evaluate((img) => img.naturalWidth > 0)));
      // Two thirds of the drawing's width give its smallest text 12 px.
      assert.ok(await image.evaluate((img) => img.clientWidth >= (img.naturalWidth * 2) / 3));
      const loaded = server.requests.filter((path) => path.includes('/thumbnails/'));
      assert.deepEqual([...new Set(loaded.map((path) => (path.endsWith('-dark.svg') ? 'dark' : 'light')))], [shown]);

      await page.goto(`${server.root}glossary/`);
      assert.equal(await page.locator('html').getAttribute('data-theme'), chosen || 'auto');
    });
}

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

test('on a phone the home page is at most five screens long, and the first leads into the course',
  { viewport: { width: 390, height: 768 }, hasTouch: true, isMobile: true }, async ({ page, server }) => {
    await page.goto(server.root);
    await ready(page);
    assert.ok(await page.evaluate(() => document.documentElement.scrollHeight <= 5 * innerHeight));
    const { y, height } = await page.getByRole('link', { name: 'Start the course' }).boundingBox();
    assert.ok(y + height <= 768);
  });

journey('the home page links to the laboratory', async ({ page, server }) => {
  await page.goto(server.root);
  await ready(page);
  await page.getByRole('link', { name: 'Laboratory' }).click();
  await page.waitForSelector('html[data-place=lab][data-boot=ready]', { state: 'attached' });
  await page.getByRole('tab', { name: 'Events' }).waitFor();
});

test('every scenario, system and lesson has a page that needs no program', { javaScriptEnabled: false },
  async ({ page, server, expectProblem }) => {
    // The laboratory's page is where a figure's picture leads. Without scripts the browser refuses to load them.
    expectProblem(/interleave\.js: csp/);
    const pages = (kind) => readdirSync(join(dist, kind));
    assert.equal(pages('scenarios').length, library().length);
    assert.ok(pages('lessons').length >= 12 && pages('systems').length >= 9);
    await page.goto(`${server.root}systems/raft/`);
    await page.getByRole('link', { name: 'The leader crashes. Which server takes over?' }).click();
    await page.waitForURL(/lessons/);
    for (const answer of await page.getByText('Show the answer').all()) await answer.click();
    await page.getByText('Five servers tolerate only two failures').first().waitFor();
    await page.goto(`${server.root}scenarios/raft-figure-8/`);
    assert.match(await page.getByRole('link', { name: /Figure 8/ }).getAttribute('href'), /#\/g\/raft-figure-8$/);
  });
