// The laboratory as one file, opened from a disk, where a browser loads neither modules nor other files.

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { assert, browser, dist, test } from './support.mjs';

test('the single-file page works from a disk without a network', async () => {
  const context = await (await browser()).newContext({ offline: true });
  const page = await context.newPage();
  const problems = [];
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  page.on('requestfailed', (request) => problems.push(request.url().slice(0, 100)));
  const file = pathToFileURL(join(dist, 'interleave.html'));
  // Each protocol is a separately loaded part of the program.
  for (const id of ['raft-first-election', 'mvcc-write-skew-beside']) {
    await page.goto('about:blank');
    await page.goto(`${file}#/g/${id}`);
    await page.locator('html[data-boot=ready]').waitFor({ state: 'attached' });
    await page.locator('#app').press('.');
    await page.locator('#app:not([data-step="0"])').waitFor();
  }
  await page.getByRole('button', { name: 'Scenarios' }).click();
  await page.locator('.library button').first().waitFor();
  await page.keyboard.press('Escape');
  assert.deepEqual(problems, []);
  await context.close();
});

test('the single-file page has the layout of the hosted page', async ({ open, page }) => {
  const hash = '#/g/raft-first-election';
  await open({ hash });
  const hosted = await page.locator('#app').boundingBox();
  await page.goto(new URL(`interleave.html${hash}`, page.url()).href);
  await page.locator('html[data-alone][data-boot=ready]').waitFor({ state: 'attached' });
  assert.deepEqual(await page.locator('#app').boundingBox(), hosted);
});
