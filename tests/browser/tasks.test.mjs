// The tasks of a lesson and its results, in a small lesson that takes the place of one of the course.

import { readFileSync } from 'node:fs';
import { setFrameMs } from './clock.mjs';
import { assert, eventually, journey, ready, test } from './support.mjs';

const FROZEN = { clock: { frameMs: 0 } };
const FAST = { clock: { frameMs: 100 } };

const scenario = 'interleave 1\nraft nodes=3\nseed 1\ngiven n1 name Ada\nuntil 3s\n';
const step = (title, at, task) => ({ title, html: '<p>Three servers wait.</p>', scenario, at, play_to: null, task });
const buttons = (actions) => Object.entries(actions).map(([text, action]) => ({ text, action }));
const question = { question: 'How many lead?', until: 1e6, why: 'One wins.' };
const goal = { goal: 'Get two leaders.', done_when: 'count leader = 2', why: 'Their terms differ.', hints: ['Cut.'] };

const STEPS = [
  step('Choices', 0, { Predict: { ...question, answers: { Choices: [
    { text: 'Two', when: 'count leader = 2', why_not: 'A majority has one.' },
    { text: 'One', when: 'count leader = 1' },
    { text: 'None', when: 'count leader = 0', why_not: 'Timeouts end.' },
  ] } } }),
  step('Servers', 0, { Predict: { ...question, answers: { Server: 'it role leader' } } }),
  step('Turns', 1e6, { Exercise: {
    ...goal,
    actions: buttons({ Cut: 'isolate leader', Wait: 'wait 1s', Heal: 'heal; wait 1s', Crash: 'crash leader' }),
    solution: [],
    without: ['crash'],
    moves: ['Cut', 'Wait'],
    wrong: [{ moves: ['Wait'], why: 'Nothing is broken.' }],
  } }),
  step('Without turns', 1e6, { Exercise: {
    ...goal, actions: buttons({ Cut: 'isolate leader' }), solution: ['at 1.1s isolate leader'],
  } }),
  step('Free play', 1e6, { Explore: buttons({ Blink: 'crash n1; wait 50ms; restart n1; crash n2' }) }),
  step('Recap', 1e6, 'Read'),
];

const button = (page, name) => page.locator('.lesson').getByRole('button', { name, exact: true });
const result = (page, text) => page.locator('#lesson-result').getByText(text).waitFor();
const restsAt = (page, time) => page.locator(`#app[data-status=paused][data-time="${time}"]`).waitFor();
const go = (page, title) => page.locator('.lesson-steps').getByTitle(title, { exact: true }).click();
const lastProgress = (page) => page.evaluate(() => globalThis.progress);

async function press(page, ...names) {
  for (const name of names) await button(page, name).click();
}

async function visit({ page, server }, title) {
  const address = `${server.root}lessons/who-is-in-charge/`;
  await page.route((url) => url.href.split('?')[0] === address, async (route) => {
    const response = await route.fetch();
    const replace = (_, start, json) => start + JSON.stringify({ ...JSON.parse(json), title: 'Test', steps: STEPS, directions: [] });
    await route.fulfill({ response, body: (await response.text()).replace(/(<script id="lesson"[^>]*>)([^<]*)/, replace) });
  });
  await page.addInitScript(() => addEventListener('interleave-progress', ({ detail }) => { globalThis.progress = detail; }));
  await page.goto(address);
  await ready(page);
  await go(page, title);
  return page;
}

async function reload(page) {
  await page.reload();
  await ready(page);
}

journey('a wrong answer gets its own explanation, and the text is folded away', FAST, async (fixture) => {
  const page = await visit(fixture, 'Choices');
  await press(page, 'None');
  await result(page, 'Not quite.');
  assert.deepEqual(await page.locator('#lesson-result p').allInnerTexts(), ['Not quite.', 'Timeouts end.', 'One wins.']);
  assert.equal(await page.locator('.lesson-body').isVisible(), false);
  await restsAt(page, 1e6);
});

test('another visit shuffles the choices', async (fixture) => {
  const page = await visit(fixture, 'Choices');
  const order = () => page.locator('.predict .choice').allInnerTexts();
  const first = await order();
  await eventually(async () => {
    await reload(page);
    assert.notDeepEqual(await order(), first);
  });
});

test('a server is picked on the stage, and has its name', FAST, async (fixture) => {
  const page = await visit(fixture, 'Servers');
  await page.locator('#focus-n1').click({ force: true });
  await result(page, 'One wins.');
  assert.equal(await button(page, 'Ada').getAttribute('aria-pressed'), 'true');
});

