// The editor of designs: a new user's journey by mouse, by touch and by keyboard, and refused edits.

import { assert, eventually, journey, ready, test } from './support.mjs';

const WIDE = { viewport: { width: 1366, height: 768 }, clock: { frameMs: 0 } };
const PHONE = { ...WIDE, viewport: { width: 390, height: 760 }, hasTouch: true, isMobile: true };

const button = (page, name) => page.getByRole('button', { name, exact: true });
const field = (page, name) => page.getByRole('textbox', { name, exact: true });
const handle = (page, part) => button(page, `Connect ${part} to another part`);
/** The card of a part on the stage of the selected run. */
const card = (page, part) => page.locator(`#stage .halo[aria-label^="${part}"]`).first();
const form = (page, part) => page.getByRole('heading', { name: part, exact: true }).waitFor();

async function centre(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return [x + width / 2, y + height / 2];
}

/** Returns the scenario's text, and goes back to the design. */
async function script(page) {
  await page.locator('#tab-script').dispatchEvent('click');
  const text = await page.locator('#script-text').inputValue();
  await page.locator('#tab-design').dispatchEvent('click');
  return text;
}

/** How a user presses, types, selects a part and connects two, with each kind of input. */
const HANDS = {
  mouse: (page) => ({
    press: (target) => target.click(),
    select: (part) => card(page, part).click(),
    async connect(from, to) {
      await page.mouse.move(...(await centre(handle(page, from))));
      await page.mouse.down();
      await page.mouse.move(...(await centre(card(page, to))), { steps: 4 });
      await page.mouse.up();
    },
  }),

  touch: (page) => ({
    press: (target) => target.tap(),
    select: (part) => card(page, part).tap(),
    async connect(from, to) {
      await handle(page, from).tap();
      await button(page, `Connect ${from} to ${to}`).tap();
    },
  }),

  keyboard(page) {
    const reach = async (target) => {
      await target.waitFor();
      const way = (element) => element !== document.activeElement &&
        (element.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING ? 'Shift+Tab' : 'Tab');
      for (let presses = 0, key; (key = await target.evaluate(way)); presses += 1) {
        assert.ok(presses < 100, `the Tab key does not reach ${target}`);
        await page.keyboard.press(key);
      }
    };
    const press = async (target) => {
      await reach(target);
      await page.keyboard.press('Enter');
    };
    const select = async (part) => {
      if (await button(page, 'Close the form').count()) await press(button(page, 'Close the form'));
      await press(button(page, `Edit ${part}`));
      await form(page, part);
    };
    const connect = async (from, to) => {
      await select(from);
      await press(button(page, `Connect to ${to}`));
    };
    return { press, select, connect };
  },
};

/** Waits until the last edit has been made, and its run stands. */
async function done(page, what) {
  await page.locator(`#undo[title^="Undo: ${what}"]`).waitFor();
  await ready(page);
}

async function set(page, hands, part, label, value) {
  await hands.select(part);
  await form(page, part);
  await hands.press(field(page, label));
  await page.keyboard.press('Control+A');
  await page.keyboard.type(value);
  await page.keyboard.press('Enter');
}

/** Builds a balancer, three app servers, a cache, and a database with a replica. */
async function build({ open, page }, hands) {
  await open({ hash: '#/g/raft-first-election' });
  await hands.press(button(page, 'New design'));
  await hands.press(page.getByRole('button', { name: /^Empty design/ }));
  for (const kind of ['Balancer', 'Service', 'Cache', 'Database']) {
    await hands.press(button(page, `Add ${kind}`));
    await form(page, kind);
  }
  for (const call of ['Users Balancer', 'Balancer Service', 'Service Cache', 'Service Database']) {
    await hands.connect(...call.split(' '));
    await done(page, call.replace(' ', ' calls '));
  }
  for (const [part, label, value] of [['Service', 'Replicas', '3'], ['Database', 'Replicas besides the primary', '1'], ['Service', 'Own work', '100 ms']]) {
    await set(page, hands, part, label, value);
    await done(page, `${part}: `);
  }
}

/** Returns the rate at which the selected design breaks. */
async function breakingPoint(page, hands) {
  await hands.press(button(page, 'Find the breaking point'));
  const dialog = page.getByRole('dialog');
  const [, rate] = await eventually(async () => {
    const found = /goals hold up to ([\d,]+) requests a second/.exec(await dialog.innerText());
    assert.ok(found, await dialog.innerText());
    return found;
  });
  assert.match(await dialog.innerText(), /Service/);
  await hands.press(button(page, 'Close'));
  return Number(rate.replace(',', ''));
}

for (const [name, options] of [['mouse', WIDE], ['touch', PHONE], ['keyboard', WIDE]]) {
  test(`a new user builds, breaks, cures and shares a design by ${name}`, options, async (fixture) => {
    const { page, fresh } = fixture;
    const hands = HANDS[name](page);
    await build(fixture, hands);

    // 48 workers that need 100 ms each answer at most 480 requests a second.
    const before = await breakingPoint(page, hands);
    assert.ok(before > 350 && before < 520, `${before}`);

    await hands.press(button(page, 'Compare'));
    await page.locator('#lane-second[aria-pressed=true]').waitFor();
    await set(page, hands, 'Service', 'Replicas', '6');
    await done(page, 'Service: replicas set to 6');

    await hands.press(button(page, 'Share'));
    const friend = await fresh();
    await friend.page.goto(await page.locator('#share-link').inputValue());
    await ready(friend.page);
    assert.deepEqual(await friend.page.locator('.lane-name').allInnerTexts(), ['Before', 'After']);
    assert.match(await friend.page.locator('#narration').innerText(), /^Service replicas 3 → 6: .*machines 7 → 10/);
    const design = (await script(friend.page)).split('\n\n').slice(1, 3).join('\n');
    assert.equal(design, `users Users
balancer Balancer
first service Service replicas=3 time=100ms
second service Service replicas=6 time=100ms
cache Cache
database Database replicas=1
call Users > Balancer
call Balancer > Service
call Service > Database cache=Cache`);
  });
}

