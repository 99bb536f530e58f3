// The cluster on the home page.

import { assert, eventually, ready, test } from './support.mjs';

const time = async (page) => Number(await page.locator('#app').getAttribute('data-time'));
const crashes = (page) => page.evaluate(() => globalThis.interleave.text().match(/ crash \w+/g) ?? []);

test('the cluster runs by itself, says what three crashes mean, and continues in the laboratory', async ({ page, server }) => {
  await page.goto(server.root);
  await ready(page);
  const start = await time(page);
  await eventually(async () => assert.ok((await time(page)) > start));

  for (let count = 1; count <= 3; count += 1) await page.getByRole('button', { name: /^Crash/ }).click();
  await page.getByText('No write can commit: only 2 of 5 servers reach each other').waitFor();
  await page.getByRole('button', { name: 'Pause' }).click();
  await page.locator('#app[data-status=paused]').waitFor();

  const digest = await page.locator('#app').getAttribute('data-digest');
  await page.getByRole('button', { name: 'Open in the laboratory' }).click();
  await page.locator(`html[data-place=lab] #app[data-digest="${digest}"]`).waitFor();
});

test('the cluster rests while it is out of sight', async ({ page, server }) => {
  await page.goto(server.root);
  await ready(page);
  const framesIn = (ms) => page.evaluate(async (wait) => {
    const before = globalThis.interleave.frames();
    await new Promise((done) => setTimeout(done, wait));
    return globalThis.interleave.frames() - before;
  }, ms);
  await page.locator('.site-foot').scrollIntoViewIfNeeded();
  await eventually(async () => assert.equal(await framesIn(500), 0));
  await page.evaluate(() => scrollTo(0, 0));
  await eventually(async () => assert.ok((await framesIn(500)) > 0));
});

test('with reduced motion the cluster has its leader and waits', { reducedMotion: 'reduce' }, async ({ page, server }) => {
  await page.goto(server.root);
  await ready(page);
  assert.equal(await page.locator('#app').getAttribute('data-status'), 'paused');
  await page.locator('#stage').getByText(/^leader/).waitFor();
});

test('a press before the program has arrived is carried out', async ({ page, server }) => {
  let release;
  const held = new Promise((done) => { release = done; });
  await page.route('**/interleave_bg.wasm', async (route) => {
    await held;
    await route.continue();
  });
  await page.goto(server.root, { waitUntil: 'commit' });
  await page.locator('.stand-in .wide').getByText(/^leader/).waitFor();
  await page.getByRole('button', { name: 'Crash the leader' }).click();
  release();
  await ready(page);
  await eventually(async () => assert.equal((await crashes(page)).length, 1));
});
