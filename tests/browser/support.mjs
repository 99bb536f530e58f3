// The harness of the browser tests: a static server, a browser, and a fixture that watches the
// page. It does not build anything, but tests `dist/` (or the directory INTERLEAVE_DIST).
//
//   cargo xtask test --browser             build, then every tests/browser/*.test.mjs
//   cargo xtask test --browser page share  build, then the files with `page` or `share` in the name
//   cargo xtask test --browser --no-build page     the same on the `dist/` of the last build
//   node --test tests/browser/page.test.mjs        one file, without any set-up
//
// A test:
//
//   import { test, assert } from './support.mjs';
//
//   test('the transport plays', async ({ open, app }) => {
//     await open({ query: 'embed=1', hash: '#/g/raft-first-election' });
//     await app().getByRole('button', { name: 'Play' }).click();
//   });
//
//   test('it fits a phone', { viewport: { width: 320, height: 640 } }, async ({ open }) => {…});
//
// `journey` in place of `test` makes it one of the quick tests. Assertions that need no browser belong
// into `crates/player`.
//
// Tests run concurrently, also those of one file, so they must not share anything that changes.
// Every test gets its own server and a fresh browser context. It FAILS automatically if the page
// logs an error, throws, crashes, gets a response of 400 or more, fails to load a file, or sends a
// request to ANY other origin. A test must announce problems that it causes on purpose:
// `expectProblem(/could not start/)`. If an announced problem does not occur, the test fails, too.
//
// Options of a test (besides those of `newContext` of Playwright, such as `viewport`,
// `colorScheme`, `reducedMotion`, `forcedColors`, `hasTouch`, `permissions`, `offline`):
//   base      the path that the page is served below, '/' by default: '/a/b/'
//   sandbox   puts the page into <iframe sandbox="…"> with this value; 'allow-scripts' gives it
//             an opaque origin, where storage and workers are blocked
//   storage   'blocked': localStorage, sessionStorage and indexedDB throw at the top level as well
//   headers   further headers of every answer, such as a Content-Security-Policy
//   types     other content types by extension, such as `{ '.wasm': 'text/plain' }`
//   directory   what is served instead of `dist/`: a copy that a test may change (`copyOfPage`)
//   serviceWorkers   'allow': the page may cache itself for offline use; 'block' by default
//   clock     how time passes in the page, such as `{ frameMs: 0 }`: see clock.mjs
//   simple    true: the user is new, and has not left *Details* open in an earlier visit
//   ownBrowser   true: the test does not share its browser with other tests
//   timeout   in ms, 300000 by default
//   skip      why the test does not run; it counts as skipped
//
// No test may depend on the speed of the machine. Wait for a condition (`waitFor`, `eventually`), not
// for a time. Open a paused run (`&t=…`) unless the test is about playback. Try a new test with both
// kinds of lag: see lag.mjs.
//
// The fixture:
//   open({ query, hash, wait })   visits the page and waits until the program has started and the run
//             stands at the moment that the address names (`wait: false`: until the document is
//             there); returns the Frame that holds it
//   app()     what to look for things in: the page, or the frame when there is a sandbox
//   page, context    Playwright's; `page` is the outermost one
//   fresh(options)   a further context, as a second person has: the same fixture over the same server
//   url({ query, hash })   the address of the page
//   server    { origin, root, requests }: every path asked for so far, in order
//   received()       messages that the page posted to its parent (only with `sandbox`)
//   post(message)    sends a message to the page, as its parent (only with `sandbox`)
//   axe(options, within)   the violations that axe-core finds in the page, or within a selector; []
//             if none. With dark, high-contrast or forced colours it checks only the rules about
//             colours, so run the same test with the default colours, too.
//   expectProblem(pattern)   see above
//   t         the context of node:test
//
// When a test fails, a picture of each of its pages is left in target/browser/.

import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { after, test as nodeTest } from 'node:test';
import { DEFAULT_CLOCK, installClock } from './clock.mjs';
import { delayTimersAndFrames, lag } from './lag.mjs';
import { dist, FRAME_PATH, launch, project, rememberDetails, serve } from './site.mjs';

export { assert, dist, project, serve };

const TIMEOUT_MS = 300_000;
/** The limit of a single wait. Only a failing test should reach it. */
const WAIT_MS = 60_000;

let define = nodeTest;

/** Returns a list that receives all later tests instead of running them, as arguments for node:test. */
export function collectTests() {
  const tests = [];
  define = (...definition) => tests.push(definition);
  return tests;
}

/** Defines a test of the page. See the head of this file. */
export function test(...definition) {
  if (!process.env.INTERLEAVE_ONLY_JOURNEYS) journey(...definition);
}

