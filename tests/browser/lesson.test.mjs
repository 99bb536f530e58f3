// Plays every lesson of the course from start to end, on a phone, with visible controls only.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fillIn, fitsPhone, hearOut, nextStep } from './beats.mjs';
import { setFrameMs, waitForFrames } from './clock.mjs';
import { write } from './code.mjs';
import { assert, dist, eventually, journey, ready, test } from './support.mjs';

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const FROZEN = { clock: { frameMs: 0 } };
const LESSONS = readdirSync(join(dist, 'lessons'), { withFileTypes: true })
  .filter((entry) => entry.isDirectory()).map((entry) => entry.name).sort();
/** One lesson each about Raft, Paxos, clocks, consistent hashing and MVCC. */
const SUBJECTS = ['who-is-in-charge', 'agree-on-one-value', 'what-happened-before-what', 'which-keys-have-to-move', 'nobody-on-call'];
/** Their code tasks are solved here. The others take long, and native tests try their solutions. */
const CODED = ['build-a-server', 'build-a-broadcast'];

/** Ways to press a button. */
const MOUSE = (button, options) => button.click(options);
const FINGER = (button, options) => button.tap(options);
const KEYBOARD = async (button) => {
  await button.focus();
  await button.press('Enter');
};

/** Opens a lesson, and returns its steps. */
async function visit({ page, server }, id) {
  await page.goto(`${server.root}lessons/${id}/`);
  await ready(page);
  return JSON.parse(await page.locator('#lesson').textContent()).steps;
}

const heading = (page, step) => page.locator('#lesson-step').getByRole('heading', { name: step.title, exact: true });

/** Plays what leads up to a task, and skips to its end. */
async function watch(page, press) {
  await press(page.getByRole('button', { name: 'Play this step' }));
  await press(page.getByRole('button', { name: 'To the end' }));
}

/** Checks that marks have their lights on the stage. The canvas has those of messages, timers and diagrams. */
const areLit = (page, marks = []) => eventually(async () => {
  const lit = await page.locator('.stage .lit').evaluateAll((all) => all.map(({ dataset }) => Number(dataset.phrase)));
  const isDiagram = await page.locator('#stage-lanes').count() > 0;
  const mayBePainted = ({ things }) => (isDiagram ? things !== 'remark' : /^$|messages|\bmessage$|timer|[A-Z]\w*(,|$)/.test(things));
  assert.deepEqual(marks.filter((mark, number) => !lit.includes(number) && !mayBePainted(mark)), []);
});

/** Checks that nothing covers the elements, and that the reader need not scroll to them. */
const isInSight = (page, selector) => eventually(async () => {
  const hidden = await page.locator(selector).evaluateAll((all) => all.filter((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return !element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  }).map((element) => element.textContent));
  assert.deepEqual(hidden, []);
});

/** Takes the first answer on the screen, and returns whether it was right. */
async function predict(page, press, isGenerated) {
  if (isGenerated) {
    await fillIn(page, press);
    return /^Correct/.test(await page.locator('#lesson-result strong').innerText());
  }
  const first = page.locator('.predict .choice').first();
  await press(first);
  // A question about the present moment is decided at once.
  const next = page.getByRole('button', { name: /^(Show the result now|Watch again)$/ });
  if (await next.innerText() !== 'Watch again') await press(next);
  const verdict = await page.locator('#lesson-result strong').innerText();
  const isRight = await first.evaluate((button) => button.classList.contains('right'));
  assert.match(verdict, isRight ? /^Correct/ : /^Not quite/);
  await isInSight(page, '#lesson-result strong, .predict .choice.right');
  return isRight;
}

/** Presses the buttons of the solution. Playback stands still until the last one. */
async function solve(page, press, { moves, goal, also }, taps = []) {
  assert.ok(moves.length > 0, `no moves solve: ${goal}`);
  const exercise = page.getByRole('group', { name: 'Exercise' });
  for (const name of moves) {
    const [node] = taps.find(([, label]) => label === name) ?? [];
    if (!node) {
      await press(exercise.getByRole('button', { name, exact: true }));
      continue;
    }
    // While it waits for a gliding node to rest, Playwright would scroll the page.
    const inPlace = { scroll: 'none' };
    const card = page.locator('#stage').getByRole('button', { name: new RegExp(`^${node}\\b`, 'i') });
    await press(card.or(page.locator(`#focus-${node}`)).first(), inPlace);
    await press(page.getByRole('menuitem', { name, exact: true }), inPlace);
  }
  await setFrameMs(page, 100);
  if (also.some((rule) => rule.startsWith('machines:'))) await press(page.locator('#lesson-test'));
  assert.equal(await page.locator('#lesson-result strong').innerText(), 'Done.', goal);
  await setFrameMs(page, 0);
}

