// A step that is told in beats, an exercise on the stage, and rounds of generated problems.

import { fillIn, fitsPhone, hearOut } from './beats.mjs';
import { setFrameMs } from './clock.mjs';
import { output, program } from './command_line.mjs';
import { assert, eventually, journey, ready, test } from './support.mjs';

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, clock: { frameMs: 100 } };

const button = (page, name) => page.locator('.lesson').getByRole('button', { name, exact: true });
const restsAt = (page, time) => page.locator(`#app[data-status=paused][data-time="${time}"]`).waitFor();
const says = (page, words) => page.locator('.beat').getByText(words).waitFor();
const result = (page, text) => page.locator('#lesson-result').getByText(text).waitFor();

async function visit({ open }, query = '') {
  await open({ query, hash: (await output(await program(), ['link', 'tests/data/lessons/beats.md'])).trim() });
}

test('each press tells one sentence, plays its movement, and lights its mark alone', PHONE, async (fixture) => {
  const { page } = fixture;
  await visit(fixture);
  await restsAt(page, 99_000);
  assert.equal(await page.locator('#stage .lit').count(), 2);
  assert.match(await page.locator('.beats').textContent(), /has crashed[^]*Prepare[^]*Promise/, 'a screen reader has all of it');

  await setFrameMs(page, 0);
  await button(page, 'Continue').tap();
  await says(page, 'B wants y');
  await page.locator('#app[data-status=playing]').waitFor();
  assert.equal(await page.locator('#stage .lit').count(), 0, 'the canvas has the light of a message');
  // The reader need not wait for the end of a movement.
  await button(page, 'Continue').tap();
  await says(page, 'Y answers');
  await setFrameMs(page, 100);
  await restsAt(page, 115_000);
  await button(page, 'Back').tap();
  await restsAt(page, 105_000);
  assert.match(await page.locator('.lesson [aria-live]').textContent(), /^B wants y/);

  await hearOut(page);
  assert.equal(await page.locator('.beat').count(), 0);
  await setFrameMs(page, 0);
  await button(page, 'y, its own value').tap();
  // The way on leads through the verdict.
  await button(page, 'Continue').tap();
  await setFrameMs(page, 100);
  await result(page, 'Not quite.');
  await restsAt(page, 125_000);
  await fitsPhone(page, 'the verdict');
});