const SHOP = `interleave 1
design
network delay=0.5ms
users Users
balancer Balancer
service App replicas=3
database Orders
call Users > Balancer
call Balancer > App
call App > Orders
at 0s load 20/s
at 1s crash App-3
until 4s
`;

async function openShop({ open, page }) {
  await open({ hash: '#/g/raft-first-election' });
  await page.locator('#tab-script').dispatchEvent('click');
  await page.locator('#script-text').fill(SHOP);
  await page.locator('#tab-design').dispatchEvent('click');
  await ready(page);
}

test('a refused edit says why at its place, and keeps the design and what was typed', WIDE, async (fixture) => {
  const { page, axe } = fixture;
  const hands = HANDS.mouse(page);
  await openShop(fixture);

  await hands.connect('App', 'Balancer');
  assert.match(await page.locator('#stage [role=alert]').innerText(), /cycle/);
  assert.ok((await button(page, 'Dismiss').locator('svg').boundingBox()).width < 30);
  await button(page, 'Dismiss').click();

  await set(page, hands, 'App', 'Replicas', '63');
  assert.match(await page.locator('#design-replicas-about[role=alert]').innerText(), /at most 64/);
  assert.equal(await field(page, 'Replicas').inputValue(), '63');

  await button(page, 'Rename').click();
  await field(page, 'Name').fill('<b>x</b>');
  await page.keyboard.press('Enter');
  assert.match(await page.locator('#design-name-about[role=alert]').innerText(), /<b>x<\/b>/);
  assert.deepEqual(await axe(), []);
  assert.equal(await script(page), SHOP);
});

journey('a notice lists what goes with a replica, and undo brings it back', WIDE, async (fixture) => {
  const { page } = fixture;
  await openShop(fixture);
  await card(page, 'App').click();
  await button(page, 'Fewer Replicas').click();
  await page.getByText('Also removed: `at 1s crash App-3`.').first().waitFor();
  await button(page, 'Undo').click();
  assert.equal(await script(page), SHOP);
});

test('a design is compared with an earlier version, and one of them is kept', WIDE, async (fixture) => {
  const { page } = fixture;
  await openShop(fixture);
  await set(page, HANDS.mouse(page), 'App', 'Workers', '2');
  await button(page, 'Compare').click();
  await page.getByRole('button', { name: /App: workers set to 2/ }).click();
  assert.match(await script(page), /^first service App replicas=3\nsecond service App replicas=3 workers=2$/m);
  await button(page, 'Keep only “Before”').click();
  assert.equal(await script(page), SHOP);
});

test('on a phone, the form leaves the picture in view', PHONE, async (fixture) => {
  const { page, axe } = fixture;
  await openShop(fixture);
  await card(page, 'App').tap();
  await form(page, 'App');
  const sheet = await page.locator('.design-form').boundingBox();
  for (const part of ['Users', 'Balancer', 'App', 'Orders']) {
    const { y, height } = await card(page, part).boundingBox();
    assert.ok(y >= 0 && y + height <= sheet.y, part);
  }
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport.width);
  assert.deepEqual(await axe(), []);
});

test('the home page leads to an empty design', WIDE, async ({ open, page }) => {
  await open({ hash: '' });
  await page.getByRole('link', { name: 'Design your own system' }).click();
  await button(page, 'Add Service').waitFor();
  assert.doesNotMatch(await script(page), /nodes=/);
});

test('typing replaces a name, and the design is offered again on the next visit', WIDE, async (fixture) => {
  const { page, server } = fixture;
  await openShop(fixture);
  await card(page, 'App').click();
  await button(page, 'Rename').click();
  await page.locator('#design-name:focus').waitFor();
  await page.keyboard.type('Shop\n');
  await form(page, 'Shop');
  await page.waitForFunction(() => Object.values(localStorage).some((stored) => /\bShop\b/.test(stored)));

  await page.goto(server.root);
  await page.getByRole('link', { name: 'Design your own system' }).click();
  await button(page, 'Go on with your last design').click();
  await card(page, 'Shop').waitFor();
  assert.equal(await script(page), SHOP.replaceAll('App', 'Shop'));
});

test('an outage links to its source, and its goals name their side', async ({ open, page }) => {
  await open({ hash: '#/g/design-outage-github-2018' });
  assert.equal(await page.locator('.design-about a').getAttribute('href'), 'https://github.blog/2018-10-30-oct21-post-incident-analysis');
  await page.getByRole('heading', { name: 'Goals of “As it happened”' }).waitFor();
});

test('a part that a key adds gets the focus in its form', async ({ open, page }) => {
  await open({ hash: '#/g/design-start-web-app' });
  await button(page, 'Add Queue').press('Enter');
  await page.locator('#design-heading:focus', { hasText: 'Queue' }).waitFor();
});
