// Plays each lesson from start to end: with mouse, keyboard and touch, with right and wrong answers.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setFrameMs } from './clock.mjs';
import { assert, dist, ready, test } from './support.mjs';

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const LESSONS = readdirSync(join(dist, 'lessons')).sort();

/** Ways to press a button. */
const MOUSE = (button) => button.click();
const FINGER = (button) => button.tap();
const KEYBOARD = async (button) => {
  await button.focus();
  await button.press('Enter');
};

/** The right answers of each prediction, by the index of its step. */
const rightAnswers = new Map();

/**
 * Plays a lesson to its end. `choose` picks an answer, given the right ones as far as they are known.
 * Exercises are done as the lesson shows it, or skipped.
 */
async function play(page, server, id, { press, choose, solve }) {
  await page.goto(`${server.root}lessons/${id}/`);
  await ready(page);
  // Playback would decide a prediction before the test asks for the result.
  await setFrameMs(page, 0);
  const lesson = JSON.parse(await page.locator('#lesson').textContent());
  const verdicts = [];
  for (const [place, step] of lesson.steps.entries()) {
    await page.locator('#lesson-step').getByRole('heading', { name: step.title, exact: true }).waitFor();
    const { Predict: prediction, Exercise: exercise } = step.task;
    if (prediction) {
      const choices = page.locator('.predict .choice');
      await choices.first().waitFor();
      const chosen = choose(rightAnswers.get(id + place), await choices.count());
      await press(choices.nth(chosen));
      await press(page.getByRole('button', { name: 'Show the result now' }));
      await page.locator('.predict .choice.right').first().waitFor();
      const marks = await choices.evaluateAll((list) => list.map((one) => one.classList.contains('right')));
      rightAnswers.set(id + place, marks);
      const verdict = await page.locator('.predict [role=status] strong').innerText();
      assert.match(verdict, marks[chosen] ? /^Correct/ : /^Not quite/, `${id}: ${step.title}`);
      verdicts.push(marks[chosen]);
    }
    if (exercise && solve) {
      for (const hint of exercise.hints) {
        assert.ok(hint);
        await press(page.locator('#lesson-hint'));
      }
      await press(page.locator('#lesson-solution'));
      await setFrameMs(page, 100);
      await page.locator('#lesson-step').getByText('Done.', { exact: true }).waitFor();
      await setFrameMs(page, 0);
    }
    if (place < lesson.steps.length - 1) await press(page.locator('#lesson-next'));
  }
  assert.equal(await page.locator('.lesson-nav a.primary').count(), 1, 'it leads on');
  // An open page would keep playing during the rest of the test.
  await page.close();
  return verdicts;
}

const first = () => 0;
const right = (marks) => marks.indexOf(true);
const wrong = (marks) => marks.indexOf(false);

/** The lessons on which the others build. They are played in every way, the others in one way each. */
const BASICS = [
  'who-is-in-charge', 'what-happens-to-my-write', 'when-the-network-splits', 'agree-on-one-value',
  'two-ways-to-replace-a-leader', 'what-happened-before-what', 'which-edit-came-first',
  'the-answer-before-the-question', 'one-at-a-time', 'which-keys-have-to-move', 'nobody-on-call',
  'why-old-rows-stay',
];

for (const [place, id] of LESSONS.filter((lesson) => !BASICS.includes(lesson)).entries()) {
  const press = [MOUSE, KEYBOARD, FINGER][place % 3];
  test(`${id}: from start to end`, press === FINGER ? PHONE : {}, async ({ page, server }) => {
    await play(page, server, id, { press, choose: first, solve: true });
  });
}

for (const id of BASICS) {
  test(`${id}: by mouse, by keyboard and on a phone`, async ({ page, server, fresh }) => {
    await play(page, server, id, { press: MOUSE, choose: first, solve: true });
    const pupil = await fresh();
    const misses = await play(pupil.page, server, id, { press: KEYBOARD, choose: wrong });
    assert.ok(misses.every((verdict) => !verdict), 'every prediction can be missed');
    const phone = await fresh(PHONE);
    const hits = await play(phone.page, server, id, { press: FINGER, choose: right });
    assert.ok(hits.every(Boolean), 'every prediction can be met');
  });
}

test('a prediction is decided by the run that plays on', { clock: { frameMs: 100 } }, async ({ page, server }) => {
  await page.goto(`${server.root}lessons/who-is-in-charge/`);
  await ready(page);
  await page.locator('#lesson-next').click();
  await page.locator('#focus-n1').click({ force: true });
  const task = page.getByRole('group', { name: 'Predict' });
  await task.getByText('Correct.').waitFor();
  assert.equal(await page.locator('#lesson-next').innerText(), 'Next');
});

test('free play can start again', async ({ page, server }) => {
  await page.goto(`${server.root}lessons/agree-on-one-value/`);
  await ready(page);
  await page.locator('.lesson-steps button').nth(-2).click();
  await page.waitForFunction(() => globalThis.interleave.text().includes('Two clients, one value'));
  await page.getByRole('button', { name: 'Crash n1' }).click();
  await page.locator('#node-n1[data-up=false]').waitFor();
  await page.getByRole('button', { name: 'Start again' }).click();
  await page.locator('#node-n1[data-up=true]').waitFor();
});

test('a lesson goes on where it was left, and home marks it when it is done', async ({ page, server }) => {
  const address = `${server.root}lessons/one-at-a-time/`;
  await page.goto(address);
  await ready(page);
  await page.locator('#lesson-next').click();
  await page.getByRole('heading', { name: 'At the same moment' }).waitFor();
  await page.reload();
  await ready(page);
  await page.getByRole('heading', { name: 'At the same moment' }).waitFor();
  await page.locator('.lesson-steps button').last().click();
  await page.getByRole('heading', { name: 'What you know now' }).waitFor();
  await page.goto(server.root);
  await page.locator('[data-lesson=one-at-a-time]').getByText('done').waitFor();
});

test('terms are explained on hover, on focus and on a tap', async ({ page, server, fresh }) => {
  const term = (on) => on.locator('#lesson-step dfn', { hasText: 'leader' }).first();
  const definition = (on) => term(on).evaluate((element) => getComputedStyle(element, '::after').content);
  await page.goto(`${server.root}lessons/who-is-in-charge/`);
  await ready(page);
  assert.equal(await definition(page), 'none');
  await term(page).hover();
  assert.match(await definition(page), /decides the order/);
  await page.keyboard.press('Escape');
  assert.equal(await definition(page), 'none');
  await page.mouse.move(0, 0);
  await term(page).focus();
  assert.match(await definition(page), /decides the order/);
  const phone = await fresh(PHONE);
  await phone.page.goto(`${server.root}lessons/who-is-in-charge/`);
  await ready(phone.page);
  await term(phone.page).tap();
  assert.match(await definition(phone.page), /decides the order/);
});

for (const colorScheme of ['light', 'dark']) {
  test(`axe finds nothing in a lesson, ${colorScheme}`, { colorScheme, clock: { frameMs: 0 } }, async ({ page, server, axe }) => {
    await page.goto(`${server.root}lessons/who-is-in-charge/`);
    await ready(page);
    assert.deepEqual(await axe(), []);
    await page.locator('#lesson-next').click();
    await page.locator('.predict .choice').last().click();
    await page.getByRole('button', { name: 'Show the result now' }).click();
    await page.locator('.predict .choice.wrong').waitFor();
    assert.deepEqual(await axe(), []);
  });
}
