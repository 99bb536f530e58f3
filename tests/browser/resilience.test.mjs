// The page shows and edits goals, finds the breaking point, and tries single faults.

import { waitForFrames } from './clock.mjs';
import { assert, eventually, inspect, test } from './support.mjs';

/** Orders has 2 connections of 10 ms, and is full at 200 requests a second. */
const SHOP = `interleave 1
design
network delay=0.1ms
users Users
service App replicas=2 time=1ms
database Orders connections=2 time=10ms
call Users > App
call App > Orders
at 0s load 50/s
expect at end load.errors < 1%
until 10s
`;
/** It holds at any rate, and each request causes 100 calls. */
const LARGE = SHOP.replace('connections=2 time=10ms', 'connections=1000 time=10us').replace('> Orders', '> Orders times=100');
const SLICES = { clock: { realSlices: true } };

const button = (app, name) => app().getByRole('button', { name, exact: true });
const dialog = (app) => app().getByRole('dialog');
const textOf = (page) => page.evaluate(() => globalThis.interleave.text());
const complete = (app) => app().locator('#answer-status').getByText('The answer is complete.').waitFor({ state: 'attached', timeout: 180_000 });

async function show({ open, page }, text, query = '') {
  await open({ query: `motion=reduce&autoplay=0${query}` });
  await page.evaluate((scenario) => globalThis.interleave.open(scenario), text);
  await page.waitForFunction((scenario) => globalThis.interleave.text() === scenario, text);
}

for (const hasWorkers of [true, false]) {
  test(`the breaking point names its cause and opens its runs, ${hasWorkers ? 'in a worker' : 'without workers'}`, SLICES, async (fixture) => {
    const { app, page, axe } = fixture;
    if (!hasWorkers) await page.addInitScript(() => delete globalThis.Worker);
    await show(fixture, SHOP);
    await button(app, 'Find the breaking point').click();
    await dialog(app).getByText(/^First estimate: the goals hold up to/).waitFor();
    await complete(app);

    const headline = await dialog(app).locator('.headline').innerText();
    const rate = Number(/^The goals hold up to (\d+) requests a second\.$/.exec(headline)[1]);
    assert.ok(rate >= 180 && rate <= 200, headline);
    assert.match(await dialog(app).locator('.method').innerText(), /^Confirmed with \d seeds .* The margin is \d+ %\.$/);
    assert.match(await dialog(app).locator('.cause').innerText(), /^Orders saturates/);
    assert.deepEqual(await axe(), []);

    await button(app, `Open the run at ${rate} requests a second`).click();
    await eventually(async () => assert.match(await textOf(page), new RegExp(`at 0s load ${rate}/s`)));
    await button(app, 'Find the breaking point').click();
    assert.equal(await dialog(app).locator('.headline').innerText(), headline);
    await page.keyboard.press('Escape');
    await page.goBack();
    await eventually(async () => assert.equal(await textOf(page), SHOP));
  });
}

test('a run that breaks a goal opens where it begins to fail', SLICES, async (fixture) => {
  const { app, page } = fixture;
  await show(fixture, SHOP.replace('time=10ms', 'time=100ms').replace('until', 'expect from 20s to end load.recent.mean < 500ms\nuntil').replace('10s\n', '30s\n'));
  await button(app, 'Find the breaking point').click();
  await complete(app);
  await button(app, /^Open the run at/).last().click();
  await eventually(async () => assert.doesNotMatch(await textOf(page), /until 30s/));
  await app().getByText(/^[1-9]\d*\.\d+ s of/).waitFor();
  await app().getByRole('region', { name: 'Notice' }).getByText('The run begins to fail here.').waitFor();
});

test('a search shows its progress, and ends when it is stopped or closed', SLICES, async (fixture) => {
  const { app, page } = fixture;
  await show(fixture, LARGE);
  await button(app, 'Find the breaking point').click();
  await app().locator('#answer-progress').getByText('The goals hold at 200 requests a second.').waitFor();
  await eventually(async () => assert.ok(await dialog(app).getByRole('progressbar').evaluate((bar) => bar.value) > 0));
  assert.ok(page.workers().length > 0);
  await waitForFrames(page, 10);
  await button(app, 'Stop').click();
  await app().locator('#answer-status').getByText(/^Stopped\. The goals hold at/).waitFor();
  await eventually(() => assert.equal(page.workers().length, 0));

  await button(app, 'Start again').click();
  await eventually(() => assert.equal(page.workers().length, 1));
  await button(app, 'Close').click();
  await eventually(() => assert.equal(page.workers().length, 0));
});

