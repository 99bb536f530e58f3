// The page finds a counterexample: a run in which the protocol violates a property.

import { waitForFrames } from './clock.mjs';
import { assert, eventually, test } from './support.mjs';

const CORRECT = `interleave 1
raft nodes=3 clients=0
`;
const button = (app, name) => app().getByRole('button', { name, exact: true });
const answer = (app) => app().locator('#find-answer');

/** Opens the dialog for a run of this text. */
async function openSearch({ open, app, page }, text) {
  await open({ query: 'motion=reduce' });
  await page.evaluate((scenario) => globalThis.interleave.open(scenario), text);
  await app().getByRole('tab', { name: /^Properties/ }).click();
  await button(app, 'Find a counterexample…').click();
}

test('the search finds the violation of a flaw, and Back leaves its run', async (fixture) => {
  const { app, page, axe } = fixture;
  await openSearch(fixture, CORRECT);
  await app().getByLabel('Vote not persisted').check();
  assert.deepEqual(await axe(), []);
  await button(app, 'Find a counterexample').click();
  await answer(app).getByText(/both lead term \d/).waitFor();
  assert.deepEqual(await axe(), []);
  await button(app, 'Watch this run').click();
  await app().getByRole('dialog').waitFor({ state: 'detached' });
  const text = await page.evaluate(() => globalThis.interleave.text());
  assert.match(text, /^flaw vote_not_persisted$/m);
  assert.match(text, /^expect violated election_safety$/m);
  // Twice ten events.
  await page.keyboard.press('Shift+ArrowRight');
  await page.keyboard.press('Shift+ArrowRight');
  await app().locator('[data-property=election_safety][data-state=violated]').waitFor();
  await page.goBack();
  await app().locator('[data-property=election_safety][data-state=holds]').waitFor();
  assert.doesNotMatch(await page.evaluate(() => globalThis.interleave.text()), /^flaw /m);
});

test('a rule that is off is named on the stage, and its switch leads to a counterexample', async ({ open, app, page }) => {
  for (const protocol of ['clocks\nflaw clock_forgotten', 'raft nodes=3 clients=0\nflaw quorum_too_small']) {
    await open({ query: 'motion=reduce' });
    await page.evaluate((scenario) => globalThis.interleave.open(scenario), `interleave 1\n${protocol}\n`);
    await app().locator('#stage').getByText(/^A rule is off/).waitFor();
  }
  await app().getByRole('tab', { name: 'Rules' }).click();
  await app().locator('.rules .off').getByRole('button', { name: 'Find a counterexample…' }).click();
  await button(app, 'Find a counterexample').click();
  await answer(app).getByText(/both lead term \d/).waitFor();
  // The answer was about the old choices.
  await app().getByLabel('Quorum too small').uncheck();
  await answer(app).getByText(/both lead/).waitFor({ state: 'detached' });
});

test('a search without a result reports its bounds', async (fixture) => {
  const { app } = fixture;
  await openSearch(fixture, CORRECT);
  await app().locator('#find-method').selectOption('Every order of events');
  await app().locator('#find-timeouts').selectOption('1');
  await app().locator('#find-crashes').selectOption('0');
  await button(app, 'Find a counterexample').click();
  await answer(app).getByText('Found no counterexample.').waitFor();
  await answer(app).getByText(/^The search reached all \d+ states within these bounds/).waitFor();
});

test('the page stays responsive meanwhile, and the search can be stopped', { clock: { realSlices: true } }, async (fixture) => {
  const { app, page } = fixture;
  await openSearch(fixture, CORRECT);
  await app().locator('#find-method').selectOption('Every order of events');
  await button(app, 'Find a counterexample').click();
  await app().getByText(/^[\d,]+ states, up to \d+ steps from the start$/).waitFor();
  // A worker searches. The page shows frames and handles a click before the search is finished.
  await eventually(() => assert.ok(page.workers().length > 0));
  await waitForFrames(page, 10);
  await button(app, 'Stop').click();
  await answer(app).getByText(/^Stopped\. No run of up to \d+ steps/).waitFor();
});

test('without workers, the page searches by itself', { clock: { realSlices: true } }, async (fixture) => {
  const { app, page } = fixture;
  await page.addInitScript(() => delete globalThis.Worker);
  await openSearch(fixture, CORRECT);
  await app().getByLabel('Quorum too small').check();
  await button(app, 'Find a counterexample').click();
  await answer(app).getByText(/It takes 2 steps/).waitFor();
  assert.deepEqual(page.workers(), []);
});
