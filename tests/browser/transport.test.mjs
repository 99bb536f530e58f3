// Navigation in time: jumps by kind, node and mark, with keys, mouse and touch.

import { playFor } from './clock.mjs';
import { assert, eventually, journey, more, test } from './support.mjs';

const state = (app) =>
  app().locator('#app').evaluate(({ dataset }) => ({
    step: Number(dataset.step), head: Number(dataset.head), digest: dataset.digest,
  }));
const button = (app, name) => app().getByRole('button', { name, exact: true });
const MINORITY = '#/g/raft-minority-leader&t=1.2s';

/** The current event according to the log. */
async function currentEvent(app) {
  await app().getByRole('tab', { name: /^Events/ }).click();
  return app().locator('.events .now .what').innerText();
}

journey('to the next event of the same kind and back, by key and by button',
  async ({ open, app, page }) => {
    await open({ hash: MINORITY });
    await page.keyboard.press('Home');
    await page.keyboard.press('.');
    while (!/election timer/.test(await currentEvent(app))) await page.keyboard.press('.');
    const first = await state(app);
    await page.keyboard.press('Shift+N');
    assert.match(await currentEvent(app), /election timer fires/);
    const second = await state(app);
    assert.ok(second.step > first.step);
    await page.keyboard.press('Shift+P');
    assert.deepEqual(await state(app), first);
    await more(app);
    await app().locator('.jumps summary').click();
    await button(app, 'Next: Event of this kind: election timer').click();
    assert.deepEqual(await state(app), second);
    await button(app, 'Previous: Event of this kind: election timer').click();
    assert.deepEqual(await state(app), first);
    await page.keyboard.press('Escape');
    assert.equal(await app().locator('.jumps .sheet').isVisible(), false);
  });

test('to the next event of a node, the selected one or that of the present event',
  async ({ open, app, page }) => {
    await open({ hash: MINORITY });
    await page.keyboard.press('Home');
    await app().locator('#focus-n4').focus();
    await page.keyboard.press('Enter');
    await page.keyboard.press('n');
    assert.match(await currentEvent(app), /^n4/);
    const { step } = await state(app);
    await more(app);
    await app().locator('.jumps summary').click();
    await button(app, 'Next: Event at n4').click();
    assert.ok((await state(app)).step > step);
    await button(app, 'Previous: Event at n4').click();
    assert.equal((await state(app)).step, step);
    await page.keyboard.press('Escape');
    await page.keyboard.press('n');
    assert.match(await currentEvent(app), /^n4/);
  });

test('keys move between marks, and the slider describes each mark',
  async ({ open, app, page }) => {
    await open({ hash: MINORITY });
    await page.keyboard.press('Home');
    const marks = app().getByRole('slider', { name: 'Marks' });
    await marks.focus();
    const seen = [];
    const count = Number(await marks.getAttribute('aria-valuemax'));
    for (let at = 0; at < count; at += 1) {
      await page.keyboard.press('ArrowRight');
      seen.push(await marks.getAttribute('aria-valuetext'));
    }
    assert.ok(seen.some((text) => /^Lead, event \d+, \d\.\d{3} s: n1/.test(text)), seen.join('\n'));
    assert.ok(seen.some((text) => /^Intervention, event \d+.*The network splits/.test(text)));
    const decision = /^Decision, event \d+, .*: A majority has stored entry \d, so n\d commits it/;
    assert.ok(seen.some((text) => decision.test(text)), seen.join('\n'));
    await page.keyboard.press('Shift+B');
    assert.equal(await marks.getAttribute('aria-valuetext'), seen.at(-2));
    await page.keyboard.press('b');
    assert.equal(await marks.getAttribute('aria-valuetext'), seen.at(-1));
  });

for (const hasTouch of [false, true]) {
  test(`a mark shows its tooltip and seeks its event by ${hasTouch ? 'finger' : 'mouse'}`, { hasTouch },
    async ({ open, app, page }) => {
      await open({ hash: MINORITY });
      const box = await app().locator('#marks path.fault').last().boundingBox();
      const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
      if (hasTouch) await page.touchscreen.tap(x, y);
      else await page.mouse.move(x, y);
      await app().getByRole('tooltip').getByText(/^Intervention, event \d+.*The network splits/).waitFor();
      if (!hasTouch) await page.mouse.click(x, y);
      assert.match(await currentEvent(app), /The network splits/);
    });
}

journey('a button and a key jump to the first violation', async ({ open, app, page }) => {
  await open({ hash: '#/g/raft-flaw-vote-not-persisted&t=500ms' });
  await more(app);
  await app().getByRole('button', { name: /^Violated.*first violation, at event \d+/ }).click();
  const { step } = await state(app);
  assert.ok(step > 0);
  await page.keyboard.press('Home');
  await page.keyboard.press('!');
  assert.equal((await state(app)).step, step);
  await open({ hash: '#/g/raft-first-election&t=1s' });
  await more(app);
  assert.equal(await app().getByRole('button', { name: /first violation/ }).count(), 0);
  await page.keyboard.press('!');
  await app().getByText('No property is violated in the known part of the run.').first().waitFor();
});

