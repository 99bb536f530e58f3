// The page loads the engine of a protocol when a text names the protocol, and not before.

import { readdirSync } from 'node:fs';
import { waitForAddress } from './clock.mjs';
import { FIGURES_MAX, readFigures } from './figures.mjs';
import { library } from './site.mjs';
import { bytesUntilPlaying, LINK_MAX, SUBJECT_LINKS } from './subjects.mjs';
import { assert, dist, test } from './support.mjs';

/** The engines that the page has requested, in order. */
const engines = (server) =>
  server.requests.map((path) => path.match(/split_(?!controls|laboratory|library|panels|diagram|lesson|pictures|glossary|host|files)(\w+)\.wasm$/)?.[1]).filter(Boolean);

const PING = 'interleave 1\nping nodes=3\nseed 1\nuntil 2s\n';

test('every engine except the one of Raft is a file', () => {
  const files = readdirSync(dist, { recursive: true }).join(' ');
  assert.match(files, /split_ping\.wasm/);
  assert.doesNotMatch(files, /split_raft|split_site/);
});

test('the home page starts without any part', async ({ open, page, server }) => {
  await open({ hash: '' });
  await page.locator('.stage .node').first().waitFor();
  assert.deepEqual(server.requests.filter((path) => /(split|chunk)_\w+\.wasm$/.test(path)), []);
});

for (const [subject, link] of Object.entries(SUBJECT_LINKS)) {
  test(`a link to ${subject} plays within its budget`, async ({ context, t }) => {
    const bytes = await bytesUntilPlaying(context.browser(), link);
    t.diagnostic(`${bytes} bytes`);
    assert.ok(bytes <= LINK_MAX, `${bytes} bytes with gzip`);
  });
}

test('an engine takes only a few requests', async ({ open, server }) => {
  await open({ query: 'embed=1', hash: '#/g/paxos-duel' });
  const files = server.requests.filter((path) => path.endsWith('.wasm'));
  assert.ok(files.length <= 16, files.join(' '));
});

test('a first visit loads no further engine', async ({ open, page, server }) => {
  await open();
  await page.locator('.stage .node').first().waitFor();
  assert.deepEqual(engines(server), []);
});

test('a scenario of the library brings its engine, once', async ({ open, page, server }) => {
  await open({ query: 'autoplay=0' });
  for (const _ of [1, 2]) {
    await page.getByRole('button', { name: 'Scenarios' }).click();
    await page.getByRole('dialog').getByRole('button', { name: /Which servers are running/ }).first().click();
    await page.getByRole('heading', { level: 1, name: 'Which servers are running?' }).waitFor();
    assert.deepEqual(engines(server), ['ping']);
  }
  assert.equal(await page.locator('.notice').count(), 0);
});

test('a link to another protocol opens it', async ({ open, page, server }) => {
  await open({ hash: '#/g/paxos-duel' });
  await page.locator('.stage .node').first().waitFor();
  assert.deepEqual(engines(server), ['paxos']);
  assert.notEqual(await page.getByRole('heading', { level: 1 }).textContent(), '');
});

test('a typed text may name another protocol', async ({ open, page, server }) => {
  await open({ query: 'autoplay=0' });
  await page.getByRole('tab', { name: 'Script' }).click();
  await page.locator('#script-text').fill(PING);
  await page.getByRole('heading', { level: 1, name: 'Ping' }).waitFor();
  assert.deepEqual(engines(server), ['ping']);
});

test('an engine loads from a host that serves Wasm with a wrong type',
  { types: { '.wasm': 'application/octet-stream' } }, async ({ open, page }) => {
    await open({ hash: '#/g/ping-first' });
    await page.getByRole('heading', { level: 1, name: 'Which servers are running?' }).waitFor();
    await page.locator('.stage .node').first().waitFor();
  });

/** Makes loading the engine of Ping fail. Returns a function that ends this. */
async function breakPing({ context, expectProblem }) {
  await context.route('**/split_ping.wasm', (route) => route.abort());
  expectProblem(/split_ping\.wasm: net::ERR_FAILED/);
  expectProblem(/console: /);
  return () => context.unroute('**/split_ping.wasm');
}