/** Defines a test that the quick tests run too. They use a development build, which has no parts. */
export function journey(name, ...rest) {
  const body = rest.pop();
  const { timeout = TIMEOUT_MS, skip, ...options } = rest.pop() ?? {};
  define(name, { timeout, skip }, async (t) => {
    const cleanups = [];
    try {
      const server = await serve(options);
      cleanups.push(() => server.close());
      await fixtureFor(t, server, options, cleanups, body);
    } finally {
      for (const cleanup of cleanups.reverse()) await cleanup();
    }
  });
}

/** Repeats `check` until it does not throw, and returns its result. Fails with its last error. */
export async function eventually(check) {
  const deadline = Date.now() + WAIT_MS;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await new Promise((done) => setTimeout(done, 50));
    }
  }
}

/** Opens *Details*, unless they are open. The focus stays where it is. */
export async function more(app) {
  const opener = app().locator('#details');
  if ((await opener.getAttribute('aria-expanded')) === 'false') await opener.dispatchEvent('click');
  await app().locator('#transport').waitFor();
}

/** Opens the inspector instead of the rules. The focus stays where it is. */
export async function inspect(app) {
  await app().locator('#tab-inspect').dispatchEvent('click');
  await app().locator('#tab-inspect[aria-selected=true]').waitFor();
}

let launched;

/** A page lives for seconds, so optimizing its program pays only for the hottest functions. */
const LATE_OPTIMIZATION = '--js-flags=--wasm-tiering-budget=400000000';

/** Ends the process if the browser crashes or a signal closes it. */
function abort() {
  console.error('The browser closed before the tests were finished.');
  process.exit(1);
}

/** Returns the shared browser. The first call starts it. */
export function browser() {
  launched ??= launch([LATE_OPTIMIZATION]).then((started) => started.on('disconnected', abort));
  return launched;
}

after(async () => (await launched)?.off('disconnected', abort).close());

async function fixtureFor(t, server, options, cleanups, body) {
  const watch = new Watch(server.origin);
  const fixture = await newUser(t, server, options, watch, cleanups);
  try {
    await body(fixture);
    watch.judge();
  } catch (error) {
    const others = watch.contexts.flatMap((context) => context.pages()).filter((page) => page !== fixture.page);
    await picture(t.name, fixture.page);
    for (const [index, page] of others.entries()) await picture(`${t.name} ${index + 2}`, page);
    // The page's error message usually shows why the test did not find an element.
    if (watch.problems.length) t.diagnostic(`The page:\n  ${watch.problems.join('\n  ')}`);
    throw error;
  }
}

/** A context with one page, as one user has. */
async function newUser(t, server, options, watch, cleanups) {
  const { base, headers, types, directory, sandbox, storage, clock, ownBrowser, simple, ...contextOptions } = options;
  const instance = await (ownBrowser ? launch() : browser());
  if (ownBrowser) cleanups.push(() => instance.close());
  const context = await instance.newContext({ serviceWorkers: 'block', ...contextOptions });
  cleanups.push(() => context.close());
  context.setDefaultTimeout(WAIT_MS);
  watch.over(context);
  if (lag.timerMs) await context.addInitScript(delayTimersAndFrames, lag.timerMs);
  await context.addInitScript(installClock, { ...DEFAULT_CLOCK, ...clock });
  if (!simple) await context.addInitScript(rememberDetails);
  if (storage === 'blocked') await context.addInitScript(blockStorage);
  const page = await context.newPage();
  await avoidSystemPointer(page);
  const app = () => (sandbox === undefined ? page : page.frameLocator('iframe'));
  const url = (where) => addressOf(server, where);
  return {
    t,
    server,
    page,
    context,
    app,
    url,
    expectProblem: (pattern) => watch.expected.push(pattern),
    received: () => page.evaluate(() => globalThis.received),
    post: (message) => page.evaluate((sent) => globalThis.send(sent), message),
    fresh: (others = {}) => newUser(t, server, { ...options, ...others }, watch, cleanups),
    open: (where) => open(page, sandbox, url(where), where?.wait ?? true),
    axe: (rules, within) => axe(page, sandbox, isRecoloured(options) ? COLOUR_RULES : rules, within),
  };
}

/**
 * Moves the window of a page away from the corner of the screen. The headless shell has a mouse
 * pointer there, which would hover over the page and close tooltips that a tap has opened.
 */
async function avoidSystemPointer(page) {
  const cdp = await page.context().newCDPSession(page);
  const { windowId } = await cdp.send('Browser.getWindowForTarget');
  await cdp.send('Browser.setWindowBounds', { windowId, bounds: { left: 100, top: 100 } });
}

// Without a hash, the root is the home page.
function addressOf(server, { path = '', query = '', hash = '#/' } = {}) {
  const search = query && !query.startsWith('?') ? `?${query}` : query;
  return server.root + path + search + (hash && !hash.startsWith('#') ? `#${hash}` : hash);
}

