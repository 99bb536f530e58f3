// In a sandbox, no button silently does nothing.

import { hearOut } from './beats.mjs';
import { assert, more, test } from './support.mjs';

const SANDBOX = { sandbox: 'allow-scripts', viewport: { width: 1100, height: 720 } };
/** A wiki's frame, in which the page keeps its origin. */
const WITH_ORIGIN = { ...SANDBOX, sandbox: 'allow-scripts allow-same-origin' };
const RUN = '#/g/raft-first-election&t=0.5s';
const button = (app, name) => app().getByRole('button', { name, exact: true });

/** Returns the text that the frame offers to copy, and closes its dialog. */
async function offered({ app, page }) {
  const dialog = app().getByRole('dialog', { name: /^This page/ });
  const text = await dialog.getByRole('textbox').inputValue();
  await page.keyboard.press('Escape');
  await dialog.waitFor({ state: 'detached' });
  return text;
}

function testInBoth(name, body) {
  test(name, SANDBOX, body);
  test(`${name}, also with an origin`, WITH_ORIGIN, body);
}

testInBoth('a link to a new tab offers its address', async (fixture) => {
  const { open, app, axe, server, expectProblem } = fixture;
  expectProblem(/allow-popups/);
  await open({ query: 'embed=1', hash: RUN });
  await app().getByRole('link', { name: 'Open in full' }).click();
  assert.deepEqual(await axe({}, 'dialog'), []);
  assert.ok((await offered(fixture)).startsWith(`${server.root}#/g/raft-first-election&t=500ms`));

  await button(app, 'Help').click();
  await app().getByRole('link', { name: 'For lecturers' }).click();
  assert.equal(await offered(fixture), `${server.root}docs/lecturers/`);
  assert.ok(await app().getByRole('dialog', { name: 'Help' }).isVisible());
});

testInBoth('every file of Share offers its text or an address', async (fixture) => {
  const { open, app } = fixture;
  await open({ hash: RUN });
  await button(app, 'Share').click();
  for (const [name, text] of Object.entries({
    'Save as SVG': /<svg/,
    'Save as PNG': /^http.*raft-first-election/,
    'Download the scenario': /^interleave 1$/m,
    'Log for ShiViz': /"n1":/,
    'Events as JSON lines': /^\{/,
    'Download this laboratory': /^http.*\/interleave\.html$/,
  })) {
    await app().getByText(name, { exact: true }).click();
    assert.match(await offered(fixture), text, name);
  }
});

test('a form is applied by its button and by Enter', SANDBOX, async ({ open, app, page }) => {
  await open({ query: 'embed=1&controls=full', hash: RUN });
  await more(app);
  for (const [seed, apply] of [['11', () => app().locator('#form-do').click()], ['12', () => page.keyboard.press('Enter')]]) {
    const digest = await app().locator('#app').getAttribute('data-digest');
    await app().locator('#focus-n1').press('s');
    await app().getByLabel('seed', { exact: true }).fill(seed);
    await apply();
    await app().locator(`#app:not([data-digest="${digest}"])`).waitFor();
    await app().getByRole('dialog').waitFor({ state: 'detached' });
  }
});

testInBoth('a result is offered as text, and deleted after a question', async (fixture) => {
  const { open, app } = fixture;
  await open({ path: 'lessons/who-is-in-charge/', hash: '' });
  const showResult = async () => {
    await app().locator('.lesson-steps button').last().click();
    await hearOut(app());
    await app().getByText('Your result:').click();
  };
  const name = app().getByLabel('Your name');
  await showResult();
  await name.fill('Zoë');
  await button(app, 'Download it').click();
  assert.equal((await offered(fixture)).trim(), await app().locator('#hand-in-link').inputValue());

  const question = app().getByRole('dialog', { name: /^Delete your answers/ });
  await button(app, 'Delete my results').click();
  await question.getByRole('button', { name: 'Close' }).click();
  await question.waitFor({ state: 'detached' });
  assert.equal(await name.inputValue(), 'Zoë');
  await button(app, 'Delete my results').click();
  await question.getByRole('button', { name: 'Delete my results' }).click();
  await name.waitFor({ state: 'detached' });
  await showResult();
  assert.equal(await name.inputValue(), '');
});

for (const { sandbox, viewport } of [SANDBOX, WITH_ORIGIN]) {
  test(`a tab that inherits the sandbox "${sandbox}" offers its files`, { sandbox: `${sandbox} allow-popups`, viewport }, async ({ open, app, context }) => {
    await open({ query: 'embed=1', hash: RUN });
    const [page] = await Promise.all([context.waitForEvent('page'), app().getByRole('link', { name: 'Open in full' }).click()]);
    await button(() => page, 'Share').click();
    for (const name of ['Save as SVG', 'Download the scenario']) {
      await page.getByText(name, { exact: true }).click();
      assert.match(await offered({ app: () => page, page }), /Electing the first leader/);
    }
  });
}