test('the jump menu works on a phone', {
  viewport: { width: 375, height: 760 }, hasTouch: true,
}, async ({ open, app, page }) => {
  await open({ hash: MINORITY });
  const { step } = await state(app);
  await app().locator('.jumps summary').tap();
  await button(app, 'Previous: Ten events').tap();
  assert.equal((await state(app)).step, step - 10);
  const wide = await page.evaluate(() => document.documentElement.scrollWidth);
  assert.equal(wide, 375);
  const sheet = await app().locator('.jumps .sheet').boundingBox();
  assert.ok(sheet.x >= 0 && sheet.x + sheet.width <= 375 && sheet.y >= 0, JSON.stringify(sheet));
});

journey('the speeds reach from a hundredth to a hundredfold', async ({ open, app, page }) => {
  await open({ hash: MINORITY });
  await more(app);
  const speeds = await app().locator('#speed option').allInnerTexts();
  assert.deepEqual([speeds[0], speeds[1], speeds.at(-1)], ['Narrated', '0.01×', '100×']);
  await app().locator('#speed').selectOption('0.01');
  await page.locator('body').click({ position: { x: 1, y: 1 } });
  await page.keyboard.press('>');
  assert.equal(await app().locator('#speed').inputValue(), '0.02');
});

/** The number of captions that have appeared. */
const captionNumber = (app) => app().locator('#app').getAttribute('data-caption').then(Number);
const caption = (app) => app().locator('#narration p').innerText();

journey('the run goes on slowly under each caption, and to the next one with Next',
  { clock: { frameMs: 0 } }, async ({ open, app, page }) => {
    await open({ hash: '#/g/raft-first-election', query: 'autoplay=1' });
    const time = () => app().locator('#clock').innerText().then(parseFloat);
    for (const index of [0, 1]) {
      await app().locator('.countdown').waitFor({ state: 'attached' });
      const before = await time();
      await playFor(page, 1_500);
      await eventually(async () => assert.ok((await time()) > before));
      assert.equal(await captionNumber(app), index + 1);
      await button(app, 'Next').click();
      await eventually(async () => assert.equal(await captionNumber(app), index + 2));
    }
  });

test('a caption ends after its reading time, unless it waits for the reader',
  { clock: { frameMs: 100 } }, async ({ open, app, page }) => {
    await open({ hash: '#/g/ping-first' });
    await more(app);
    await app().getByRole('switch', { name: 'Wait for me' }).click();
    await button(app, 'Next').click();
    await app().locator('.countdown.full').waitFor();
    const here = await captionNumber(app);
    await playFor(page, 9_000);
    assert.equal(await captionNumber(app), here);
    await page.evaluate(() => document.activeElement.blur());
    await page.keyboard.press('Space');
    await eventually(async () => assert.equal(await captionNumber(app), here + 1));
    await app().getByRole('switch', { name: 'Wait for me' }).click();
    await eventually(async () => assert.ok(await captionNumber(app) > here + 1));
    assert.equal((await state(app)).step > 0, true);
  });

test('keys and buttons step by caption, and the scrubber marks captions', async ({ open, app, page }) => {
  await open({ hash: '#/g/raft-first-election' });
  const time = () => app().locator('#app').getAttribute('data-time').then(Number);
  const arrive = (count) => app().locator(`#app[data-caption="${count}"]`).waitFor();
  await page.keyboard.press(']');
  await arrive(2);
  await page.keyboard.press(']');
  await arrive(3);
  const third = await time();
  await button(app, 'Back').click();
  await arrive(2);
  assert.ok((await time()) < third);
  const mark = await app().locator('#marks path.says').first().boundingBox();
  await page.mouse.click(mark.x + mark.width / 2, mark.y + mark.height / 2);
  await arrive(1);
});

for (const viewport of [{ width: 905, height: 700 }, { width: 390, height: 800 }]) {
  test(`captions of any length leave the stage where it is: ${viewport.width} px`, { viewport },
    async ({ open, app, page }) => {
      await open({ hash: '#/g/raft-flaw-apply-twice' });
      const heights = new Set();
      for (let step = 0; step < 6; step += 1) {
        heights.add((await app().locator('.control-bar').boundingBox()).height);
        const clipped = await app().locator('#narration p').evaluate((p) =>
          p.getBoundingClientRect().bottom > p.parentElement.getBoundingClientRect().bottom + 1);
        assert.equal(clipped, false, await caption(app));
        await page.keyboard.press(']');
      }
      assert.equal(heights.size, 1, [...heights].join());
      const wide = await page.evaluate(() => document.documentElement.scrollWidth);
      assert.equal(wide, viewport.width);
    });
}

test('the transport fits at every width, also with a violation', async ({ open, page }) => {
  await open({ hash: '#/g/raft-flaw-apply-twice' });
  await more(() => page);
  while (!(await page.locator('.alarm').count())) await page.keyboard.press('Shift+ArrowRight');
  for (let width = 920; width <= 1440; width += 20) {
    await page.setViewportSize({ width, height: 720 });
    const overflow = await page.locator('.control-bar').evaluate((bar) => bar.scrollWidth - bar.clientWidth);
    assert.equal(overflow, 0, `at ${width} px`);
  }
});

test('the speed in an address is a decimal number', async ({ open, app }) => {
  await open({ query: 'speed=1e1', hash: '#/g/raft-first-election&t=0s' });
  await more(app);
  assert.equal(await app().locator('#speed').inputValue(), '10');
  for (const speed of ['0x10', '%201', 'Infinity']) {
    await open({ query: `speed=${speed}`, hash: '#/g/raft-first-election&t=0s' });
    await app().locator('.notice').getByText('speed=').waitFor();
  }
});