test('single faults are listed by their verdicts, and each opens at its moment', SLICES, async (fixture) => {
  const { app, page, axe } = fixture;
  await show(fixture, SHOP.replace('users Users', 'users Users patience=200ms retries=1'));
  await button(app, 'Try each single fault').click();
  await complete(app);
  assert.deepEqual(await dialog(app).locator('.runs.breaks b').allInnerTexts(), ['Both nodes of App crash', 'Orders crashes']);
  const survived = await dialog(app).locator('.runs.survived b').allInnerTexts();
  assert.match(survived.join(), /^App-\d crashes,App-\d is 10 times slower$/);
  await dialog(app).locator('.runs.breaks').getByText(/the failures do not end: 100 % fail/).first().waitFor();
  assert.deepEqual(await axe(), []);

  await button(app, 'Open the run in which Orders crashes').click();
  await eventually(async () => assert.match(await textOf(page), /^at 5s crash Orders$/m));
  await app().getByText('5.000 s of').waitFor();
});

test('a Raft cluster without goals learns which region may fail', SLICES, async (fixture) => {
  const { app } = fixture;
  await show(fixture, 'interleave 1\nraft nodes=5\nregion Frankfurt n1 n2 n3\nregion Virginia n4\nregion Tokyo n5\n');
  await inspect(app);
  await button(app, 'Try each single fault…').click();
  await complete(app);
  assert.deepEqual(await dialog(app).locator('.runs.breaks b').allInnerTexts(), ['Frankfurt crashes', 'Frankfurt is cut off']);
  await dialog(app).getByText('The text has no goal about errors').waitFor();
});

test('goals are added, changed and removed as lines, and show their values', async (fixture) => {
  const { app, page, axe } = fixture;
  await show(fixture, SHOP.replace('until 10s', 'until 1s'), '&speed=10');
  const goals = app().getByRole('group', { name: 'Goals' });
  await button(app, 'Add a goal: Latency').click();
  await button(app, 'Change the goal: 99 % within 300 ms').click();
  await goals.getByLabel('Within').fill('soon');
  await page.keyboard.press('Enter');
  await goals.getByRole('alert').getByText('such as 300 ms').waitFor();
  assert.deepEqual(await axe(), []);
  await goals.getByLabel('% of answers').fill('50');
  await goals.getByLabel('Within').fill('5');
  await page.keyboard.press('Enter');
  await eventually(async () => assert.match(await textOf(page), /^expect at end load\.p50 < 5ms\nuntil/m));

  await app().locator('#play').click();
  await goals.getByText(/✗50 % within 5 ms: 11\.\d ms/).waitFor();
  await goals.getByText('✓fewer than 1 % fail: 0 %').waitFor();
  await button(app, 'Trace a request that breaks: 50 % within 5 ms').click();
  await dialog(app).getByText('Orders').first().waitFor({ state: 'attached' });
  await button(app, 'Close').click();

  await button(app, 'Remove the goal: fewer than 1 % fail').click();
  await eventually(async () => assert.doesNotMatch(await textOf(page), /load\.errors/));
  await button(app, 'Add a goal: Errors').waitFor();
});

test('a backlog that no user notices is among the goals and in the caption', async (fixture) => {
  const { app } = fixture;
  await show(fixture, SHOP.replace('call Users > App', 'queue Jobs\ncall Users > Jobs\ncall Jobs > App').replace('50/s', '300/s'));
  const backlog = app().locator('#goals').getByText(/no backlog keeps growing: \d+ wait at Jobs/);
  await app().locator('#goals').waitFor();
  assert.equal(await backlog.count(), 0);
  await app().locator('#scrubber').fill('10000000');
  await backlog.waitFor();
  await app().getByText(/Messages pile up at Jobs/).first().waitFor();
});

test('a run with all replicas of autoscaling says that it is a copy', SLICES, async (fixture) => {
  const { app } = fixture;
  await show(fixture, SHOP.replace('replicas=2 time=1ms', 'max=3 workers=1 time=20ms'));
  await button(app, 'Find the breaking point').click();
  await complete(app);
  await dialog(app).getByText('Autoscaling has already started all 3 replicas of App.').waitFor();
  await button(app, /^Open the run at/).first().click();
  await app().getByText(/This copy has all replicas/).first().waitFor();
});

test('a goal that the design cannot guarantee gets no tick', async (fixture) => {
  const { app } = fixture;
  await show(fixture, SHOP.replace('connections=2', 'replicas=1').replace('until', 'expect always acknowledged_kept\nuntil'));
  const goals = app().getByRole('group', { name: 'Goals' });
  await goals.getByText('○no acknowledged write is lost: not guaranteed').waitFor();
});