async function open(page, sandbox, url, wait) {
  let visited = url;
  if (sandbox !== undefined) {
    visited = `${new URL(url).origin}${FRAME_PATH}?${new URLSearchParams({ src: url, sandbox })}`;
  }
  // Visited twice, an address that differs in the fragment alone would not load anything.
  if (page.url() !== 'about:blank') await page.goto('about:blank');
  await page.goto(visited);
  const frame = innermost(page, sandbox);
  if (wait) await ready(frame);
  return frame;
}

/** Waits until the program has started, has reached the position in its address, and has drawn it. */
export async function ready(frame) {
  // A seek to a late position takes several frames.
  const started = 'html[data-boot=failed], html[data-boot][data-status]:not([data-status=seeking])';
  await frame.locator(started).waitFor({ state: 'attached' });
  await frame.locator('[data-loading]').first().waitFor({ state: 'detached' });
  const boot = await frame.evaluate(async () => {
    await document.fonts.ready;
    // The stage measures its size in one frame, and paints in the next.
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    return document.documentElement.dataset.boot;
  });
  assert.equal(boot, 'ready');
}

/**
 * Waits until the service worker of a build has stored a page and has taken over. Until then the worker
 * before it is still active, and a visit during the change can hang while Playwright is attached.
 */
export function waitUntilStored(page, { url = './', program = 'interleave-' } = {}) {
  return eventually(async () => {
    const found = await page.evaluate(async ([address, name]) => {
      const newest = (await caches.keys()).at(-1);
      const stored = newest && await caches.match(address, { cacheName: newest });
      const isStored = Boolean(stored) && (await stored.text()).includes(name);
      const { active, installing, waiting } = (await navigator.serviceWorker.getRegistration()) ?? {};
      return { isStored, active: active?.state, isChanging: Boolean(installing || waiting) };
    }, [url, program]);
    assert.deepEqual(found, { isStored: true, active: 'activated', isChanging: false });
  });
}

function innermost(page, sandbox) {
  return sandbox === undefined ? page.mainFrame() : page.frames().at(-1);
}

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const COLOUR_RULES = { runOnly: ['color-contrast', 'link-in-text-block'] };

const isRecoloured = ({ colorScheme, contrast, forcedColors }) =>
  colorScheme === 'dark' || contrast === 'more' || forcedColors === 'active';

async function axe(page, sandbox, options, within) {
  const frame = innermost(page, sandbox);
  if (!(await frame.evaluate(() => 'axe' in globalThis))) await frame.evaluate(AXE);
  return frame.evaluate(async ([given, selector]) => {
    const { violations } = await globalThis.axe.run(selector ?? document, given);
    return violations.map(({ id, help, nodes }) => ({
      id,
      help,
      targets: nodes.map((node) => node.target.join(' ')),
    }));
  }, [{ resultTypes: ['violations'], ...options }, within]);
}

/** Runs in the page before its own scripts. */
function blockStorage() {
  for (const name of ['localStorage', 'sessionStorage', 'indexedDB']) {
    Object.defineProperty(globalThis, name, {
      get() {
        throw new DOMException('storage is blocked', 'SecurityError');
      },
    });
  }
}

/** Records everything that must not happen on a test's pages. */
class Watch {
  constructor(origin) {
    this.origin = origin;
    this.problems = [];
    this.expected = [];
    this.contexts = [];
  }

  over(context) {
    this.contexts.push(context);
    const note = (problem) => this.problems.push(problem);
    const foreign = (url) => !/^(data|blob|about):/.test(url) && new URL(url).origin !== this.origin;
    context.on('request', (request) => {
      if (foreign(request.url())) note(`asked another origin: ${request.url()}`);
    });
    context.on('requestfailed', (request) => {
      const why = request.failure()?.errorText;
      // Leaving a page cancels its open requests.
      if (!foreign(request.url()) && why !== 'net::ERR_ABORTED') note(`${request.url()}: ${why}`);
    });
    context.on('response', (response) => {
      if (response.status() >= 400) note(`${response.url()}: ${response.status()}`);
    });
    context.on('console', (message) => {
      if (message.type() === 'error') note(`console: ${message.text()}`);
    });
    context.on('weberror', (problem) => note(`thrown: ${problem.error()}`));
    context.on('page', (page) => {
      page.on('crash', () => note('the page crashed'));
      page.on('websocket', (socket) => note(`opened a socket: ${socket.url()}`));
    });
  }

  judge() {
    const unexpected = this.problems.filter((problem) => !this.expected.some((p) => p.test(problem)));
    assert.deepEqual(unexpected, [], 'the page had problems');
    const missing = this.expected.filter((pattern) => !this.problems.some((p) => pattern.test(p)));
    assert.deepEqual(missing, [], 'a problem was expected and did not come');
  }
}

async function picture(name, page) {
  const directory = join(project, 'target/browser');
  mkdirSync(directory, { recursive: true });
  const path = join(directory, `${name.replaceAll(/[^a-z0-9]+/gi, '-')}.png`);
  await page.screenshot({ path, timeout: 5_000 }).catch(() => {});
}