test('an exercise is solved on the stage, whose nodes offer only its moves', PHONE, async (fixture) => {
  const { page } = fixture;
  await visit(fixture);
  await page.getByRole('combobox', { name: 'Steps' }).selectOption('1');
  await page.waitForURL(/\?step=2#/);
  await hearOut(page);
  assert.deepEqual(await page.locator('.exercise .choice').allInnerTexts(), ['Wait']);
  assert.equal(await page.locator('.has-moves').count(), 3);
  await page.locator('#focus-n4').tap();
  assert.deepEqual(await page.getByRole('menuitem').allInnerTexts(), ['Crash Y']);
  await page.getByRole('menuitem').tap();
  await result(page, 'Done.');
});

test('a keyboard stays on the button that goes on, and a clicker goes by beats', { clock: { frameMs: 100 } }, async (fixture) => {
  const { page } = fixture;
  await visit(fixture, 'present=1');
  await page.keyboard.press('PageDown');
  await says(page, 'B wants y');
  await page.keyboard.press('PageUp');
  await says(page, 'A has crashed');
  await button(page, 'Continue').focus();
  for (const words of ['B wants y', 'Y answers']) {
    await page.keyboard.press('Enter');
    await says(page, words);
  }
  await page.keyboard.press('Enter');
  await page.locator('#lesson-step:focus .predict').waitFor();
});

for (const colorScheme of ['light', 'dark']) {
  test(`axe finds nothing in beats and problems, ${colorScheme}`, { colorScheme, ...PHONE }, async (fixture) => {
    await visit(fixture);
    await hearOut(fixture.page, undefined, async () => assert.deepEqual(await fixture.axe(), []));
    await fixture.open({ hash: '#/practice/clocks/1' });
    await fixture.page.locator('.blank').waitFor();
    assert.deepEqual(await fixture.axe(), []);
  });
}

journey('the home page leads to practice, where a wrong answer plays the election that refutes it', PHONE, async ({ open, page }) => {
  await open({ hash: '' });
  await page.getByRole('link', { name: 'Practice: Raft' }).tap();
  await page.waitForURL(/#\/practice\/raft\/\d+$/);
  await ready(page);

  await open({ hash: '#/practice/raft-winners/1' });
  const names = await page.locator('.blank .choice').allInnerTexts();
  for (const name of names) {
    await page.locator(`#focus-${name}`).tap();
    await page.locator('.blank [aria-pressed=true]', { hasText: name }).waitFor();
  }
  await button(page, 'Check').tap();
  await result(page, 'Not quite.');
  const [, loser] = /(n\d) loses with 1 of 3 votes/.exec(await page.locator('#lesson-result').innerText());
  await restsAt(page, 26_000);
  assert.match(await page.locator(`#node-${loser}`).textContent(), /candidate/);
});

test('a tap on a key of the ring chooses it', PHONE, async ({ open, page }) => {
  await open({ hash: '#/practice/hashing-moves/1' });
  await page.locator('[data-key=k2]').tap();
  await eventually(async () => assert.deepEqual(await page.locator('.blank [aria-pressed=true]').allInnerTexts(), ['k2']));
});

test('a tap on an event chooses it, and neither rewinds nor colours the diagram', PHONE, async ({ open, page }) => {
  await open({ hash: '#/practice/clocks-concurrent/7' });
  await page.locator('.lesson[data-engines] .blank').waitFor();
  const time = await page.locator('#app').getAttribute('data-time');
  assert.ok(await button(page, 'Check').isDisabled(), 'nothing is chosen yet');
  const box = await page.locator('.spacetime canvas').boundingBox();
  const chosen = page.locator('.blank [aria-pressed=true]');
  // The diagram is a canvas, so a finger feels its way along both lanes.
  for (let part = 0.1; part < 1 && await chosen.count() === 0; part += 0.06) {
    for (const lane of [0.3, 0.75]) await page.touchscreen.tap(box.x + box.width * part, box.y + box.height * lane);
  }
  assert.ok(await chosen.count() > 0);
  assert.equal(await page.locator('#app').getAttribute('data-time'), time);
});

test('an event that is chosen is marked in the diagram', async ({ open, page }) => {
  await open({ hash: '#/practice/clocks-concurrent/7' });
  const choice = page.locator('.lesson[data-engines] .blank .choice').first();
  const picture = () => page.locator('.spacetime canvas').evaluate((canvas) => canvas.toDataURL());
  const frame = () => page.evaluate(() => new Promise((done) => { requestAnimationFrame(() => requestAnimationFrame(done)); }));
  await choice.click();
  await frame();
  const marked = await picture();
  await choice.click();
  await eventually(async () => assert.notEqual(await picture(), marked));
  await choice.click();
  await eventually(async () => assert.equal(await picture(), marked));
});

test('a double click on Check or Skip counts once', async ({ open, page }) => {
  await open({ hash: '#/practice/clocks-concurrent/17' });
  await page.locator('.lesson[data-engines] .blank .choice').first().click();
  await page.locator('#lesson-check').dblclick({ delay: 50 });
  await page.locator('#lesson-result strong').waitFor();
  await page.locator('.lesson-head').getByText(/^1 of/).first().waitFor();

  await open({ hash: '#/practice/paxos-value/5' });
  await button(page, 'Skip').dblclick({ delay: 50 });
  await page.locator('.lesson-head').getByText(/^2 of/).first().waitFor();
});

test('a finger that just misses a small node still picks it', PHONE, async ({ open, page }) => {
  await open({ hash: '#/practice/hashing-copies/1' });
  await page.locator('.lesson[data-engines] .blank').waitFor();
  const name = await page.locator('.blank .choice').first().getAttribute('data-item');
  const box = await page.locator(`[data-token][data-select='node:${name}'] circle`).first().boundingBox();
  assert.ok(box.width < 36);
  const group = await page.locator(`[data-token][data-select='node:${name}']`).boundingBox();
  const [dx, dy] = group.width < group.height ? [20, 0] : [0, 20];
  await page.touchscreen.tap(group.x + group.width / 2 + dx, group.y + group.height / 2 + dy);
  await page.locator(`.blank [data-item=${name}][aria-pressed=true]`).waitFor();
});

test('a reloaded lesson keeps its picture in view, and its paper has every step', PHONE, async ({ open, page }) => {
  await open({ path: 'lessons/which-entries-are-safe/', query: 'step=3', hash: '' });
  await page.reload();
  await ready(page);
  await page.locator('.beat').waitFor();
  assert.equal(await page.evaluate(() => scrollY), 0);
  await page.emulateMedia({ media: 'print' });
  assert.equal(await page.locator('.lesson-text h2:visible').count(), await page.locator('.lesson-steps li').count());
  assert.ok(await page.locator('.lesson-text figure svg').first().isVisible(), 'a problem has its picture');
});

test('the paper of an own lesson has the whole step while its task is open', PHONE, async (fixture) => {
  const { page } = fixture;
  await visit(fixture);
  await hearOut(page);
  await page.emulateMedia({ media: 'print' });
  const parts = await page.locator('.lesson :is(h1, h2, .beats > p, .question)').all();
  assert.ok(parts.length > 4);
  for (const part of parts) assert.ok((await part.boundingBox()).width > 20, await part.textContent());
});

test('without scripts, the text of a lesson is on the first screen', { javaScriptEnabled: false },
  async ({ page, server, expectProblem }) => {
    expectProblem(/interleave\.js: csp/);
    await page.goto(`${server.root}lessons/who-is-in-charge/`);
    assert.ok((await page.locator('.lesson-text h2').first().boundingBox()).y < 400);
  });

for (const subject of ['raft', 'paxos', 'clocks', 'hashing', 'mvcc']) {
  test(`a round of ${subject} fits a phone, and leads to the next one`, PHONE, async ({ open, page }) => {
    await open({ hash: `#/practice/${subject}/41` });
    await page.locator('.lesson[data-engines] .blank').waitFor();
    for (let left = await page.locator('.lesson-steps li').count(); left > 0; left -= 1) {
      await fitsPhone(page, `${subject}, ${left} left`);
      await fillIn(page, (target) => target.tap());
      await page.locator('#lesson-result strong').waitFor();
      await fitsPhone(page, `${subject}, ${left} left`);
      await page.locator('.lesson-nav .primary').tap();
    }
    await page.waitForURL(new RegExp(`/#/practice/${subject}/42$`));
    await page.locator('.lesson-head').getByText(/^1 of/).waitFor();
  });
}