test('an engine that cannot be loaded can be tried again', async (fixture) => {
  const { open, page } = fixture;
  await open({ query: 'autoplay=0' });
  const before = await page.getByRole('heading', { level: 1 }).textContent();
  const restore = await breakPing(fixture);
  await page.evaluate((text) => globalThis.interleave.open(text), PING);
  const notice = page.getByRole('region', { name: 'Notice' });
  await notice.getByText('Could not load the engine of Ping.').waitFor();
  assert.equal(await page.getByRole('heading', { level: 1 }).textContent(), before);
  await restore();
  await notice.getByRole('button', { name: 'Try again' }).click();
  await page.getByRole('heading', { level: 1, name: 'Ping' }).waitFor();
  assert.equal(await notice.count(), 0);
});

test('a link opens the page even if its engine cannot be loaded', async (fixture) => {
  const { open, page } = fixture;
  const restore = await breakPing(fixture);
  await open({ hash: '#/g/ping-first' });
  await page.locator('.stage .node').first().waitFor();
  await restore();
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.getByRole('heading', { level: 1, name: 'Which servers are running?' }).waitFor();
});

test('the old run does not overwrite the address of one that is still loading', async (fixture) => {
  const { open, page, context } = fixture;
  await open({ hash: '#/g/raft-first-election' });
  let hold;
  const request = new Promise((resolve) => { hold = resolve; });
  await context.route('**/split_ping.wasm', hold);
  await page.evaluate(() => { location.hash = '#/g/ping-first'; });
  const route = await request;
  await page.keyboard.press('ArrowRight');
  await waitForAddress(page);
  assert.equal(await page.evaluate(() => location.hash), '#/g/ping-first');
  await route.continue();
  await page.getByRole('heading', { level: 1, name: 'Which servers are running?' }).waitFor();
});

test('the library lists every protocol without loading it', async ({ open, page, server }) => {
  await open({ hash: '#/g/raft-first-election' });
  await page.getByRole('button', { name: 'Scenarios' }).click();
  await page.locator('[data-protocol=ping] [data-scenario=ping-first]').waitFor();
  assert.equal(await page.locator('[data-scenario]').count(), library().length);
  assert.deepEqual(engines(server), []);
});

test('a draft of another protocol shows its errors, also after a reload', async ({ open, page }) => {
  const error = page.locator('#panel').getByText(/did you mean .?interval/).first();
  await open({ hash: '#/g/raft-first-election' });
  await page.getByRole('tab', { name: 'Script' }).click();
  await page.locator('#script-text').fill('interleave 1\nping intervall=1s\n');
  await error.waitFor();
  await page.waitForFunction(() => history.state?.[1]?.includes('intervall'));
  await page.reload();
  await page.getByRole('tab', { name: 'Script' }).click();
  await error.waitFor();
});

test('a link survives a failed download and a reload', async (fixture) => {
  const { open, page } = fixture;
  const repair = await breakPing(fixture);
  await open({ hash: '#/g/ping-first' });
  const notice = page.getByRole('region', { name: 'Notice' });
  await notice.getByText('Could not load the engine of Ping.').waitFor();
  await repair();
  await notice.getByRole('button', { name: 'Load the page again' }).click();
  await page.getByRole('heading', { level: 1, name: 'Which servers are running?' }).waitFor();
});

test('a draft is saved beside a link that failed to load', async (fixture) => {
  const { open, page } = fixture;
  const repair = await breakPing(fixture);
  await open({ hash: '#/g/ping-first' });
  await page.getByRole('button', { name: 'Try again' }).waitFor();
  await page.getByRole('tab', { name: 'Script' }).click();
  await page.locator('#script-text').fill(PING);
  await page.waitForFunction((text) => history.state?.[1] === text, PING);
  await page.getByRole('button', { name: 'Try again' }).waitFor();
  await repair();
  await page.goBack();
  await page.getByRole('heading', { level: 1, name: 'Which servers are running?' }).waitFor();
});

