// Drives Firefox and WebKit as Debian ships them. Playwright needs builds of its own for both.
//
// Each entry of BROWSERS has `missing`, the reason to skip its tests, and `start`, which returns a driver:
//   visit(url)           loads a document
//   run(fn, ...args)     runs a function in the current document and returns its result
//   enterFrame()         makes the first frame the current document, until the next visit
//   click(selector)      clicks an element with the mouse
//   drag(from, to)       drags the mouse between two points
//   close()

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onPath } from './site.mjs';
import { eventually } from './support.mjs';

const WINDOW = { width: 1366, height: 768 };
const TIMEOUT_MS = 120_000;

const firefox = onPath(['firefox-esr', 'firefox']);
const lackingForWebKit = ['WebKitWebDriver', 'xvfb-run', 'dbus-run-session'].filter((name) => !onPath([name]));

export const BROWSERS = {
  Firefox: { missing: !firefox && 'no Firefox is on the PATH', start: startFirefox },
  WebKit: {
    missing: lackingForWebKit.length > 0 && `not on the PATH: ${lackingForWebKit.join(', ')}`,
    start: startWebKit,
  },
};

async function startFirefox() {
  const { launch } = await import('puppeteer-core');
  const browser = await launch({
    browser: 'firefox',
    executablePath: firefox,
    defaultViewport: WINDOW,
    timeout: TIMEOUT_MS,
    // No host name resolves, so no request can reach another host.
    extraPrefsFirefox: { 'network.dns.disabled': true, 'network.proxy.type': 0, 'network.trr.mode': 5 },
  });
  const page = await browser.newPage();
  page.setDefaultTimeout(TIMEOUT_MS);
  let frame = page.mainFrame();
  return {
    async visit(url) {
      await page.goto('about:blank');
      await page.goto(url);
      frame = page.mainFrame();
    },
    run: (fn, ...args) => frame.evaluate(fn, ...args),
    async enterFrame() {
      frame = await (await page.$('iframe')).contentFrame();
    },
    click: (selector) => frame.click(selector),
    async drag(from, to) {
      await page.mouse.move(from.x, from.y);
      await page.mouse.down();
      await page.mouse.move(to.x, to.y, { steps: 5 });
      await page.mouse.up();
    },
    close: () => browser.close(),
  };
}

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await new Promise((done) => server.close(done));
  return port;
}

/** Starts WebKit's WebDriver server on a display of its own. Returns its address, and a function that ends it. */
async function startWebDriver() {
  const port = await freePort();
  const home = mkdtempSync(join(tmpdir(), 'interleave-webkit-'));
  const command = ['-a', '-s', '-screen 0 1600x1000x24', 'dbus-run-session', 'WebKitWebDriver', '--host=127.0.0.1', `--port=${port}`];
  const env = { ...process.env, WEBKIT_DISABLE_COMPOSITING_MODE: '1', no_proxy: '127.0.0.1', XDG_CACHE_HOME: home, XDG_DATA_HOME: home };
  // A process group, so that the display and the browser end with it.
  const child = spawn('xvfb-run', command, { env, detached: true, stdio: 'ignore' });
  const stop = () => {
    process.off('exit', stop);
    if (child.exitCode === null) process.kill(-child.pid);
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  };
  process.on('exit', stop);
  return { origin: `http://127.0.0.1:${port}`, stop };
}

async function startWebKit() {
  const { origin, stop } = await startWebDriver();
  const request = async (method, path, body) => {
    const { value } = await (await fetch(origin + path, { method, body: JSON.stringify(body) })).json();
    if (value?.error) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  };
  await eventually(() => request('GET', '/status'));
  const alwaysMatch = { timeouts: { script: TIMEOUT_MS, pageLoad: TIMEOUT_MS } };
  const { sessionId } = await request('POST', '/session', { capabilities: { alwaysMatch } });
  const send = (path, body = {}) => request('POST', `/session/${sessionId}${path}`, body);
  await send('/window/rect', WINDOW);

  const find = (selector) => send('/element', { using: 'css selector', value: selector });
  const moveTo = ({ x, y }) => ({ type: 'pointerMove', x: Math.round(x), y: Math.round(y), duration: 50 });
  return {
    async visit(url) {
      await send('/url', { url: 'about:blank' });
      await send('/url', { url });
    },
    run: (fn, ...args) => send('/execute/sync', { script: `return (${fn})(...arguments)`, args }),
    enterFrame: async () => send('/frame', { id: await find('iframe') }),
    click: async (selector) => send(`/element/${Object.values(await find(selector))[0]}/click`),
    async drag(from, to) {
      const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
      const [down, up] = [{ type: 'pointerDown', button: 0 }, { type: 'pointerUp', button: 0 }];
      const actions = [moveTo(from), down, moveTo(middle), moveTo(to), up];
      await send('/actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
    },
    close: () => request('DELETE', `/session/${sessionId}`).finally(stop),
  };
}
