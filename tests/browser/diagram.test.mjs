// The space-time diagram: opening and closing, navigation by mouse, keys and touch, highlights on
// the stage, and the text alternative.

import { waitForFrames } from './clock.mjs';
import { assert, eventually, journey, more, test } from './support.mjs';

/** A leader in the minority, a partition, and messages that it lost. */
const PARTITIONED = '#/g/raft-minority-leader&t=830ms';
const WCAG = {
  runOnly: {
    type: 'tag',
    values: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22a', 'wcag22aa', 'best-practice'],
  },
};

const button = (app, name) => app().getByRole('button', { name, exact: true });
const step = (app) => app().locator('#app').evaluate(({ dataset }) => Number(dataset.step));
const lanes = (app) => app().locator('#lanes');
/** What the event in focus is called: its number. */
const focus = async (app) =>
  Number((await app().locator('.about h3').innerText()).replace('Event ', ''));

/** Returns whether anything was drawn on the canvas. */
const drawn = (app) => app().locator('.spacetime canvas').evaluate((canvas) => {
  const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
  let painted = 0;
  for (let at = 3; at < data.length; at += 4) painted += data[at] > 0 ? 1 : 0;
  return painted;
});

async function openDiagram({ open, app, page }, hash = PARTITIONED) {
  await open({ hash });
  await page.keyboard.press('g');
  await lanes(app).waitFor();
  await page.waitForFunction(() => {
    const canvas = document.querySelector('.spacetime canvas');
    const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
    return data.some((value) => value > 0);
  });
}

/** Clicks on the lane of a node, as near as possible to a position of the canvas. */
async function press(fixture, lane, x, options) {
  const { app, page } = fixture;
  const box = await app().locator('.spacetime canvas').boundingBox();
  const name = await app().locator('.spacetime .lanes li').nth(lane).boundingBox();
  await page.mouse.click(box.x + x, name.y + name.height / 2, options);
}

/** Selects some event of that lane, by trying positions from the right. */
async function pick(fixture, lane, from = 0.86, options = undefined) {
  const { app } = fixture;
  const { width } = await app().locator('.spacetime canvas').boundingBox();
  for (let x = width * from; x > 0; x -= 18) {
    await press(fixture, lane, x, options);
    if (await app().locator('.about').count()) return;
  }
  assert.fail('no event on the lane');
}

test('it opens under the stage, which keeps a third of the window', async (fixture) => {
  const { app, page } = fixture;
  await openDiagram(fixture);
  assert.ok((await drawn(app)) > 2_000);
  const stage = await app().locator('#stage').boundingBox();
  assert.ok(stage.height >= page.viewportSize().height / 3, `${stage.height}`);
  await button(app, 'Close the diagram').click();
  await lanes(app).waitFor({ state: 'detached' });
  await more(app);
  const opener = app().locator('.opens-diagram');
  assert.equal(await opener.getAttribute('aria-expanded'), 'false');
  await opener.click();
  await lanes(app).waitFor();
});

journey('a click seeks an event and highlights its causal past, also on the stage',
  async (fixture) => {
    const { app, page } = fixture;
    await openDiagram(fixture);
    const before = await step(app);
    await pick(fixture, 2, 0.7);
    const there = await step(app);
    assert.ok(there > 0 && there < before, `${there}`);
    assert.equal(await focus(app), there);
    assert.match(await app().locator('.about').innerText(), /What n3 could know by now/);
    // Every other node on the stage shows how many of its events n3 could know.
    assert.ok((await app().locator('.stage .knows').count()) >= 4);
    assert.equal(await app().locator('#node-n3 + .knows').count(), 0);
    // The log leads to the same event, and the highlights follow.
    await app().getByRole('tab', { name: /^Events/ }).click();
    await app().locator('.events li button').first().click();
    await page.waitForFunction((was) => Number(document.querySelector('#app').dataset.step) !== was, there);
    assert.equal(await focus(app), await step(app));
    await button(app, 'Clear the selection').click();
    assert.equal(await app().locator('.stage .knows').count(), 0);
  });

test('keys lead along lanes and messages, and two events are compared', async (fixture) => {
  const { app, page } = fixture;
  await openDiagram(fixture);
  await lanes(app).focus();
  await page.keyboard.press('ArrowLeft');
  const first = await focus(app);
  const name = async () => (await lanes(app).getAttribute('aria-label')).match(/: (\w+)/)[1];
  const lane = await name();
  await page.keyboard.press('ArrowLeft');
  assert.ok((await focus(app)) < first);
  assert.equal(await name(), lane);
  // Follow messages back to an event without a cause.
  let last = await focus(app);
  const chain = [last];
  for (let tries = 0; tries < 12; tries += 1) {
    await page.keyboard.press('ArrowUp');
    const now = await focus(app);
    if (now === last) await page.keyboard.press('ArrowLeft');
    last = await focus(app);
    chain.push(last);
  }
  assert.ok(new Set(chain).size > 4, chain.join(' '));
  // From lane to lane, even without a message.
  await page.keyboard.press('Shift+ArrowDown');
  assert.notEqual(await name(), lane);
  last = await focus(app);
  await page.keyboard.press('Enter');
  await page.keyboard.press('ArrowRight');
  const said = await app().locator('.clocks').innerText();
  assert.match(said, new RegExp(`Vector time[^]*event ${last} happened before event`));
  assert.match(said, /Lamport time[^]*this clock cannot say more/);
  await page.keyboard.press('Escape');
  await app().locator('.clocks').waitFor({ state: 'detached' });
  // A and D move the view here, and do not change the run.
  const held = await step(app);
  for (const key of ['a', 'd', 'w', 's']) await page.keyboard.press(key);
  assert.equal(await step(app), held);
  assert.equal(await app().getByRole('dialog').count(), 0);
});

