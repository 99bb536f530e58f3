// Work in the laboratory and on the home page survives a reload, Back, Escape and *Set up*.

import { assert, eventually, journey, ready, test } from './support.mjs';

const LAPTOP = { simple: true, viewport: { width: 1366, height: 768 } };
const HOME = { hash: '' };
const PING = 'interleave 1\nping nodes=3\nuntil 500ms\n';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const text = (page) => page.evaluate(() => interleave.text());
const actions = async (page) => (await text(page)).match(/^at .*/gm);
const linkTo = (scenario) => `#/text/${encodeURIComponent(scenario)}`;
const holds = (field, value) => eventually(async () => assert.equal(await field.inputValue(), value));
const isSaved = (page, words) => page.waitForFunction((part) => JSON.stringify(history.state).includes(part), words);

async function moment(page) {
  const { time, digest, branches, status } = await page.locator('#app').evaluate((app) => ({ ...app.dataset }));
  return { time, digest, branches, status, actions: await actions(page) };
}

const returnsTo = (page, wanted) => eventually(async () => assert.deepEqual(await moment(page), wanted));

async function crash(page) {
  const before = await text(page);
  await page.getByRole('button', { name: /^Crash/ }).click();
  await eventually(async () => assert.notEqual(await text(page), before));
}

/** Pauses the home page, and waits until it has saved that. */
async function pause(page) {
  await button(page, 'Pause').click();
  await page.locator('#app[data-status=paused]').waitFor();
  await page.waitForFunction(() => history.state?.at(-1)[1] === false);
  return moment(page);
}

async function reload(page) {
  await page.reload();
  await ready(page);
}

async function arrivesIn(page, place) {
  await page.locator(`html[data-place=${place}][data-boot=ready]`).waitFor();
  await ready(page);
}

journey('the home page returns to its moment after a reload, and from the laboratory', LAPTOP, async ({ open, page }) => {
  await open(HOME);
  await crash(page);
  const left = await pause(page);
  await reload(page);
  await returnsTo(page, left);
  assert.equal(new URL(page.url()).hash, '');

  await page.getByRole('link', { name: 'Laboratory', exact: true }).click();
  await arrivesIn(page, 'lab');
  await page.evaluate(() => history.back());
  await arrivesIn(page, 'home');
  await returnsTo(page, left);

  await page.getByRole('link', { name: 'Laboratory', exact: true }).click();
  await arrivesIn(page, 'lab');
  await page.locator('a.brand').click();
  await arrivesIn(page, 'home');
  await returnsTo(page, left);
});

journey('a branch of the home page is there in the laboratory', LAPTOP, async ({ open, page }) => {
  await open(HOME);
  await crash(page);
  const first = await actions(page);
  await button(page, 'Back').click();
  await button(page, 'Back').click();
  await crash(page);
  assert.doesNotMatch(await page.locator('.notice').innerText(), /Details/);

  await button(page, 'Open in the laboratory').click();
  await arrivesIn(page, 'lab');
  await page.locator('#app[data-status=playing][data-branches="2"]').waitFor();
  await button(page, 'Details').click();
  await page.getByRole('tab', { name: /^Branches/ }).click();
  await page.locator('[data-branch="0"]').click();
  await eventually(async () => assert.deepEqual(await actions(page), first));
});

test('another subject of the home page can be undone, and stays after a reload', LAPTOP, async ({ open, page }) => {
  await open(HOME);
  await crash(page);
  const left = await pause(page);
  for (const subject of ['Paxos', 'Clocks']) {
    await button(page, subject).click();
    await page.getByRole('button', { name: subject, pressed: true }).waitFor();
  }
  await button(page.locator('.notice'), 'Undo').click();
  await returnsTo(page, left);

  await button(page, 'Paxos').click();
  await page.waitForFunction(() => history.state.at(-1)[1] === true);
  await reload(page);
  assert.match(await text(page), /^paxos /m);
  await page.locator('#app[data-status=playing]').waitFor();
});

journey('Set up asks before it replaces a free play with an action', LAPTOP, async ({ open, page, axe }) => {
  await open();
  await crash(page);
  const before = await actions(page);
  await button(page, 'Set up').click();
  await page.getByRole('dialog', { name: 'Replace this run?' }).waitFor();
  assert.deepEqual(await axe(), []);
  await button(page, 'Keep the current run').click();
  assert.deepEqual(await actions(page), before);

  await button(page, 'Set up').click();
  await button(page, 'Start a new exercise').click();
  await page.getByLabel('n1: Log, as terms').waitFor();
  await page.goBack();
  await eventually(async () => assert.deepEqual(await actions(page), before));
});

