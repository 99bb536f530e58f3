// Commands to servers: after choosing a command about another node, the user clicks that node.

import { assert, inspect, test } from './support.mjs';

const PLAYGROUND = '#/g/clocks-playground&t=1s';
const DESK = { viewport: { width: 1280, height: 860 } };
const PHONE = { viewport: { width: 375, height: 760 }, hasTouch: true };

const halo = (app, name) => app().locator(`#focus-${name}`);
const hint = (app, text) => app().locator('.in-hand').getByText(text);
const text = (page) => page.evaluate(() => globalThis.interleave.text());
/** Clicks on a node, even if another node's name covers its centre. */
const press = (app, name) => halo(app, name).click({ force: true });

test('a command takes its target node by click', DESK, async ({ open, app, page }) => {
  await open({ query: 'layout=ring', hash: PLAYGROUND });
  await press(app, 'n1');
  await app().getByRole('button', { name: /^Send…/ }).first().click();
  await hint(app, /^Send from n1 to n2:/).waitFor();
  await halo(app, 'n3').hover({ force: true });
  await hint(app, /^Send from n1 to n3:/).waitFor();
  // A server cannot send a message to itself: nothing happens, and the command stays active.
  await press(app, 'n1');
  await hint(app, /^Send from n1 to n3:/).waitFor();
  await press(app, 'n4');
  await app().locator('.in-hand').waitFor({ state: 'detached' });
  assert.match(await text(page), /^at 1s\S* n1 send n4$/m);
  // The server stays selected after the command, ready for another one.
  assert.equal(await halo(app, 'n1').getAttribute('aria-pressed'), 'true');
});

test('a command takes its target node by keyboard', DESK, async ({ open, app, page }) => {
  await open({ query: 'layout=ring', hash: PLAYGROUND });
  await halo(app, 'n2').focus();
  await page.keyboard.press('o');
  await hint(app, /^Send from n2 to n3:/).waitFor();
  await page.keyboard.press('ArrowRight');
  await hint(app, /^Send from n2 to n4:/).waitFor();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await hint(app, /^Send from n2 to n3:/).waitFor();
  await page.keyboard.press('Enter');
  await app().locator('.in-hand').waitFor({ state: 'detached' });
  assert.match(await text(page), /^at 1s\S* n2 send n3$/m);
  assert.equal(await app().locator('#focus-n2:focus').count(), 1);
  await page.keyboard.press('o');
  await page.keyboard.press('Escape');
  await app().locator('.in-hand').waitFor({ state: 'detached' });
  assert.equal((await text(page)).match(/^at .* send /gm).length, 2);
});

test('a command takes its target node by touch', PHONE, async ({ open, app, page }) => {
  await open({ query: 'layout=ring', hash: PLAYGROUND });
  await halo(app, 'n3').tap({ force: true });
  await app().getByRole('button', { name: /^Send…/ }).first().tap();
  await halo(app, 'n1').tap({ force: true });
  await app().locator('.in-hand').waitFor({ state: 'detached' });
  assert.match(await text(page), /^at 1s\S* n3 send n1$/m);
});

test('panels list and compare the Lamport, vector and hybrid times of recent events', DESK,
  async ({ open, app }) => {
    await open({ hash: '#/g/clocks-smaller-not-earlier&t=1.2s' });
    await inspect(app);
    const lines = async (title) => {
      const panel = app().locator(`.whole [data-panel="${title}"]`);
      await panel.getByText('In words').click();
      return panel.getByRole('listitem').allInnerTexts();
    };
    const events = await lines('last events, in the total order');
    assert.equal(events.length, 4);
    for (const line of events) assert.match(line, /; Lamport \d+; vector \[\d,\d,\d\]; hybrid /);
    const compared = await lines('last event of each, compared');
    assert.ok(compared.includes('n1: n2 n1 to n2: Lamport 1 < 3, vectors: concurrent'), compared.join('\n'));
  });
