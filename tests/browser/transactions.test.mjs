// Transactions: the transcript of the sessions, versions and snapshots, locks, and the graphs.

import { assert, inspect, journey, more, test } from './support.mjs';

/** A panel by its title. */
const panel = (app, title) => app().locator(`.whole [data-panel="${title}"]`);
const words = (app, title) => panel(app, title).locator('li').allTextContents();
/** Waits until a text appears in the drawing of a panel. */
const reads = (app, title, text) => panel(app, title).locator('svg text', { hasText: text }).first().waitFor();

journey('the transcript has a column for each session and a line for each statement',
  async ({ open, app }) => {
    await open({ hash: '#/g/mvcc-lost-update-stopped&t=700ms' });
    await inspect(app);
    const lines = await words(app, 'transcript');
    assert.match(lines[0], /: Shop A: T1 read stock → 10$/);
    assert.match(lines[3], /: Shop B: T2 write stock 9: waits, trying$/);
    assert.match(lines[4], /: Shop A: T1 commit ✓, settled$/);
    assert.match(lines[5], /: Shop B: T2 → failed: concurrent update, violated$/);
  });

test('a snapshot is a line across the versions', async ({ open, app }) => {
  await open({ hash: '#/g/mvcc-long-reader&t=600ms' });
  await inspect(app);
  const lines = await words(app, 'versions');
  assert.match(lines[0], /^x: start x = 0, there before, settled, a snapshot sees up to here; commit 1 /);
  assert.match(lines[2], /^snapshot of: start c1/);
  await reads(app, 'versions', 'a snapshot sees up to here');
});

test('a deadlock is a cycle, and is gone when one of its transactions has given way',
  async ({ open, app }) => {
    await open({ hash: '#/g/mvcc-deadlock&t=600ms' });
    await inspect(app);
    assert.match((await words(app, 'locks'))[0], /c1 exclusive lock, leading; c2 waits for an exclusive lock/);
    const waits = panel(app, 'who waits for whom');
    await reads(app, 'who waits for whom', 'deadlock: each waits for the next');
    await waits.getByRole('button', { name: 'T2 of c2, violated' }).click();
    await app().locator('[data-inspect=c2]').waitFor();
    await app().getByRole('button', { name: 'Clear selection' }).click();
    await more(app);
    await app().getByRole('button', { name: 'Next event' }).click();
    assert.equal(await waits.count(), 0);
  });

test('write skew is a cycle in the graph of dependencies', async ({ open, app }) => {
  await open({ hash: '#/g/mvcc-write-skew&t=340ms' });
  await inspect(app);
  const edges = async () => (await words(app, 'dependencies')).filter((line) => line.includes('→'));
  assert.equal((await edges()).length, 1);
  // Both transactions have written, and neither has committed: a cycle is still possible.
  await open({ hash: '#/g/mvcc-write-skew&t=400ms' });
  await inspect(app);
  assert.ok((await edges()).every((line) => line.endsWith(', suspect')));
  await open({ hash: '#/g/mvcc-write-skew&t=600ms' });
  await inspect(app);
  assert.deepEqual(await edges(), [
    'T1 → T2, T1 read bob before T2 wrote it, violated',
    'T2 → T1, T2 read alice before T1 wrote it, violated',
  ]);
  await reads(app, 'dependencies', 'no order of the two explains this');
});