test('a second event is chosen with Shift', async (fixture) => {
  const { app, page } = fixture;
  await openDiagram(fixture);
  await pick(fixture, 0);
  const lit = await focus(app);
  const { width } = await app().locator('.spacetime canvas').boundingBox();
  await page.keyboard.down('Shift');
  for (let x = width * 0.5; x > 0 && !(await app().locator('.clocks').count()); x -= 18) {
    await press(fixture, 1, x);
  }
  await page.keyboard.up('Shift');
  assert.match(await app().locator('.clocks').innerText(), /happened before|concurrent/);
  assert.equal(await focus(app), lit);
});

test('panning and zooming do not change the run', async (fixture) => {
  const { app, page } = fixture;
  await openDiagram(fixture);
  const before = await step(app);
  const picture = () =>
    app().locator('.spacetime canvas').evaluate((canvas) => canvas.toDataURL());
  const box = await app().locator('.spacetime canvas').boundingBox();
  const seen = [await picture()];
  const settled = async () => {
    await waitForFrames(page, 2);
    await eventually(async () => {
      const now = await picture();
      assert.ok(!seen.includes(now), `${seen.length}`);
      seen.push(now);
    });
  };
  await page.mouse.move(box.x + 400, box.y + 60);
  await page.mouse.down();
  await page.mouse.move(box.x + 600, box.y + 62, { steps: 4 });
  await page.mouse.up();
  await settled();
  await page.keyboard.down('Control');
  await page.mouse.wheel(0, -240);
  await page.keyboard.up('Control');
  await settled();
  await button(app, 'See more events').click();
  await settled();
  await button(app, 'Time to scale').click();
  await settled();
  await button(app, 'n5: actions').click();
  await app().getByRole('menuitem', { name: 'More…' }).click();
  await app().getByRole('menuitem', { name: 'Fold the lane' }).click();
  await button(app, 'Unfold n5').waitFor();
  await settled();
  assert.equal(await step(app), before);
});

test('a tap selects an event on a phone',
  { viewport: { width: 375, height: 760 }, hasTouch: true, isMobile: true },
  async (fixture) => {
    const { app, page } = fixture;
    await fixture.open({ hash: PARTITIONED });
    await app().locator('.opens-diagram').tap();
    const canvas = app().locator('.spacetime canvas');
    await canvas.evaluate((element) => element.scrollIntoView());
    const box = await canvas.boundingBox();
    const lane = await app().locator('.spacetime .lanes li').first().boundingBox();
    for (let x = box.width - 50; x > 0 && !(await app().locator('.about').count()); x -= 18) {
      await page.touchscreen.tap(box.x + x, lane.y + lane.height / 2);
    }
    assert.ok((await focus(app)) > 0);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth);
    assert.ok(wide <= 375, `${wide}`);
  });

test('the diagram has a text alternative', async (fixture) => {
  const { app } = fixture;
  await openDiagram(fixture);
  await button(app, 'As text').click();
  const rows = app().locator('.spacetime .twin tbody tr');
  assert.ok((await rows.count()) > 40);
  await rows.nth(30).getByRole('button').click();
  await app().locator('.spacetime .twin [aria-current]').waitFor();
  const told = await app().locator('.spacetime .twin').innerText();
  for (const word of ['before', 'concurrent', 'selected', 'event ']) assert.ok(told.includes(word), word);
});

test('the search finds an event by its description', async (fixture) => {
  const { app, page } = fixture;
  await openDiagram(fixture, '#/g/raft-minority-leader&t=2s');
  await page.keyboard.press('Home');
  await page.waitForFunction(() => document.querySelector('#app').dataset.step === '0');
  await app().getByRole('searchbox', { name: 'Find an event' }).fill('requestvote');
  await page.keyboard.press('Enter');
  await app().locator('.about').waitFor();
  assert.match(await app().locator('.about').innerText(), /RequestVote/);
});

test('the address opens it in a frame', async ({ open, app }) => {
  await open({ query: 'embed=1&panels=timeline,diagram', hash: PARTITIONED });
  await lanes(app).waitFor();
  await open({ query: 'embed=1', hash: PARTITIONED });
  await more(app);
  assert.equal(await app().locator('.spacetime, .opens-diagram').count(), 0);
});

const MODES = {
  light: {},
  dark: { colorScheme: 'dark' },
  'forced colours': { forcedColors: 'active' },
  'a phone': { viewport: { width: 375, height: 760 }, hasTouch: true, isMobile: true },
};

for (const [mode, options] of Object.entries(MODES)) {
  test(`axe finds nothing in the diagram: ${mode}`, options, async (fixture) => {
    const { app, axe, page } = fixture;
    await openDiagram(fixture);
    assert.deepEqual(await axe(WCAG), [], 'open');
    await lanes(app).focus();
    await page.keyboard.press('ArrowLeft');
    assert.deepEqual(await axe(WCAG), [], 'lit');
    await page.keyboard.press('Enter');
    await page.keyboard.press('ArrowLeft');
    assert.deepEqual(await axe(WCAG), [], 'compared');
    await button(app, 'As text').click();
    assert.deepEqual(await axe(WCAG), [], 'as text');
  });
}