test('attempts fail with their reasons, and the last hint names the moves', FAST, async (fixture) => {
  const page = await visit(fixture, 'Turns');
  await press(page, 'Wait');
  await result(page, 'Nothing is broken.');
  await restsAt(page, 2e6);
  await press(page, 'Start again', 'Crash');
  await result(page, 'does not allow the action “crash”');
  await press(page, 'Start again', 'Give me a hint', 'Give me a hint');
  await result(page, 'press “Cut”, then “Wait”');
  await press(page, 'Cut');
  await restsAt(page, 1e6);
  await press(page, 'Wait');
  await result(page, 'Done.');
  assert.deepEqual(await page.locator('.moves li').allInnerTexts(), ['Cut', 'Wait']);
});

test('a goal counts that quick presses have passed', FROZEN, async (fixture) => {
  const page = await visit(fixture, 'Turns');
  await page.locator('.exercise .choice').evaluateAll(([cut, wait, heal]) => {
    for (const next of [cut, wait, heal, wait]) next.click();
  });
  await setFrameMs(page, 100);
  await result(page, 'Done.');
  await eventually(async () => assert.ok(Number(await page.locator('#app').getAttribute('data-time')) < 2e6));
});

for (const [title, hints, moves] of [['Turns', 2, ['Cut', 'Wait']], ['Without turns', 1, ['Cut']]]) {
  test(`${title}: after the solution was shown, only another visit solves it`, FAST, async (fixture) => {
    const page = await visit(fixture, title);
    await press(page, ...Array(hints).fill('Give me a hint'), 'Show me how');
    await result(page, 'It does not count');
    await press(page, 'Start again', ...moves);
    await result(page, 'It does not count');
    assert.deepEqual(await lastProgress(page), { answered: 1, tasks: 4, score: 0, finished: false });
    await reload(page);
    await result(page, 'It does not count');
    assert.equal((await lastProgress(page)).score, 0);

    await page.goto('about:blank');
    await visit(fixture, title);
    await press(page, ...moves);
    await result(page, 'Done.');
    assert.equal((await lastProgress(page)).score, 1);
  });
}

test('free play takes several actions, plays on, and can start again', FAST, async (fixture) => {
  const page = await visit(fixture, 'Free play');
  await press(page, 'Blink');
  await page.locator('#app[data-status=playing] #node-n2[data-up=false]').waitFor();
  assert.match(await page.evaluate(() => globalThis.interleave.text()), /at 1.05s\S* restart n1/);
  await press(page, 'Start again');
  await page.locator('#node-n2[data-up=true]').waitFor();
});

test('results outlast a reload, and their link shows them', FAST, async (fixture) => {
  const page = await visit(fixture, 'Choices');
  await press(page, 'Two');
  await reload(page);
  await go(page, 'Turns');
  await go(page, 'Choices');
  await press(page, 'One');
  await result(page, 'Correct.');
  await go(page, 'Turns');
  await press(page, 'Cut', 'Wait');
  await result(page, 'Done.');
  await go(page, 'Recap');
  assert.deepEqual(await lastProgress(page), { answered: 2, tasks: 4, score: 1, finished: true });

  await page.getByText('Your result: 1 of 4').click();
  await page.getByLabel('Your name').fill('<b>Zoë</b>');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download it')]);
  const link = readFileSync(await download.path(), 'utf8').trim();
  assert.equal(link, await page.getByLabel('Result link').inputValue());

  const lecturer = await fixture.fresh();
  await lecturer.page.goto(link);
  const summary = lecturer.page.getByRole('dialog', { name: 'Result of a lesson' });
  assert.match(await summary.innerText(), /<b>Zoë<\/b>: 1 of 4[^]*Wrong: Two[^]*No answer[^]*Solved: Cut → Wait/);
  assert.deepEqual(await lecturer.axe(), []);
  await lecturer.open({ hash: new URL(link).hash.slice(0, -20) });
  await summary.getByText('the link is cut off').waitFor();

  await press(page, 'Delete my results');
  await page.getByRole('dialog').getByText('Delete my results').click();
  await reload(page);
  assert.equal((await lastProgress(page)).answered, 0);
});

for (const colorScheme of ['light', 'dark']) {
  test(`axe finds nothing in a lesson, ${colorScheme}`, { colorScheme, ...FROZEN }, async (fixture) => {
    const page = await visit(fixture, 'Choices');
    assert.deepEqual(await fixture.axe(), []);
    await press(page, 'Two', 'Show the result now');
    await result(page, 'Not quite.');
    assert.deepEqual(await fixture.axe(), []);
    await go(page, 'Turns');
    await press(page, 'Give me a hint', 'Crash');
    await result(page, 'does not allow');
    assert.deepEqual(await fixture.axe(), []);
    await go(page, 'Recap');
    await page.locator('.hand-in summary').click();
    assert.deepEqual(await fixture.axe(), []);
  });
}
