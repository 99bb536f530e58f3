// Regions: the dialog, what it measures, and the actions on a region's frame.

import { assert, eventually, test } from './support.mjs';

const button = (app, name) => app().getByRole('button', { name, exact: true });
const item = (app, name) => app().getByRole('menuitem', { name, exact: true });
const field = (app, name) => app().getByRole('dialog').getByLabel(name, { exact: true });
const text = (page) => page.evaluate(() => globalThis.interleave.text());
const says = (page, pattern) => eventually(async () => assert.match(await text(page), pattern));
const down = (app) => app().locator('#stage [data-up=false]');

/** The cells of the table of costs, a list for each region. */
async function costs(app) {
  const rows = await app().getByRole('dialog').locator('tbody tr').all();
  return Promise.all(rows.map((row) => row.locator('th, td').allInnerTexts()));
}

async function enter(app, name, value) {
  await field(app, name).fill(value);
  await field(app, name).press('Enter');
}

async function journey({ open, app, page, axe }, press) {
  await open({ query: 'motion=reduce&autoplay=0&speed=1', hash: '#/g/raft-first-election&t=1s' });
  await press(button(app, 'Regions…'));
  await press(button(app, 'Spread over three regions'));

  // The round trip to the leader in Frankfurt, and 2 × 12 ms from there to a majority.
  await eventually(async () => {
    const rows = await costs(app);
    assert.deepEqual(rows.map((row) => row.slice(0, 2)), [
      ['Frankfurt (leader)', '26 ms'],
      ['Ireland', '48 ms'],
      ['Virginia', '114 ms'],
    ]);
    rows.forEach((row) => assert.match(row[2], /writes go on/));
  });
  assert.deepEqual(await axe(), []);
  await press(button(app, 'Done'));

  // Without Ireland, the third server is 45 ms away.
  await press(app().locator('#region-1'));
  await press(item(app, 'Crash'));
  await says(page, /^at \S+ crash Ireland$/m);
  await eventually(async () => assert.equal(await down(app).count(), 2));
  await press(app().locator('#focus-c1'));
  await press(app().getByRole('menuitem', { name: /^put/i }).first());
  if (await button(app, 'Play').isVisible()) await press(button(app, 'Play'));
  await app().locator('#node-c1').getByText(/92 ms/).waitFor();
}

test('a few clicks say what a write costs in three regions, and which may fail', async (fixture) => {
  await journey(fixture, (element) => element.click());
});

test('so do a few taps on a phone', { viewport: { width: 390, height: 760 }, hasTouch: true }, async (fixture) => {
  await journey(fixture, (element) => element.tap());
});

test('the keyboard cuts a region off, reconnects it, crashes it and restarts it', async ({ open, app, page, axe }) => {
  await open({ query: 'motion=reduce&autoplay=0', hash: '#/g/raft-three-regions&t=0.3s' });
  const region = app().locator('#region-2');
  assert.match(await region.getAttribute('aria-label'), /Virginia/);
  for (const [label, line] of [
    ['Cut off', 'isolate Virginia'],
    ['Reconnect', 'heal'],
    ['Crash', 'crash Virginia'],
    ['Restart', 'restart Virginia'],
  ]) {
    await region.press('Enter');
    await app().getByRole('menu', { name: 'Region Virginia' }).waitFor();
    if (label === 'Cut off') assert.deepEqual(await axe(), []);
    await item(app, label).press('Enter');
    await says(page, new RegExp(`^at (300ms|0\\.3s)\\S* ${line}$`, 'm'));
    await app().locator('#region-2:focus').waitFor();
  }
});

test('a stage without the graph has a button for each region', async ({ open, app, page }) => {
  const picture = 'interleave 1\nconsistent_hashing\nstage "copies of each key"\nregion West n1 n2\nregion East n3\n';
  await open({ query: 'motion=reduce&autoplay=0', hash: `#/text/${encodeURIComponent(picture)}&t=0.3s` });
  await button(app, 'East: actions').click();
  await item(app, 'Crash').click();
  await says(page, /crash East$/m);
});

test('reconnecting one region leaves another one cut off', async ({ open, app, page }) => {
  const four = 'interleave 1\nraft nodes=4 clients=0\nregion A n1\nregion B n2\nregion C n3\nregion D n4\n';
  await open({ query: 'motion=reduce&autoplay=0', hash: `#/text/${encodeURIComponent(four)}&t=0.3s` });
  for (const [place, label] of [[1, 'Cut off'], [2, 'Cut off'], [1, 'Reconnect']]) {
    await app().locator(`#region-${place}`).click();
    await item(app, label).click();
  }
  await says(page, /release B <> A\n.* release B <> D$/m);
  assert.doesNotMatch(await text(page), /heal|release B <> C/);
});

test('each change in the dialog is a line of the text and a step of undo', async ({ open, app, page }) => {
  await open({ query: 'motion=reduce&autoplay=0', hash: '#/g/raft-three-regions&t=0.3s' });
  const original = await text(page);
  await button(app, 'Regions…').click();

  await enter(app, 'Region 2', 'Dublin');
  await says(page, /^at 0.6s crash Dublin$/m);
  await enter(app, 'Frankfurt and Dublin', '20');
  await app().getByRole('alert').getByText('this time has no unit').waitFor();
  assert.equal(await field(app, 'Frankfurt and Dublin').inputValue(), '20');
  await enter(app, 'Frankfurt and Dublin', '20 ms');
  await says(page, /^between Frankfurt Dublin one_way=20ms$/m);

  await field(app, 'n3').selectOption('Frankfurt');
  await eventually(async () => assert.match((await costs(app))[0][2], /no answer within 10 s/));
  await button(app, 'Remove Dublin').click();
  await eventually(async () => assert.doesNotMatch(await text(page), /^[^#]*Dublin$/m));
  assert.equal(await field(app, 'n4').inputValue(), '');
  await button(app, 'Add a region').click();
  await says(page, /^region Ireland$/m);

  await button(app, 'Done').click();
  for (let step = 0; step < 5; step++) await app().locator('#undo').click();
  await eventually(async () => assert.equal(await text(page), original));
});

test('for a design the dialog has only names and delays', async ({ open, app, page }) => {
  const design = 'interleave 1\ndesign\nregion West\nusers Users\nservice App in=West\ncall Users > App\n';
  await open({ query: 'motion=reduce&autoplay=0', hash: `#/text/${encodeURIComponent(design)}` });
  await button(app, 'Add Region').click();
  await enter(app, 'Region 1', 'Oregon');
  await says(page, /^service App in=Oregon$/m);
  assert.equal(await app().getByRole('dialog').getByRole('combobox').count(), 0);
  assert.equal(await app().locator('.regions .counts').count(), 0);
});

for (const [width, height] of [[1366, 768], [390, 760]]) {
  test(`one tap cuts a region off or crashes it, at ${width} px`, { viewport: { width, height }, hasTouch: true }, async ({ open, app, page }) => {
    await open({ query: 'motion=reduce&autoplay=0', hash: '#/g/raft-three-regions&t=0.3s' });
    for (const [label, line] of [['Cut off Ireland', 'isolate Ireland'], ['Reconnect Ireland', 'heal'], ['Crash Virginia', 'crash Virginia']]) {
      await button(app, label).tap();
      await says(page, new RegExp(`^at (300ms|0\\.3s)\\S* ${line}$`, 'm'));
    }
    await button(app, 'Restart Virginia').waitFor();
  });
}
