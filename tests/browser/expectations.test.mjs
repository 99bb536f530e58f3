// The `expect` lines of a scenario show their state while the run is watched.

import { assert, eventually, journey, more, test } from './support.mjs';

const tab = (app, name) => app().getByRole('tab', { name: new RegExp(`^${name}`) }).click();
const listed = (app, state) => app().locator(`[data-expectation][data-state=${state}]`);
const marked = (app, state) => app().locator(`.gutter .t-${state}`);

const SCENARIO = `interleave 1
raft nodes=3 clients=1
seed 4
expect by 1s n1 role leader
expect at 500ms n1 up
expect always n1 up
until 1s
`;

/** Opens a text as a user does. */
async function write({ open, app }, text) {
  await open({ query: 'motion=reduce' });
  await tab(app, 'Script');
  await app().locator('#script-text').fill(text);
}

journey('expectations are pending until their time, and again after a step back',
  async ({ open, app, axe }) => {
    await open({ hash: '#/g/raft-leader-crash-before-commit&t=900ms' });
    await tab(app, 'Properties');
    await listed(app, 'met').first().waitFor();
    const [met, pending] = [await listed(app, 'met').count(), await listed(app, 'pending').count()];
    assert.ok(met > 0 && pending > 0);
    assert.deepEqual(await axe(), []);
    await tab(app, 'Script');
    await marked(app, 'met').first().waitFor();
    assert.deepEqual([await marked(app, 'met').count(), await marked(app, 'pending').count()],
      [met, pending]);
    assert.deepEqual(await axe(), []);
    await more(app);
    await app().getByRole('button', { name: 'To the start' }).click();
    await marked(app, 'met').first().waitFor({ state: 'detached' });
    assert.equal(await marked(app, 'pending').count(), met + pending);
  });

test('an intervention shows at once which expectations fail, and why', async (fixture) => {
  const { app, page } = fixture;
  await write(fixture, SCENARIO);
  await marked(app, 'pending').nth(2).waitFor();
  await more(app);
  await app().locator('#speed').selectOption('10');
  await app().getByRole('button', { name: 'Play', exact: true }).click();
  await marked(app, 'met').nth(2).waitFor();
  await app().getByRole('button', { name: 'To the start' }).click();
  await app().locator('#focus-n1').focus();
  await page.keyboard.press('c');
  await marked(app, 'failed').first().waitFor();
  await app().locator('.sheet .t-failed em').filter({ hasText: 'n1 was down' }).first().waitFor();
  await tab(app, 'Properties');
  await listed(app, 'failed').getByText('n1 was down').first().waitFor();
  assert.equal(await listed(app, 'pending').count(), 2);
});

test('each of two runs has its own expectations', async ({ open, app }) => {
  await open({ hash: '#/g/raft-two-timeouts&t=2s' });
  await tab(app, 'Properties');
  await listed(app, 'met').first().waitFor();
  const texts = await app().locator('[data-expectation] summary code').allInnerTexts();
  const own = texts.filter((text) => /^(first|second) /.test(text));
  assert.ok(own.length > 1 && own.length < texts.length, texts.join('\n'));
  await eventually(async () => {
    assert.ok(await listed(app, 'met').count() >= 4);
    assert.equal(await listed(app, 'failed').count(), 0);
  });
});

test('a setting that cannot work has a warning, until it is corrected', async ({ open, page, axe }) => {
  const text = (heartbeat) => `interleave 1\nraft heartbeat=${heartbeat}\nuntil 1s\n`;
  await open({ hash: `#/text/${encodeURIComponent(text('400ms'))}` });
  const warnings = page.getByRole('note', { name: 'Warnings' });
  assert.match(await warnings.innerText(), /^Warning: election \(150ms\) should be longer than heartbeat/);
  assert.deepEqual(await axe(), []);
  await page.getByRole('tab', { name: 'Script' }).click();
  await page.locator('#script-text').fill(text('50ms'));
  await warnings.waitFor({ state: 'detached' });
});

test('a refused command and an idle setting have warnings with their lines', async ({ open, page }) => {
  const text = 'interleave 1\nraft max_drift=50\nat 1s leader compact\nuntil 2s\n';
  await open({ hash: `#/text/${encodeURIComponent(text)}` });
  const warnings = page.getByRole('note', { name: 'Warnings' });
  await warnings.getByText('line 2: max_drift has no effect').waitFor();
  await warnings.getByText('line 3 has no effect').waitFor();
});

test('a script with hundreds of faults gets a short list of warnings, and few marks', async ({ open, page }) => {
  const faults = Array.from({ length: 200 }, (_, place) => `at ${place + 1}ms drop n2 > n3\nat ${place + 1}ms heal\n`);
  await open({ hash: `#/text/${encodeURIComponent(`interleave 1\nping nodes=3\n${faults.join('')}until 1s\n`)}&t=1s` });
  const warnings = page.getByRole('note', { name: 'Warnings' });
  await warnings.getByText(/^These are the first 20 of \d{3,} warnings/).waitFor();
  assert.equal(await warnings.locator('p').count(), 21);
  const marks = await page.locator('#marks .fault').count();
  assert.ok(marks > 0 && marks <= 160, `${marks} marks`);
});

test('an embed with only the rules shows the warnings of a run', async ({ open, page }) => {
  const text = 'interleave 1\nraft\nat 1s leader compact\nuntil 2s\n';
  await open({ query: 'embed=1&panels=rules', hash: `#/text/${encodeURIComponent(text)}` });
  await page.getByRole('note', { name: 'Warnings' }).getByText('line 3 has no effect').waitFor();
});

test('a property that is not promised says why, and so does its expectation', async (fixture) => {
  const { app, axe } = fixture;
  const property = app().locator('[data-property=acknowledged_kept]');
  await write(fixture, 'interleave 1\nin_sync_replicas acks=1\nexpect always acknowledged_kept\nuntil 1s\n');
  await tab(app, 'Properties');
  await property.getByText('Because with acks=1, only the leader').waitFor();
  assert.equal(await property.getAttribute('data-state'), 'not promised');
  await more(app);
  await app().locator('#speed').selectOption('10');
  await app().getByRole('button', { name: 'Play', exact: true }).click();
  await app().locator('[data-expectation]').getByText('this run has no violation, but it is not promised').waitFor();
  assert.deepEqual(await axe(), []);

  await tab(app, 'Script');
  await app().locator('#script-text').fill('interleave 1\nin_sync_replicas\nuntil 1s\n');
  await tab(app, 'Properties');
  await app().locator('[data-property=acknowledged_kept][data-state=holds]').waitFor();
});
