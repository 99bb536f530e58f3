// The page shows the figures of a load, saves them, and sweeps in a worker.

import { text as readText } from 'node:stream/consumers';
import { waitForFrames } from './clock.mjs';
import { assert, eventually, inspect, journey, test } from './support.mjs';

/** The server takes one of the even requests in 100 ms, and has no queue. */
const DOOR = `interleave 1
title "A narrow door"
overload service=90ms queue=0 retries=0
network delay=1ms
at 0s load 1/s spacing=even
at 9.99s load off
until 10s
`;
const button = (app, name) => app().getByRole('button', { name, exact: true });
const status = (app) => app().locator('#sweep-status');

async function openDialog({ open, app, page }, { text, hash }) {
  await open({ query: 'motion=reduce&autoplay=0', hash });
  if (text) {
    await page.evaluate((scenario) => globalThis.interleave.open(scenario), text);
    await page.waitForFunction((scenario) => globalThis.interleave.text() === scenario, text);
  }
  await inspect(app);
  await button(app, 'Measure the load…').click();
}

async function saved({ app, page }, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), button(app, name).click()]);
  return readText(await download.createReadStream());
}

async function sweep(app, values) {
  await app().getByLabel('Values to vary').fill(values);
  await button(app, 'Sweep').click();
}

journey('the figures of a run with load are shown and saved', async (fixture) => {
  const { app, axe } = fixture;
  await openDialog(fixture, { hash: '#/g/raft-saturation&t=3s' });
  const summary = await app().locator('#load-summary').innerText();
  await app().getByRole('dialog').locator('[data-panel=latency]').waitFor();
  assert.deepEqual(await axe(), []);

  const rows = (await saved(fixture, 'Every second as CSV')).trim().split('\n').map((row) => row.split(','));
  const json = JSON.parse(await saved(fixture, 'Every second as JSON'));
  assert.deepEqual(rows.map(([end]) => end), ['end_s', '1', '2', '3']);
  assert.equal(rows.slice(1).reduce((sum, row) => sum + Number(row[rows[0].indexOf('answered')]), 0), json.answered);
  assert.match(summary, new RegExp(`answered\\s+${json.answered} `));
});

test('users that wait are counted on their client, and their calls do not cover each other', async ({ open, app, page }) => {
  const text = 'interleave 1\nraft nodes=3\nnetwork delay=20ms\nat 1s load 50/s spacing=even\nuntil 1.91s\n';
  await open({ query: 'motion=reduce&autoplay=0&speed=10' });
  await page.evaluate((scenario) => globalThis.interleave.open(scenario), text);
  await page.waitForFunction((scenario) => globalThis.interleave.text() === scenario, text);
  await app().locator('#play').click();
  await app().getByText('1.910 s of').waitFor();
  // A call takes two round trips, and one arrives every 20 ms.
  await app().getByText('4 users wait').first().waitFor();

  await app().getByRole('tab', { name: 'Clients' }).click();
  const bars = app().locator('.chart .bar');
  await bars.nth(40).waitFor();
  const boxes = await bars.evaluateAll((all) => all.map((bar) => bar.getBoundingClientRect().toJSON()));
  const cover = (a, b) => a.left < b.right && b.left < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom;
  assert.equal(boxes.filter((a) => boxes.some((b) => a !== b && cover(a, b))).length, 0);
});

test('a run without load can start one, and then has the slider', async (fixture) => {
  await openDialog(fixture, { text: 'interleave 1\nraft\n' });
  await button(fixture.app, 'Start 10 requests a second').click();
  await fixture.app().getByRole('slider', { name: 'Load' }).waitFor();
  assert.match(await fixture.page.evaluate(() => globalThis.interleave.text()), /load 10\/s/);
});

test('the slider brings the warning of a limit, which a frame shows too', async ({ open, app, page }) => {
  const text = 'interleave 1\nmulti_paxos bundle=1\nat 0s load 1/s\n';
  const limits = () => app().getByRole('note', { name: 'Limits of the load' });
  await open({ query: 'motion=reduce&autoplay=0' });
  await page.evaluate((scenario) => globalThis.interleave.open(scenario), text);
  await page.waitForFunction((scenario) => globalThis.interleave.text() === scenario, text);
  assert.equal(await limits().count(), 0);
  await app().getByRole('slider', { name: 'Load' }).press('End');
  await limits().getByText('too few for 1000 a second').waitFor();

  const loaded = await page.evaluate(() => globalThis.interleave.text());
  await open({ query: 'motion=reduce&autoplay=0&embed=1' });
  await page.evaluate((scenario) => globalThis.interleave.open(scenario), loaded);
  await limits().getByText('too few for 1000 a second').waitFor();
});

test('a system with a load replaces the knobs of one without', async ({ open, app, page }) => {
  await open({ query: 'motion=reduce&autoplay=0' });
  for (const [system, knob] of [['raft', 'Election timeout'], ['reliable_link', 'Load'], ['raft', 'Election timeout']]) {
    await page.evaluate((scenario) => globalThis.interleave.open(scenario), `interleave 1\n${system}\n`);
    await app().getByRole('slider', { name: knob }).waitFor();
  }
});

for (const hasWorkers of [true, false]) {
  test(`a sweep gives a table, a plot and a file, ${hasWorkers ? 'in a worker' : 'without workers'}`,
    { clock: { realSlices: true } }, async (fixture) => {
      const { app, page, axe } = fixture;
      if (!hasWorkers) await page.addInitScript(() => delete globalThis.Worker);
      await openDialog(fixture, { text: DOOR });
      await sweep(app, '10, 20');
      await status(app).getByText('The sweep is complete.').waitFor();

      const cells = await app().locator('#sweep-table tbody tr').last().locator('td').allInnerTexts();
      assert.deepEqual(cells.slice(0, 4), ['20', '10/s', '50%', '92ms']);
      await app().locator('#sweep-figure').selectOption('errors');
      await app().getByRole('dialog').locator('svg').getByText('failed requests, %').waitFor();
      assert.match(await saved(fixture, 'Every run as CSV'), /^20,2,10,50,92,/m);
      assert.deepEqual(await axe(), []);
    });
}

test('a sweep can be stopped, and keeps the runs that have ended', { clock: { realSlices: true } }, async (fixture) => {
  const { app, page } = fixture;
  await openDialog(fixture, { text: 'interleave 1\nraft\nuntil 30s\n' });
  await sweep(app, '1, 1000..2000:20');
  await app().locator('#sweep-table').waitFor();
  assert.ok(page.workers().length > 0);
  await waitForFrames(page, 10);
  await button(app, 'Stop').click();
  await status(app).getByText(/^Stopped after \d+ of 156 runs/).waitFor();
  await eventually(() => assert.equal(page.workers().length, 0));
  assert.ok(await app().locator('#sweep-table').isVisible());
});

test('a sweep that is wrong or too large is refused at once', async (fixture) => {
  const { app, page } = fixture;
  await openDialog(fixture, { text: DOOR });
  for (const [values, cause] of [['1..1000:1', /3000 runs/], ['10,,20', /is not a value/]]) {
    await sweep(app, values);
    await status(app).getByText(cause).waitFor();
  }
  assert.equal(page.workers().length, 0);
});