test('the repair dialog shows the errors of a text of another protocol', async ({ open, page }) => {
  await open({ hash: '#/g/raft-first-election' });
  await page.evaluate(() => globalThis.interleave.open('junk'));
  await page.getByRole('dialog').getByRole('textbox').fill('interleave 1\nping intervall=1s\n');
  await page.getByRole('dialog').getByText(/did you mean .?interval/).waitFor();
});

test('an undone action is saved beside a link that failed to load', async (fixture) => {
  const { open, page } = fixture;
  await open({ hash: '#/g/raft-first-election&t=1s' });
  await page.locator('#focus-n1').press('c');
  await page.locator('#node-n1[data-up=false]').waitFor();
  const repair = await breakPing(fixture);
  await page.evaluate(() => { location.hash = '#/g/ping-first'; });
  await page.getByRole('button', { name: 'Try again' }).waitFor();
  await page.keyboard.press('Control+z');
  await page.waitForURL(/raft-first-election/);
  await repair();
  await page.goBack();
  await page.getByRole('heading', { level: 1, name: 'Which servers are running?' }).waitFor();
});

test('trying a link again keeps the work since its failure in the history', async (fixture) => {
  const { open, page } = fixture;
  await open({ hash: '#/g/raft-first-election&t=1s' });
  const repair = await breakPing(fixture);
  await page.evaluate(() => { location.hash = '#/g/ping-first'; });
  const again = page.getByRole('button', { name: 'Try again' });
  await again.waitFor();
  await page.getByRole('tab', { name: 'Script' }).click();
  const draft = 'interleave 1\nraft nodez=3\n';
  await page.locator('#script-text').fill(draft);
  await page.waitForFunction((text) => history.state?.[1] === text, draft);
  await repair();
  await again.click();
  await page.waitForURL(/ping-first/);
  await page.goBack();
  await page.getByRole('heading', { level: 1, name: 'Electing the first leader' }).waitFor();
  assert.equal(await page.locator('#script-text').inputValue(), draft);
});

test('the dialogs arrive later, and the page keeps its elements and the focus', async ({ page, server }) => {
  let release;
  const held = new Promise((done) => { release = done; });
  await page.route('**/split_panels.wasm', async (route) => {
    await held;
    await route.continue();
  });
  await page.goto(`${server.root}#/g/raft-first-election&t=0s`);
  await page.locator('#app[data-loading] #play').focus();
  release();
  await page.locator('#app:not([data-loading])').waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.id), 'play');
});

test('dialogs that could not be loaded can be tried again', async ({ page, server, expectProblem }) => {
  expectProblem(/split_panels\.wasm: net::ERR_FAILED/);
  expectProblem(/console: /);
  await page.route('**/split_panels.wasm', (route) => route.abort());
  await page.goto(`${server.root}#/g/raft-first-election&t=0s`);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.locator('.notice').getByText('Could not load this part of the page.').waitFor();
  await page.unroute('**/split_panels.wasm');
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.getByRole('dialog', { name: 'Share' }).waitFor();
});

test('a diagram that cannot be loaded can be tried again', async ({ open, page, expectProblem }) => {
  expectProblem(/split_diagram\.wasm: net::ERR_FAILED/);
  expectProblem(/console: /);
  await page.route('**/split_diagram.wasm', (route) => route.abort());
  await open({ hash: `#/text/${encodeURIComponent(`${PING}stage spacetime\n`)}` });
  await page.getByRole('region', { name: 'Notice' }).getByText('Could not load this part of the page.').waitFor();
  await page.waitForLoadState('networkidle');
  await page.unroute('**/split_diagram.wasm');
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.locator('.spacetime canvas').waitFor();
});

