// The page starts at any address, and requests files only from its own host.

import { readdirSync } from 'node:fs';
import { copyOfPage, publish } from './site.mjs';
import { assert, dist, serve, test, waitUntilStored } from './support.mjs';

test('the page starts at the root of a host', async ({ open, page, server }) => {
  await open();
  assert.match(await page.title(), /Interleave/);
  assert.ok(server.requests.some((path) => path.endsWith('.wasm')), 'the program was loaded');
});

test('everything is found below a sub-path', { base: '/a/b/' }, async ({ open, server }) => {
  await open();
  const outside = server.requests.filter((path) => !path.startsWith('/a/b/'));
  assert.deepEqual(outside, []);
});

test('nothing is loaded twice', async ({ open, server }) => {
  await open();
  const twice = server.requests.filter((path, at, all) => all.indexOf(path) !== at);
  assert.deepEqual(twice, []);
});

test('it starts in a sandboxed frame', { sandbox: 'allow-scripts' }, async ({ open }) => {
  const frame = await open({ query: 'embed=1' });
  const denied = await frame.evaluate(() => {
    try {
      return localStorage.length === undefined;
    } catch (error) {
      return error.name;
    }
  });
  assert.equal(denied, 'SecurityError', 'the frame is as strict as the test says');
});

/** The possible failures at the start: how the test causes each, and the message that must appear. */
const FAILURES = {
  'the program does not load': {
    async before({ context, expectProblem }) {
      expectProblem(/\.wasm: net::ERR_FAILED/);
      await context.route('**/*.wasm', (route) => route.abort());
    },
    said: /fetch/i,
  },
  'the program is not there': {
    async before({ context, expectProblem }) {
      expectProblem(/\.wasm: 404/);
      await context.route('**/*.wasm', (route) => route.fulfill({ status: 404, body: 'nothing' }));
    },
    said: /wasm|response/i,
  },
  'the program is garbled': {
    async before({ context }) {
      const answer = { contentType: 'application/wasm', body: Buffer.from('no program at all') };
      await context.route('**/*.wasm', (route) => route.fulfill(answer));
    },
    said: /CompileError/,
  },
  'the loader is not there': {
    async before({ context, expectProblem }) {
      expectProblem(/\.js: 404/);
      await context.route(/interleave\.js$/, (route) => route.fulfill({ status: 404, body: '' }));
    },
    said: /import|module/i,
  },
  'there is no WebAssembly': {
    before: ({ page }) => page.addInitScript(() => delete globalThis.WebAssembly),
    said: /no WebAssembly, or it is switched off/,
  },
  'the program fails as it starts': {
    before: ({ page }) => page.addInitScript(() => {
      for (const name of ['instantiate', 'instantiateStreaming']) {
        const real = WebAssembly[name];
        WebAssembly[name] = async (...given) => {
          const { instance, module } = await real.apply(WebAssembly, given);
          const exports = {
            ...instance.exports,
            __wbindgen_start() { throw new WebAssembly.RuntimeError('unreachable'); },
          };
          return { module, instance: { exports } };
        };
      }
    }),
    said: /unreachable/,
  },
};
for (const [name, { before, said }] of Object.entries(FAILURES)) {
  for (const width of [1280, 320]) {
    test(`${name}: a card says so and keeps the link, ${width} px`,
      { viewport: { width, height: 480 } }, async (fixture) => {
        const { open, page, axe, expectProblem } = fixture;
        expectProblem(/console: /);
        await before(fixture);
        await open({ query: 'embed=1', hash: '#/s/1.abc&t=1s', wait: false });
        await page.waitForSelector('html[data-boot="failed"]', { state: 'attached' });
        const card = page.getByRole('alert').filter({ hasText: 'could not start' });
        await card.waitFor();
        assert.match(await card.locator('code').innerText(), said);
        assert.equal(await page.getByLabel('Your link').inputValue(), page.url());
        assert.ok(page.url().endsWith('#/s/1.abc&t=1s'));
        assert.equal(await page.locator('#root').isVisible(), false, 'no poster behind it');
        const wide = await page.evaluate(() => document.documentElement.scrollWidth);
        assert.ok(wide <= width, `${wide} px wide`);
        assert.deepEqual(await axe(), []);
        await Promise.all([
          page.waitForNavigation({ waitUntil: 'commit' }),
          page.getByRole('button', { name: 'Load the page again' }).and(page.locator('.card *')).click(),
        ]);
      });
  }
}

test('a slow start shows a note and a reload button', async ({ open, page, context }) => {
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(3_600_000);
  let go;
  const held = new Promise((done) => { go = done; });
  await context.route('**/*.wasm', async (route) => {
    await held;
    await route.continue();
  });
  await open({ wait: false });
  const note = page.getByText('This is taking longer than usual');
  assert.equal(await note.isVisible(), false);
  await page.clock.fastForward(11_000);
  await note.waitFor();
  assert.ok(await page.getByRole('button', { name: 'Load the page again' }).isVisible());
  await page.clock.resume();
  go();
  await page.waitForSelector('html[data-boot="ready"]', { state: 'attached' });
  assert.equal(await note.count(), 0);
});

