// The stacks of a design and the frames of regions, by touch and keyboard.

import { assert, eventually, test } from './support.mjs';

const PHONE = { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true };
const WEB_APP = { hash: '#/g/design-start-web-app&t=2s' };
const REGIONS = { hash: '#/g/raft-three-regions&t=500ms' };

const stage = (page) => page.locator('#stage');
const card = (page, name) => stage(page).getByRole('button', { name: new RegExp(`^${name},`) });
const item = (page, name) => page.getByRole('menuitem', { name, exact: true });
const label = (locator) => locator.getAttribute('aria-label');
const hasLine = (page, line) => eventually(async () => {
  assert.match(await page.evaluate(() => globalThis.interleave.text()), line);
});

test('a stack opens by touch, and one of its replicas crashes', PHONE, async ({ open, page }) => {
  await open(WEB_APP);
  assert.match(await label(card(page, 'App')), /^App, replicas: 3, \d+ % busy/);
  await card(page, 'App').tap();
  await item(page, 'Show replicas').tap();
  await card(page, 'App-2').tap();
  await item(page, 'Crash').tap();
  await hasLine(page, / crash App-2$/m);
  await card(page, 'App-3').tap();
  await item(page, 'Stack replicas').tap();
  await card(page, 'App-3').waitFor({ state: 'detached' });
  assert.match(await label(card(page, 'App')), /^App, 2 of 3 up/);
});

test('a tap acts on the node under the finger, even if another one glides there', PHONE, async ({ open, page }) => {
  await open(WEB_APP);
  const [pressed, other] = await Promise.all(['Balancer', 'Cache'].map((name) => card(page, name).boundingBox()));
  await card(page, 'Balancer').evaluate((node, distance) => {
    const shift = `translate(${distance.x}px, ${distance.y}px)`;
    node.addEventListener('pointerup', () => { node.closest('svg').style.transform = shift; }, { once: true });
  }, { x: pressed.x - other.x, y: pressed.y - other.y });
  await card(page, 'Balancer').tap();
  await item(page, 'Crash').tap();
  await hasLine(page, / crash Balancer$/m);
});

test('the keys act on a whole stack, and open it', async ({ open, page, axe }) => {
  await open(WEB_APP);
  await card(page, 'Balancer').focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('c');
  await hasLine(page, / crash App$/m);
  await eventually(async () => assert.match(await label(card(page, 'App')), /^App, crashed/));
  await page.keyboard.press('o');
  await card(page, 'App-3').waitFor();
  assert.match(await page.evaluate(() => document.activeElement.ariaLabel), /^App-1, crashed/);
  await page.keyboard.press('o');
  await card(page, 'App-3').waitFor({ state: 'detached' });
  assert.deepEqual(await axe(), []);
});

test('an arrow stands for all links between two parts', async ({ open, page }) => {
  await open(WEB_APP);
  await stage(page).getByRole('button', { name: 'App calls Database', exact: true }).press('Enter');
  await item(page, 'Cut').click();
  await hasLine(page, / cut App <> Database$/m);
  await stage(page).getByRole('button', { name: 'App calls Database, cut' }).waitFor({ state: 'attached' });
});

test('the name of a region opens its menu, by touch and by keyboard', PHONE, async ({ open, page, axe }) => {
  await open(REGIONS);
  const region = (name) => stage(page).getByRole('button', { name: `Region ${name}`, exact: true });
  assert.match(await label(page.locator('#focus-n5')), /, in Virginia$/);
  await region('Virginia').tap();
  await item(page, 'Cut off').tap();
  await region('Virginia, cut off').waitFor();
  await region('Ireland').press('Enter');
  await item(page, 'Crash').press('Enter');
  await region('Ireland, down').waitFor();
  assert.deepEqual(await axe(), []);
});
