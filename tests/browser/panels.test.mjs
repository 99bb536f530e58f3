// Panels: the logs, tables, rings and graphs of protocols, of one node and of the whole cluster.

import { assert, inspect, journey, more, test } from './support.mjs';

const WRITING = '#/g/raft-minority-leader&t=515ms';
const panel = (app, title) => app().locator(`[data-panel="${title}"]`);
const words = (app, title) => panel(app, title).locator('li').allTextContents();
const select = (app, name) => app().locator(`#focus-${name}`).click({ force: true });
const clear = (app) => app().getByRole('button', { name: 'Clear selection' }).click();

journey('the logs are aligned and show terms, commands and the commit index',
  async ({ open, app }) => {
    await open({ hash: WRITING });
    await inspect(app);
    const lines = await words(app, 'all logs');
    assert.equal(lines.length, 5);
    assert.match(lines[0], /^n1: 1 no-op, term 1, settled, committed; 2 put x old .*term 1$/);
    assert.equal(lines[1], 'n2: 1 no-op, term 1, settled, committed');
    const drawing = app().getByRole('group', { name: 'all logs' });
    await drawing.getByText('committed', { exact: true }).last().waitFor();
    assert.equal(await drawing.locator('text', { hasText: 'x=old' }).count(), 1);
  });

test('an entry stays committed when the leader crashes', async ({ open, app }) => {
  await open({ hash: WRITING });
  await inspect(app);
  await more(app);
  await app().getByRole('button', { name: 'Crash the leader' }).click();
  const crashed = (await words(app, 'all logs'))[0];
  assert.match(crashed, /^n1 crashed: 1 no-op, term 1, settled, committed; 2 put x old/);
  await app().getByRole('button', { name: 'Previous event' }).click();
  assert.match((await words(app, 'all logs'))[0], /^n1: 1 no-op/);
});

test('the name of a node in a panel selects it, by click and by key', async ({ open, app, page }) => {
  await open({ hash: WRITING });
  await inspect(app);
  const logs = panel(app, 'all logs');
  await logs.getByRole('button', { name: 'n3', exact: true }).click();
  await app().locator('[data-inspect=n3]').waitFor();
  await clear(app);
  await logs.getByRole('button', { name: 'n2', exact: true }).focus();
  await page.keyboard.press('Enter');
  await app().locator('[data-inspect=n2]').waitFor();
});

test('a leader shows what it knows of the others', async ({ open, app }) => {
  await open({ hash: WRITING });
  await inspect(app);
  await select(app, 'n1');
  await panel(app, 'what it knows of the others').waitFor();
  const known = await words(app, 'what it knows of the others');
  assert.match(known[0], /^n2: nextIndex \d+; matchIndex 1/);
  await select(app, 'n2');
  await app().locator('[data-inspect=n2]').waitFor();
  assert.equal(await panel(app, 'what it knows of the others').count(), 0);
});

test('ping draws its questions as a chain and its round trips as a plot', async ({ open, app }) => {
  await open({ hash: '#/g/ping-first&t=0.9s' });
  await inspect(app);
  assert.match((await words(app, 'questions'))[0], /then question 9 to n4, no answer yet/);
  await select(app, 'n1');
  const plot = panel(app, 'round trips');
  await plot.getByText('In words').click();
  await plot.getByText('n2: question 1: 40ms; question 4: 40ms; question 7: 40ms').waitFor();
});

test('panels keep up while the run plays', async ({ open, app }) => {
  await open({ query: 'speed=2' });
  await inspect(app);
  await panel(app, 'all logs').getByText('settled').first().waitFor({ state: 'attached' });
  assert.equal((await words(app, 'all logs')).length, 5);
});

const SHOWN = [
  ['raft-minority-leader&t=515ms', 'all logs'],
  ['mvcc-write-skew&t=600ms', 'dependencies'],
  ['consistent-hashing-join&t=2s', 'ring'],
  ['ping-first&t=0.9s', 'questions'],
  ['paxos-duel&t=1s', 'ballots'],
];

for (const options of [{ colorScheme: 'light' }, { colorScheme: 'dark' }, { forcedColors: 'active' }]) {
  test(`axe finds nothing in panels, ${Object.values(options)}`, options, async ({ open, app, axe }) => {
    for (const [scenario, title] of SHOWN) {
      await open({ hash: `#/g/${scenario}` });
      await inspect(app);
      await panel(app, title).locator('svg[role=group]').waitFor();
      assert.deepEqual(await axe(), [], title);
    }
  });
}

for (const width of [320, 375]) {
  test(`panels fit ${width} px`, { viewport: { width, height: 720 }, hasTouch: true },
    async ({ open, app, page }) => {
      for (const [scenario, title] of SHOWN) {
        await open({ hash: `#/g/${scenario}` });
        await inspect(app);
        await panel(app, title).locator('svg[role=group]').waitFor();
        const wide = await page.evaluate(() => document.documentElement.scrollWidth);
        assert.ok(wide <= width, `${title}: ${wide} px wide`);
        // The text is not scaled down: the drawing was made for this width.
        const scale = await panel(app, title).locator('svg[role=group]').evaluate((drawing) =>
          drawing.getBoundingClientRect().width / drawing.viewBox.baseVal.width);
        assert.ok(scale > 0.99, `${title}: ${scale}`);
      }
    });
}
