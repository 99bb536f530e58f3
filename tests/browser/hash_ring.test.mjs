// The ring of a store whose servers join and leave: arcs, moving keys, and the cost of a change.

import { assert, inspect, journey, test } from './support.mjs';

const JOIN = '#/g/consistent-hashing-join';
const ring = (app) => app().locator('.whole [data-panel="ring"]').first();

journey('every owner has its arcs, and every key is a dot', async ({ open, app }) => {
  await open({ hash: `${JOIN}&t=900ms` });
  await inspect(app);
  assert.equal(await ring(app).locator('.arc').count(), 4);
  assert.equal(await ring(app).locator('.glide').count(), 42);
  assert.equal(await ring(app).getByText('on the move').count(), 0);
});

test('keys that move stand out, and have a new owner in the end', async ({ open, app }) => {
  await open({ hash: `${JOIN}&t=1.05s` });
  await inspect(app);
  const moving = await ring(app).getByText(/^\d+ keys on the move$/).textContent();
  await open({ hash: `${JOIN}&t=2s` });
  await inspect(app);
  assert.equal(await ring(app).locator('.arc').count(), 5);
  const moved = await ring(app).getByText(/^\d+ keys moved/).textContent();
  assert.equal(parseInt(moved), parseInt(moving));
  const counts = await app().locator('[data-panel="keys that moved"] li').allTextContents();
  assert.match(counts[0], new RegExp(`^${parseInt(moved)} of 42 keys moved on the ring; a fair share is 8$`));
  assert.match(counts[1], /^\d+ of 42 keys would move with hash mod N/);
});

test('a press on an arc or a key selects its owner', async ({ open, app }) => {
  await open({ hash: `${JOIN}&t=900ms` });
  await inspect(app);
  await ring(app).locator('.glide[data-select="node:n2"]').first().click();
  await app().locator('[data-inspect=n2]').waitFor();
});

test('ten thousand keys on 64 servers are drawn by owner', async ({ open, app }) => {
  await open({ hash: '#/g/consistent-hashing-large&t=3s' });
  await inspect(app);
  assert.equal(await ring(app).locator('.arc').count(), 64);
  assert.equal(await ring(app).locator('.glide').count(), 0);
  assert.equal(await ring(app).locator('li').count(), 64);
});

test('two placement methods run side by side, each with its panels', async ({ open, app }) => {
  await open({ hash: '#/g/consistent-hashing-mod-n&t=3s' });
  const [modulo, ring] = ['keys by hash mod n', 'ring'].map((title) =>
    app().locator(`.twins [data-panel="${title}"]`));
  await ring.waitFor();
  // Modulo placement has no arcs.
  assert.equal(await modulo.locator('.arc').count(), 0);
  assert.equal(await ring.locator('.arc').count(), 5);
  assert.equal(await modulo.locator('.glide').count(), 400);
});

test('the ring fits a phone', { viewport: { width: 375, height: 720 }, hasTouch: true },
  async ({ open, app, page }) => {
    await open({ hash: `${JOIN}&t=1.05s` });
    await inspect(app);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth);
    assert.ok(wide <= 375, `${wide} px wide`);
  });