test('the poster shows while the program loads, and nothing takes the focus', async ({ open, page, context }) => {
  let go;
  const held = new Promise((done) => { go = done; });
  await context.route('**/*.wasm', async (route) => {
    await held;
    await route.continue();
  });
  await open({ wait: false });
  await page.getByRole('img', { name: 'Five nodes, one of which leads' }).waitFor();
  go();
  await page.waitForSelector('html[data-boot="ready"]', { state: 'attached' });
  assert.equal(await page.evaluate(() => document.activeElement.tagName), 'BODY');
});

test('after the first visit it works without a network, below any path',
  { base: '/a/b/', serviceWorkers: 'allow' }, async ({ open, app, page, context, expectProblem }) => {
    await open({ hash: '#/g/raft-split-vote' });
    await waitUntilStored(page);
    expectProblem(/ERR_INTERNET_DISCONNECTED|Failed to load resource/);
    await context.setOffline(true);
    const offline = await page.evaluate(() => fetch('index.html?gone', { cache: 'no-store' }).catch(() => 'offline'));
    assert.equal(offline, 'offline');
    for (const query of ['', 'theme=dark', 'embed=1']) {
      await open({ query, hash: '#/g/raft-figure-8' });
      await app().locator('.stage .node').first().waitFor();
    }
  });

test('a new build replaces the cached one, and the oldest cache is deleted', { serviceWorkers: 'allow' },
  async ({ page, context, expectProblem }) => {
    const directory = copyOfPage();
    const server = await serve({ directory });
    try {
      expectProblem(/asked another origin/);
      const ready = () => page.waitForSelector('html[data-boot="ready"]', { state: 'attached' });
      await page.goto(`${server.root}?autoplay=0#/`);
      await ready();
      await waitUntilStored(page);
      const [first] = await page.evaluate(() => caches.keys());
      let program;
      // The files of three earlier builds stay, for open tabs.
      for (const count of [2, 3, 4, 4]) {
        program = publish(directory);
        await page.reload();
        await ready();
        await waitUntilStored(page, { program });
        assert.equal((await page.evaluate(() => caches.keys())).length, count);
      }
      assert.ok(!(await page.evaluate(() => caches.keys())).includes(first));
      expectProblem(/ERR_INTERNET_DISCONNECTED|Failed to load resource|ERR_FAILED/);
      await context.setOffline(true);
      await page.reload();
      await ready();
      assert.ok((await page.content()).includes(program));
      await page.evaluate(() => fetch('gone', { cache: 'no-store' }).catch(() => {}));
    } finally {
      await server.close();
    }
  });

for (const [name, options] of Object.entries({
  'where storage is blocked': { storage: 'blocked' },
  'in a sandboxed frame': { sandbox: 'allow-scripts' },
  'in any frame': { sandbox: 'allow-scripts allow-same-origin' },
})) {
  test(`${name} no service worker is registered`, { serviceWorkers: 'allow', ...options }, async ({ open, server }) => {
    const frame = await open({ query: 'embed=1' });
    await frame.evaluate(() => boot.keep().catch(() => {}));
    const workers = await frame.evaluate(async () => {
      try {
        return (await navigator.serviceWorker.getRegistrations()).length;
      } catch {
        return 0;
      }
    });
    assert.equal(workers, 0);
    assert.ok(!server.requests.some((path) => path.endsWith('sw.js')));
  });
}

test('a request to another origin fails a test', async ({ open, page, expectProblem }) => {
  expectProblem(/asked another origin: https:\/\/example\.com\//);
  expectProblem(/console: Failed to load resource/);
  await open();
  await page.evaluate(() => fetch('https://example.com/').catch(() => {}));
});

test('the names of program and style sheet change with their contents', () => {
  const files = readdirSync(dist);
  // Trunk omits the leading zeros of a hash.
  assert.equal(files.filter((name) => /^interleave-[0-9a-f]{8,16}$/.test(name)).length, 1);
  assert.equal(files.filter((name) => /^style-[0-9a-f]{8,16}\.css$/.test(name)).length, 1);
});

test('the page comes with the licences of what it contains', async ({ open, page, server }) => {
  await open();
  const text = await page.evaluate(async () => (await fetch('licences.txt')).text());
  for (const part of ['yew ', 'wasm-bindgen ', 'Apache License', 'SIL OPEN FONT LICENSE']) {
    assert.ok(text.includes(part), part);
  }
  assert.ok(server.requests.some((path) => path.endsWith('inter-400.woff2')), 'the typeface was loaded');
});