test('pictures that cannot be loaded are offered again', async ({ open, page, expectProblem }) => {
  expectProblem(/split_pictures\.wasm: net::ERR_FAILED/);
  expectProblem(/console: /);
  await page.route('**/split_pictures.wasm', (route) => route.abort());
  await open({ query: 'autoplay=0', hash: '#/g/consistent-hashing-mod-n' });
  await page.locator('.notice').waitFor();
  assert.equal(await page.locator('.stage .picture').count(), 0);
  await page.unroute('**/split_pictures.wasm');
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.locator('.stage .picture').first().waitFor();
});

test('a caption can be read without the glossary', async ({ open, page, expectProblem }) => {
  expectProblem(/split_glossary\.wasm: net::ERR_FAILED/);
  expectProblem(/console: /);
  await page.route('**/split_glossary.wasm', (route) => route.abort());
  await open({ query: 'autoplay=0', hash: '#/g/raft-first-election' });
  assert.match(await page.locator('#narration p').textContent(), /\w+ \w+/);
  assert.equal(await page.locator('#narration dfn').count(), 0);
  await page.unroute('**/split_glossary.wasm');
  await page.locator('#play').click();
  await page.locator('#narration dfn').first().waitFor();
});

test('the notice about missing pictures can be closed', async ({ open, page, expectProblem }) => {
  expectProblem(/split_pictures\.wasm: net::ERR_FAILED/);
  expectProblem(/console: /);
  await page.route('**/split_pictures.wasm', (route) => route.abort());
  await open({ query: 'autoplay=0', hash: '#/g/consistent-hashing-mod-n' });
  await page.getByRole('button', { name: 'Dismiss' }).click();
  await waitForAddress(page);
  assert.equal(await page.locator('.notice').count(), 0);
});

test('a figure runs without the interface to its page', { sandbox: 'allow-scripts' },
  async ({ open, app, context, expectProblem }) => {
    expectProblem(/split_host\.wasm: net::ERR_FAILED/);
    expectProblem(/console: /);
    await context.route('**/split_host.wasm', (route) => route.abort());
    await open({ query: 'embed=1&api=1', hash: '#/g/raft-first-election&t=1s' });
    await app().locator('.stage .node').first().waitFor();
    await app().getByRole('region', { name: 'Notice' }).getByText('could not connect to the page around it').waitFor();
  });

test('eight figures in an article keep their budget', async ({ context, t }) => {
  // A context of its own, because a route would switch off the browser's cache.
  const page = await context.browser().newPage();
  const bytes = await readFigures(page).finally(() => page.close());
  t.diagnostic(`${bytes} bytes`);
  assert.ok(bytes <= FIGURES_MAX, `${bytes} bytes`);
});

test('a figure loads the slider that its scenario names', { sandbox: 'allow-scripts' }, async ({ open, app, page }) => {
  await open({ query: 'embed=1&api=1', hash: '#/g/raft-first-election' });
  const scenario = 'interleave 1\nbalancing\nshow slider.load\n';
  await page.evaluate((text) => globalThis.send({ ns: 'interleave', v: 1, type: 'load', scenario: text }), scenario);
  await app().locator('.knobs').getByRole('slider').waitFor();
});

test('a node can be picked for a command without the forms', async ({ open, page, expectProblem }) => {
  expectProblem(/split_panels\.wasm: net::ERR_FAILED/);
  expectProblem(/console: /);
  await page.route('**/split_panels.wasm', (route) => route.abort());
  await open({ hash: '#/g/raft-first-election&t=1s' });
  await page.locator('#focus-n1').press('Enter');
  await page.keyboard.press('o');
  await page.locator('.in-hand').getByText('click on another node').waitFor();
});

test('a file can be dropped again if its reader did not arrive', async ({ open, page, expectProblem }) => {
  expectProblem(/split_files\.wasm: net::ERR_FAILED/);
  expectProblem(/console: /);
  const drop = () => page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'ping.scenario'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, PING);
  await page.route('**/split_files.wasm', (route) => route.abort());
  await open({ hash: '#/g/raft-first-election&t=0s' });
  await drop();
  await page.locator('.notice').getByText('Drop the file again.').waitFor();
  await page.unroute('**/split_files.wasm');
  await drop();
  await page.waitForFunction((text) => interleave.text() === text, PING);
});
