// What a new user can do without Details: from the home page, in the laboratory and in an embed.

import { playFor, waitForAddress } from './clock.mjs';
import { assert, eventually, journey, ready, test } from './support.mjs';

const NEW_USER = { simple: true, clock: { frameMs: 0 } };
const LAPTOP = { ...NEW_USER, viewport: { width: 1366, height: 768 } };
const PHONE = { ...NEW_USER, viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const EMBED = { ...NEW_USER, viewport: { width: 720, height: 480 } };

/** The tab of each subject, its protocol, and its first verb. */
const SUBJECTS = [
  ['Raft', 'raft', 'Write'],
  ['Paxos', 'paxos', 'Propose'],
  ['Clocks', 'clocks', 'Send'],
  ['Hashing', 'consistent_hashing', 'Write'],
  ['MVCC', 'mvcc', /^Write/],
];

const INPUTS = [
  ['mouse', LAPTOP, (target) => target.click()],
  ['touch', PHONE, (target) => target.tap()],
  ['keyboard', LAPTOP, tabToAndEnter],
];

const button = (page, name) => page.getByRole('button', { name, exact: true }).last();
const text = (page) => page.evaluate(() => interleave.text());
const actions = async (page) => (await text(page)).match(/^at .*/gm);
const time = async (page) => Number(await page.locator('#app').getAttribute('data-time'));
const places = (page) => page.locator('#stage [id^=node-]').evaluateAll((all) => all.map((it) => it.getAttribute('transform')));

const shown = async (page) => ({
  digest: await page.locator('#app').getAttribute('data-digest'),
  words: await page.locator('#outlook, #narration p').allInnerTexts(),
});

async function tabToAndEnter(target) {
  const { keyboard } = target.page();
  for (let stops = 0; await target.evaluate((it) => it !== document.activeElement); stops += 1) {
    assert.ok(stops < 30, `Tab does not reach ${target}`);
    const isEarlier = await target.evaluate((it) => it.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING);
    await keyboard.press(isEarlier ? 'Shift+Tab' : 'Tab');
  }
  await keyboard.press('Enter');
}

for (const [row, [subject, protocol, verb]] of SUBJECTS.entries()) {
  for (const [column, [input, device, press]] of INPUTS.entries()) {
    const define = row % INPUTS.length === column ? journey : test;
    define(`${subject} by ${input}: eight presses act, split, heal, go back and share`, device, async ({ page, server, fresh }) => {
      // Tests that run at the same time share the real clipboard.
      await page.addInitScript(() => { navigator.clipboard.writeText = async (link) => { globalThis.copied = link; }; });
      await page.goto(server.root);
      await ready(page);
      await press(button(page, subject));
      await eventually(async () => assert.match(await text(page), new RegExp(`^${protocol} `, 'm')));
      const { length } = await actions(page);
      for (const name of [verb, 'Split', 'Heal']) {
        await press(button(page, name));
        await playFor(page, 1_000);
      }
      assert.equal((await actions(page)).length, length + 3);

      await press(button(page, 'Open in the laboratory'));
      await page.locator('html[data-place=lab]').waitFor();
      await ready(page);
      const before = await time(page);
      await press(button(page, 'Back'));
      await eventually(async () => assert.ok((await time(page)) < before));
      await press(button(page, 'Share'));
      await press(button(page, 'Copy'));
      await page.getByText('Copied.').waitFor();

      const friend = await fresh();
      await friend.page.goto(await page.evaluate(() => globalThis.copied));
      await ready(friend.page);
      assert.deepEqual(await shown(friend.page), await shown(page));
    });
  }
}

journey('the laboratory opens playing, with at most 18 controls', LAPTOP, async ({ open, page, axe, t }) => {
  await open();
  assert.equal(await page.locator('#app').getAttribute('data-status'), 'playing');
  const controls = await page.locator(':is(a, button, input, select, summary, textarea):visible').count();
  t.diagnostic(`${controls} controls`);
  assert.ok(controls <= 18, `${controls} controls`);
  assert.deepEqual(await axe(), []);
});

journey('in an embed, a split moves no node, changes the status, and heals at its crack', EMBED, async ({ open, page }) => {
  await open({ query: 'embed=1', hash: '#/g/raft-first-election&t=400ms' });
  const [before, healthy] = [await places(page), await page.locator('#outlook').innerText()];
  assert.equal(new Set(before).size, before.length);
  await button(page, 'Split').click();
  await page.locator('#outlook :not(.works)').waitFor();
  assert.deepEqual(await places(page), before);
  await page.locator('.heal').click();
  await page.locator('#outlook').getByText(healthy).waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), 480);
});

journey('a line across the graph splits it there, and a short one does nothing', LAPTOP, async ({ open, page }) => {
  await open({ hash: '#/g/raft-first-election&t=400ms' });
  const card = await page.locator('#node-n1').boundingBox();
  const [x, y] = [card.x + card.width + 15, card.y];
  for (const length of [12, 440]) {
    assert.equal(await page.locator('.heal, .in-hand').count(), 0);
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x - length / 4, y + length, { steps: 4 });
    await page.mouse.up();
  }
  await page.locator('.heal').waitFor();
  assert.match(await text(page), /partition n1 n4 n5 c1 \| n2 n3$/m);
});

journey('a finger draws a partition in the laboratory', PHONE, async ({ open, page }) => {
  await open({ hash: '#/g/raft-first-election&t=400ms' });
  const card = await page.locator('#node-n4').boundingBox();
  const screen = await page.context().newCDPSession(page);
  for (const [type, x] of [['touchStart', 8], ['touchMove', 120], ['touchMove', 380]]) {
    await screen.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x, y: card.y - 30 }] });
  }
  await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await page.locator('.heal').waitFor();
  assert.match(await text(page), /partition n1 n2 n5 c1 \| n3 n4$/m);
});

journey('on a phone, two runs have their own room and status', PHONE, async ({ open, page }) => {
  await open({ hash: '#/g/quorum-store-cap&t=1200ms' });
  const [first, second] = await page.locator('.stage').evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()));
  assert.ok(first.height >= 200 && first.bottom <= second.top, JSON.stringify([first, second]));
  assert.equal(await page.locator('#outlook p:visible').count(), 2);
});

journey('a reload keeps the branches', { clock: { frameMs: 0 } }, async ({ open, page }) => {
  await open({ hash: '#/g/raft-first-election&t=400ms' });
  await button(page, 'Crash the leader').click();
  await page.locator('#scrubber').fill('300000');
  await button(page, 'Split').click();
  await page.locator('#scrubber').fill('350000');
  await waitForAddress(page);
  const branches = async () => {
    await page.getByRole('tab', { name: 'Branches' }).click();
    await page.locator('.branches li').nth(1).waitFor();
    return page.locator('.branches li').allInnerTexts();
  };
  const before = await branches();
  await page.reload();
  await ready(page);
  assert.deepEqual(await branches(), before);
});