/** Writes the solution of a code task, and has it tried. */
async function solveWithCode(page, press, { solution: [code] }) {
  await write(() => page, code);
  await press(page.getByRole('button', { name: 'Try to break it' }));
  await page.locator('#lesson-result').getByText('Done.').waitFor({ timeout: 240_000 });
}

async function play(fixture, id, press) {
  const { page } = fixture;
  const steps = await visit(fixture, id);
  const { directions } = JSON.parse(await page.locator('#lesson').textContent());
  let [score, tasks] = [0, 0];
  for (const [place, step] of steps.entries()) {
    await heading(page, step).waitFor();
    const { Predict: prediction, Exercise: exercise } = step.task;
    if (exercise?.done_when.startsWith('code ')) {
      await page.locator('#code-text').waitFor();
      await areLit(page, directions[place].marks);
      if (CODED.includes(id)) await solveWithCode(page, press, exercise);
      score += Number(CODED.includes(id));
      tasks += 1;
      await press(page.locator('#lesson-next'));
      continue;
    }
    const { beats = [], proof, taps } = directions[place];
    const isTold = beats.length > 0 || proof !== undefined;
    const stages = new Set();
    const look = async () => {
      if (!isTold || press !== FINGER) return;
      await fitsPhone(page, step.title);
      stages.add(JSON.stringify(await page.locator('.scene').boundingBox()));
    };
    if (proof) await page.locator('.blank').waitFor();
    await hearOut(page, press, look);
    if (!isTold && step.play_to > step.at) await watch(page, press);
    await areLit(page, directions[place].marks);
    if (exercise) await solve(page, press, exercise, taps);
    if (exercise || (prediction && await predict(page, press, proof !== undefined))) score += 1;
    if (exercise || prediction) tasks += 1;
    if (exercise || prediction) await areLit(page, directions[place].proofs);
    if (exercise || prediction) await look();
    assert.ok(stages.size <= 1, `the stage jumps in “${step.title}”: ${[...stages]}`);
    assert.doesNotMatch(await page.locator('.control-bar').textContent(), /Nothing has happened| receives |gets the command/);
    await isInSight(page, '.lane .stage');
    if (place < steps.length - 1) await press(page.locator('#lesson-next'));
  }
  assert.match(await page.locator('.hand-in summary').innerText(), new RegExp(`: ${score} of ${tasks}\\.`));
  assert.equal(await page.locator('.lesson-nav a.primary').count(), 1, 'it leads on');
}

for (const id of LESSONS) {
  const define = SUBJECTS.includes(id) ? journey : test;
  define(`${id}: by touch`, { ...PHONE, ...FROZEN }, (fixture) => play(fixture, id, FINGER));
}

for (const [name, press] of Object.entries({ mouse: MOUSE, keyboard: KEYBOARD })) {
  test(`a lesson by ${name}`, FROZEN, (fixture) => play(fixture, 'who-is-in-charge', press));
}

journey('a lesson goes on where it was left, and the course marks it when it is done', FROZEN, async (fixture) => {
  const { page, server } = fixture;
  const steps = await visit(fixture, 'one-at-a-time');
  await nextStep(page);
  await heading(page, steps[1]).waitFor();
  await page.reload();
  await ready(page);
  await heading(page, steps[1]).waitFor();
  await page.locator('.lesson-steps button').last().click();
  await heading(page, steps.at(-1)).waitFor();
  const row = page.locator('[data-lesson=one-at-a-time]');
  await page.goto(`${server.root}course/`);
  await row.getByText(`step ${steps.length}`).waitFor();

  await visit(fixture, 'one-at-a-time');
  await page.locator('.lesson-steps button').first().click();
  await play(fixture, 'one-at-a-time', MOUSE);
  await page.goto(`${server.root}course/`);
  await row.getByText('done').waitFor();
});