journey('the SQL dialog keeps its text until it runs or is discarded', LAPTOP, async ({ open, page }) => {
  const [field, script] = [page.getByLabel('SQL', { exact: true }), 'SELECT 42; -- T1'];
  await open({ hash: '#/g/sql-lost-update' });
  await button(page, 'Set up').click();
  const running = await field.inputValue();
  await field.fill(script);
  await page.keyboard.press('Escape');
  await field.waitFor({ state: 'detached' });
  await button(page, 'Set up').click();
  await holds(field, script);

  await isSaved(page, script);
  await reload(page);
  await button(page, 'Set up').click();
  await holds(field, script);
  const second = await page.context().newPage();
  await second.goto(page.url());
  await button(second, 'Set up').click();
  await holds(second.getByLabel('SQL', { exact: true }), script);
  await second.close();

  await button(page, 'Discard the changes').click();
  await button(page, 'Cancel').click();
  await holds(field, script);
  await button(page, 'Discard the changes').click();
  await button(page, 'Discard').click();
  await holds(field, running);
});

test('the correction of a broken link survives a reload and Escape', LAPTOP, async ({ open, page }) => {
  const [field, corrected] = [page.getByLabel('Scenario text'), 'interleave 1\nping nodes='];
  await open({ hash: linkTo('interleave 1\npong\n') });
  await field.fill(corrected);
  await isSaved(page, 'ping nodes=');
  await reload(page);
  await holds(field, corrected);
  await page.keyboard.press('Escape');
  await button(page, 'Show them').click();
  await holds(field, corrected);
});

test('an exercise keeps refused values, and tells of the work that an edit removes', LAPTOP, async ({ open, page }) => {
  const type = async (label, value) => {
    await page.getByLabel(label, { exact: true }).fill(value);
    await page.keyboard.press('Enter');
  };
  await open();
  await button(page, 'Set up').click();
  await type('n1: Log, as terms', '2 1');
  await page.locator('.set-up-refusal').waitFor();
  await button(page, 'Set up').click();
  await page.locator('.set-up').waitFor({ state: 'detached' });
  await button(page, 'Set up').click();
  await holds(page.getByLabel('n1: Log, as terms'), '2 1');
  await button(page, 'Discard the change').click();

  await page.getByLabel('Subject').selectOption('clocks');
  await type('P: Events', 'a b');
  await page.getByLabel('Question', { exact: true }).selectOption('lamport');
  await type('Question: event', 'b');
  await type('P: Events', 'x y');
  await page.getByText('What is the Lamport time of y?').waitFor();
  await type('P: Events', 'x');
  await page.locator('.notice').getByText('This change also removed a question.').waitFor();
  await button(page.locator('.notice'), 'Undo').click();
  await page.getByText('What is the Lamport time of y?').waitFor();
});

test('Back returns to all branches after an edit, and after another scenario', async ({ open, page }) => {
  await open({ query: 'autoplay=0', hash: '#/g/raft-first-election&t=1s' });
  await button(page, 'Back').click();
  await crash(page);
  await isSaved(page, 'original run');
  const left = await moment(page);
  assert.equal(left.branches, '2');

  await page.getByRole('tab', { name: /^Script/ }).click();
  await page.locator('#script-text').fill(PING);
  await page.locator('.notice').getByText('Undo brings back the others.').waitFor();
  await page.waitForURL((url) => url.hash.length < 120);
  await page.goBack();
  await returnsTo(page, left);

  await button(page, 'Scenarios').click();
  await page.locator('[data-scenario=ping-first]').click();
  await page.waitForURL(/ping-first/);
  await page.goBack();
  await returnsTo(page, left);
});

test('a frame offers to undo a removal', { sandbox: 'allow-scripts' }, async ({ open, app }) => {
  await open({ query: 'embed=1', hash: '#/g/sql-lost-update&t=40ms' });
  await button(app(), 'Clear').click();
  await app().locator('.sql-transcript .latest').waitFor({ state: 'detached' });
  await button(app().locator('.notice'), 'Undo').click();
  await app().locator('.sql-transcript .latest').waitFor();
});