// The review of lessons draws them at these sizes: `SCREENS` in crates/lesson/src/screens.rs.
for (const [screen, [width, height], query, least] of [
  ['a phone', [390, 664], '', [390, 340, 340]],
  ['a frame', [720, 480], '?embed=1', [440, 342, 298]],
  ['a laptop', [1366, 768], '', [960, 516, 472]],
  ['Present', [1366, 768], '?present=1', [900, 532, 488]],
]) {
  test(`${screen} gives every kind of step the room that its review expects`, { viewport: { width, height }, ...FROZEN }, async ({ page, server }) => {
    for (const id of ['who-is-in-charge', 'one-slow-server', 'which-keys-have-to-move']) {
      await page.goto(`${server.root}lessons/${id}/${query}`);
      await ready(page);
      for (const [place, step] of JSON.parse(await page.locator('#lesson').textContent()).steps.entries()) {
        await page.locator('.lesson-steps button').nth(place).dispatchEvent('click');
        await heading(page, step).waitFor();
        await eventually(async () => {
          const stage = await page.locator('#stage').boundingBox();
          assert.ok(stage.width >= least[0] && stage.height >= least[step.task.Explore ? 2 : 1], `${step.title}: ${stage.width}×${stage.height}`);
        });
      }
    }
  });
}

test('a key that changes its server glides there', PHONE, async ({ page, server }) => {
  await page.goto(`${server.root}lessons/which-keys-have-to-move/?step=2`);
  await ready(page);
  await hearOut(page, FINGER);
  await page.locator('#stage .glide').first().waitFor();
  await page.evaluate(() => {
    globalThis.glided = new Set();
    addEventListener('transitionrun', ({ target, propertyName }) => {
      if (propertyName === 'transform' && target.matches('.glide')) globalThis.glided.add(target);
    });
  });
  await page.locator('.predict .choice').first().tap();
  await page.locator('#lesson-result strong').waitFor();
  await page.waitForFunction(() => globalThis.glided.size >= 16);
});

test('an address past the last step leads to that step', async ({ page, server }) => {
  await page.goto(`${server.root}lessons/who-is-in-charge/?step=99`);
  await ready(page);
  await heading(page, JSON.parse(await page.locator('#lesson').textContent()).steps.at(-1)).waitFor();
});

test('the stage of a lesson shows no other run while its engine loads', async ({ context, page, server }) => {
  let release;
  const released = new Promise((done) => { release = done; });
  await context.route('**/split_consistent_hashing.wasm', (route) => released.then(() => route.continue()));
  await page.goto(`${server.root}lessons/which-keys-have-to-move/`, { waitUntil: 'commit' });
  await page.locator('#lesson-step').waitFor();
  assert.equal(await page.locator('#stage').isVisible(), false);
  release();
  await page.locator('#stage .glide').first().waitFor();
});

test('an almost square diagram keeps its direction', FROZEN, async ({ page, server }) => {
  await page.goto(`${server.root}lessons/what-happened-before-what/`);
  await ready(page);
  for (let height = 600; height <= 700; height += 20) {
    await page.setViewportSize({ width: 390, height });
    const seen = new Set();
    await waitForFrames(page, 4);
    for (let frame = 0; frame < 4; frame += 1) {
      await waitForFrames(page, 1);
      seen.add(await page.locator('#stage-lanes').getAttribute('class'));
    }
    assert.equal(seen.size, 1, `at a height of ${height} px`);
  }
});

test('a slider of a step computes its run again, up to the same moment', { ...PHONE, ...FROZEN }, async ({ page, server }) => {
  await page.goto(`${server.root}lessons/a-log-that-never-ends/?step=2`);
  await ready(page);
  const { steps } = JSON.parse(await page.locator('#lesson').textContent());
  await hearOut(page, FINGER);
  await setFrameMs(page, 100);
  const rest = page.locator(`#app[data-time="${steps[1].play_to}"][data-status=paused]`);
  await rest.waitFor();
  const before = await page.locator('#stage').textContent();
  await page.locator('input[name=snapshot]').fill('0');
  await eventually(async () => assert.notEqual(await page.locator('#stage').textContent(), before));
  await rest.waitFor();
  assert.match(await page.evaluate(() => interleave.text()), /^raft (?!.*snapshot=4)/m);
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
