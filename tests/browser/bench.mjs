// Measures the build in `dist/` and its kernel, and compares the results with the budgets. A
// program, not a test.
//
//   cargo xtask bench                      builds everything, then this, and rewrites docs/reference/benchmarks.md
//   node tests/browser/bench.mjs FILE      the same without building; FILE is what
//                                          `interleave bench --json` printed
//   … --write                              rewrites the tables of docs/reference/benchmarks.md
//   … --only sizes,load,embeds,frames,gossip,diagram,idle,rates,seek,memory,search,orders,hostile,stop,hours,thousand,designs,code,maelstrom,grading

import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { gzipSync } from 'node:zlib';
import { isLater } from '../../xtask/later.mjs';
import { callRates, HOSTILE, lastRaftTask, longestPause, refutation } from './bench_code.mjs';
import { FIGURES_MAX, readFigures } from './figures.mjs';
import * as go from './go_nodes.mjs';
import { classOf, LESSON } from './hand_ins.mjs';
import { dist, launch, library, project, serve } from './site.mjs';
import { bytesUntilPlaying, LINK_MAX, SUBJECT_LINKS } from './subjects.mjs';

const KB = 1_000;
const MB = 1_000_000;
/** The lowest acceptable number of frames a second. */
const FRAME_RATE_MIN = 55;

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { write: { type: 'boolean' }, only: { type: 'string' } },
});
const native = positionals.length ? JSON.parse(readFileSync(positionals[0], 'utf8')) : undefined;
const program = process.env.INTERLEAVE ?? join(project, 'target/release/interleave');
const rows = [];

/** A row of the table: what, the result, the budget, and whether it is kept. */
function row(group, what, result, budget = '', kept = undefined) {
  rows.push({ group, what, result, budget, kept });
  const verdict = kept === undefined ? '' : kept ? 'kept' : 'MISSED';
  console.log(`${what.padEnd(58)} ${result.padEnd(34)} ${budget.padEnd(16)} ${verdict}`);
}

const kb = (bytes) => `${(bytes / KB).toFixed(1)} KB`;
const mb = (bytes) => `${(bytes / MB).toFixed(1)} MB`;
const ms = (time) => `${time.toFixed(time < 10 ? 2 : 0)} ms`;
const millions = (rate) => `${(rate / 1e6).toFixed(2)} M/s`;
const times = (ratio) => `${ratio.toFixed(ratio < 10 ? 2 : 0)} ×`;
const percentile = (sorted, part) => sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * part))];
const ascending = (numbers) => [...numbers].sort((a, b) => a - b);

// --- size ---------------------------------------------------------------------------------------

async function sizes(browser) {
  for (const [subject, link] of Object.entries(SUBJECT_LINKS)) {
    const bytes = await bytesUntilPlaying(browser, link);
    row('Size', `a link to ${subject}, until it plays`, kb(bytes), `≤ ${LINK_MAX / MB} MB`, bytes <= LINK_MAX);
  }

  const files = readdirSync(dist, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath ?? entry.path, entry.name));
  const packed = (paths) => paths.reduce((total, path) => total + gzipSync(readFileSync(path)).length, 0);
  const first = packed(files.filter((path) => !isLater(path)));
  row('Size', 'first load, everything, gzip', kb(first));

  const parts = files.filter((path) => /split_\w+\.wasm$/.test(path));
  const bySize = parts.map((path) => [packed([path]), path.match(/split_(\w+)\.wasm$/)[1]]).sort(([a], [b]) => a - b);
  row('Size', 'a part on demand, gzip: median', kb(percentile(bySize, 0.5)[0]));
  row('Size', 'a part on demand, gzip: largest', `${kb(bySize.at(-1)[0])} (${bySize.at(-1)[1]})`);
  row('Size', 'all parts and their shared code, gzip', mb(packed(files.filter((path) => /(split|chunk)_\w+\.wasm$/.test(path)))));
  row('Size', 'the single file, `interleave.html`', mb(readFileSync(join(dist, 'interleave.html')).length));
}

// --- the first seconds --------------------------------------------------------------------------

/** Slow 4G as in the browser's developer tools: bytes per second, and ms per request. */
const SLOW_4G = {
  offline: false,
  latency: 562.5,
  downloadThroughput: 180_000,
  uploadThroughput: 84_375,
};

async function load(browser) {
  const server = await serve({ compress: true });
  for (const [place, address] of [['home', ''], ['laboratory', '#/'], ['first lesson', firstLesson()]]) {
    const loads = [];
    // On the first visit the server compresses the files, so it does not count.
    await slowVisit(browser, server.root + address);
    while (loads.length < 3) loads.push(await slowVisit(browser, server.root + address));
    const middle = (key) => ascending(loads.map((seen) => seen[key]))[1];
    const [paint, usable, shift] = [middle('paint'), middle('usable'), middle('shift')];
    row('First load', `${place}: text and poster`, ms(paint), '≤ 1.5 s', paint <= 1_500);
    row('First load', `${place}: usable`, ms(usable));
    row('First load', `${place}: layout shift`, shift.toFixed(3), '< 0.01', shift < 0.01);
  }
  await server.close();
}

/** The address to which *Start the course* leads. */
function firstLesson() {
  return readFileSync(join(dist, 'index.html'), 'utf8').match(/class="begin" href="([^"]+)"/)[1];
}

/** Visits an address with an empty cache, a slow network and a slow processor. */
async function slowVisit(browser, address) {
  const { page, cdp, close } = await visitor(browser, { serviceWorkers: 'block' });
  await page.addInitScript(watchForButtons);
  await page.addInitScript(sumLayoutShifts);
  await cdp.send('Network.enable');
  await cdp.send('Network.emulateNetworkConditions', SLOW_4G);
  await cdp.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  await page.goto(address, { waitUntil: 'commit' });
  await page.waitForFunction(() => globalThis.usableAt, undefined, { polling: 500, timeout: 120_000 });
  const seen = await page.evaluate(() => ({
    paint: performance.getEntriesByName('first-contentful-paint')[0]?.startTime,
    usable: globalThis.usableAt,
    shift: globalThis.layoutShift,
  }));
  await close();
  return seen;
}

/** Runs in the page: records the cumulative layout shift. */
function sumLayoutShifts() {
  globalThis.layoutShift = 0;
  const add = (list) => list.getEntries().forEach(({ value }) => (globalThis.layoutShift += value));
  new PerformanceObserver(add).observe({ type: 'layout-shift', buffered: true });
}

/** Runs in the page: records when the transport was first painted. */
function watchForButtons() {
  const watch = new MutationObserver(() => {
    if (!document.getElementById('play')) return;
    watch.disconnect();
    requestAnimationFrame(() => requestAnimationFrame((now) => (globalThis.usableAt = now)));
  });
  watch.observe(document, { childList: true, subtree: true });
}

async function visitor(browser, settings = {}) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, ...settings });
  const page = await context.newPage();
  page.on('pageerror', (error) => console.error(`the page threw: ${error}`));
  const cdp = await context.newCDPSession(page);
  return { page, cdp, close: () => context.close() };
}

// --- embeds -------------------------------------------------------------------------------------

async function embeds(browser) {
  const { page, close } = await visitor(browser);
  const bytes = await readFigures(page);
  row('Embeds', 'eight figures of six systems: downloaded', kb(bytes), `≤ ${FIGURES_MAX / MB} MB`, bytes <= FIGURES_MAX);
  const system = await browser.newBrowserCDPSession();
  const [before, seconds] = [await worked(system), 60];
  await page.waitForTimeout(seconds * 1_000);
  const percent = (((await worked(system)) - before) / seconds) * 100;
  row('Embeds', 'eight figures at rest: processor in the first minute', `${percent.toFixed(1)} %`, '≤ 1 %', percent <= 1);
  await close();
}

// --- frames -------------------------------------------------------------------------------------

/** A cluster of nine with long message delays, so that many messages are in flight. */
function crowded(heartbeat) {
  return [
    'interleave 1',
    `raft nodes=9 clients=0 election=5s..6s heartbeat=${heartbeat}ms`,
    'seed 1',
    'network delay=600ms..700ms',
    'until 120s',
    '',
  ].join('\n');
}

async function frames(browser, server) {
  for (const [wanted, heartbeat] of [[50, 200], [200, 50], [1_000, 10]]) {
    const { page, cdp, close } = await visitor(browser);
    await visit(page, server, crowded(heartbeat), 20);
    const flights = await page.evaluate(() => globalThis.interleave.flights());
    await page.locator('#play').click();
    await page.waitForTimeout(1_000);
    await cdp.send('Performance.enable');
    const gaps = await watched(page, cdp, 5_000);
    const group = 'Frames';
    const label = `${wanted.toLocaleString('en')} messages on their way`;
    const budget = wanted === 1_000;
    row(group, `${label}: script a frame`, `${ms(gaps.script)} (main thread ${ms(gaps.task)})`,
      budget ? '≤ 5 ms' : '', budget ? gaps.script <= 5 : undefined);
    row(group, `${label}: frames a second`, `${gaps.rate.toFixed(1)} (${flights} on their way)`,
      budget ? `≥ ${FRAME_RATE_MIN}` : '', budget ? gaps.rate >= FRAME_RATE_MIN : undefined);
    row(group, `${label}: between two frames`, gaps.histogram);
    await close();
  }
}

/** The largest clusters of the library, played without pauses at captions. */
async function gossip(browser, server) {
  for (const id of ['gossip-push-pull', 'swim-large']) {
    const { page, cdp, close } = await visitor(browser);
    await visit(page, server, new Map(library()).get(id).replaceAll(/^say .*\n/gm, ''), 0);
    await page.locator('#play').click();
    await page.waitForTimeout(2_000);
    await cdp.send('Performance.enable');
    const { rate, script } = await watched(page, cdp, 5_000);
    row('Frames', `64 nodes, ${id}: frames a second`, `${rate.toFixed(1)} (script ${ms(script)})`, `≥ ${FRAME_RATE_MIN}`, rate >= FRAME_RATE_MIN);
    await close();
  }
}

/** Opens a text at a virtual time, in seconds, by a link. */
async function visit(page, server, text, at) {
  const fragment = linkOf(text, at);
  await page.goto(server.root + fragment);
  await page.waitForSelector('html[data-boot=ready]', { state: 'attached' });
  await page.waitForSelector('#app[data-status]:not([data-status=seeking])', { timeout: 120_000 });
}

/** Waits until a run has at least so many events. Returns how many it has when it rests. */
async function eventsOf(page, least) {
  const rests = (wanted) => {
    const { head } = document.getElementById('app').dataset;
    const before = globalThis.headBefore;
    globalThis.headBefore = head;
    return Number(head) >= wanted && head === before && Number(head);
  };
  const head = await page.waitForFunction(rests, least, { polling: 500, timeout: 120_000 });
  return head.jsonValue();
}

/** The link from the command line, which uses the same code as the page. */
function linkOf(text, at) {
  return execFileSync(program, ['link', '-', '--at', `${at}s`], { input: text, encoding: 'utf8' }).trim();
}

/** Measures the main thread for a while, for each frame that the page drew. */
async function watched(page, cdp, time) {
  const metrics = async () => {
    const { metrics: list } = await cdp.send('Performance.getMetrics');
    return Object.fromEntries(list.map(({ name, value }) => [name, value]));
  };
  const before = await metrics();
  const counted = await page.evaluate(async (length) => {
    const first = globalThis.interleave.frames();
    const intervals = [];
    await new Promise((done) => {
      let last;
      const begin = performance.now();
      const frame = (now) => {
        if (last !== undefined) intervals.push(now - last);
        last = now;
        if (performance.now() - begin < length) requestAnimationFrame(frame);
        else done();
      };
      requestAnimationFrame(frame);
    });
    return { frames: globalThis.interleave.frames() - first, intervals };
  }, time);
  const after = await metrics();
  const each = (name) => ((after[name] - before[name]) * 1_000) / Math.max(counted.frames, 1);
  const passed = (after.Timestamp - before.Timestamp);
  const share = (low, high) => {
    const inside = counted.intervals.filter((gap) => gap >= low && gap < high).length;
    return `${((inside / counted.intervals.length) * 100).toFixed(0)} %`;
  };
  return {
    script: each('ScriptDuration'),
    task: each('TaskDuration'),
    frames: counted.frames,
    rate: counted.frames / passed,
    histogram: `< 18 ms ${share(0, 18)}, < 34 ms ${share(18, 34)}, more ${share(34, Infinity)}`,
  };
}

const WHEEL = { scrolled: { shiftKey: true, deltaY: 30 }, zoomed: { ctrlKey: true, deltaY: 12 } };

/** The processor time of the pages so far, in seconds, including rasterizing. */
async function worked(system) {
  const { processInfo } = await system.send('SystemInfo.getProcessInfo');
  const pages = processInfo.filter(({ type }) => type === 'renderer');
  return pages.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** The space-time diagram of 10,000 events, moved and zoomed in each frame. */
async function diagram(browser, server) {
  const system = await browser.newBrowserCDPSession();
  for (const [look, out] of [['some fifty in sight', 0], ['all in sight', 60]]) {
    const { page, cdp, close } = await visitor(browser);
    await visit(page, server, HASTY, 1.35);
    await eventsOf(page, 10_000);
    await page.keyboard.press('g');
    await page.waitForFunction(() => document.querySelector('.spacetime canvas')?.width > 0);
    await page.evaluate(turnWheel, { ctrlKey: true, deltaY: 100, times: out });
    await cdp.send('Performance.enable');
    for (const [what, event] of Object.entries(WHEEL)) {
      await page.evaluate(turnWheel, { ...event, times: 400, back: 20 });
      const before = await worked(system);
      const gaps = await watched(page, cdp, 3_000);
      const busy = ((await worked(system)) - before) / gaps.frames * 1_000;
      row('Diagram', `10,000 events, ${look}, ${what}: processor time a frame`,
        `${ms(busy)}, ${gaps.rate.toFixed(0)} frames/s`, '≤ 16 ms', busy <= 16);
    }
    await close();
  }
}

/** Runs in the page: turns the wheel over the diagram in each frame, optionally to and fro. */
function turnWheel({ times, back, deltaY, ...keys }) {
  const canvas = document.querySelector('.spacetime canvas');
  const { left, top, width } = canvas.getBoundingClientRect();
  const turn = (count) => {
    if (count === times) return;
    const way = back && Math.floor(count / back) % 2 ? -1 : 1;
    canvas.dispatchEvent(new WheelEvent('wheel', {
      bubbles: true, cancelable: true, clientX: left + width / 2, clientY: top + 50, deltaY: deltaY * way, ...keys,
    }));
    if (back) requestAnimationFrame(() => turn(count + 1));
    else turn(count + 1);
  };
  turn(0);
}

async function idle(browser, server) {
  const { page, close } = await visitor(browser);
  await page.addInitScript(countFrames);
  await visit(page, server, crowded(50), 20);
  await page.waitForTimeout(1_000);
  const over = async (length) => {
    const first = await page.evaluate(() => globalThis.framesAsked);
    await page.waitForTimeout(length);
    return (await page.evaluate(() => globalThis.framesAsked)) - first;
  };
  const paused = await over(3_000);
  row('Frames', 'animation frames in 3 s, paused', String(paused), '0', paused === 0);
  await page.locator('#play').click();
  await page.waitForTimeout(500);
  await page.evaluate(() => {
    Object.defineProperty(document, 'hidden', { get: () => true });
    Object.defineProperty(document, 'visibilityState', { get: () => 'hidden' });
    document.dispatchEvent(new Event('visibilitychange'));
  });
  await page.waitForTimeout(500);
  const hidden = await over(3_000);
  row('Frames', 'animation frames in 3 s, playing but hidden', String(hidden), '0', hidden === 0);
  await close();
}

/** Runs in the page: counts all requested animation frames. */
function countFrames() {
  globalThis.framesAsked = 0;
  const real = globalThis.requestAnimationFrame;
  globalThis.requestAnimationFrame = (callback) => {
    globalThis.framesAsked += 1;
    return real.call(globalThis, callback);
  };
}

// --- the kernel ---------------------------------------------------------------------------------

async function rates(browser, server) {
  const { page, close } = await visitor(browser);
  await visit(page, server, crowded(50), 0);
  const system = await browser.newBrowserCDPSession();
  /** The processor time of each of the browser's processes, in seconds. */
  const worked = async () => {
    const { processInfo } = await system.send('SystemInfo.getProcessInfo');
    return new Map(processInfo.map(({ id, cpuTime }) => [id, cpuTime]));
  };
  const inPage = async (load, mode) => {
    const best = { events: 0, messages: 0 };
    // The fastest round counts, because other programs can only slow it down.
    for (let round = 0; round < 6; round += 1) {
      const before = await worked();
      const told = await page.evaluate(
        ([of, how, length]) => globalThis.interleave.bench(of, how, length),
        [load, mode, 700],
      );
      const [events, messages, waited] = told.split(' ').map(Number);
      const after = await worked();
      const busiest = Math.max(...[...after].map(([id, time]) => time - (before.get(id) ?? time)));
      const spent = busiest > 0 ? Math.min(waited, busiest * 1_000) : waited;
      // The browser compiles the program in the first round.
      if (round === 0 || events / spent < best.events / 1_000) continue;
      Object.assign(best, { events: (events / spent) * 1_000, messages: (messages / spent) * 1_000 });
    }
    return best;
  };
  const bare = (await inPage('bare', '')).events;
  const nativeBare = native?.bare_loop_per_second;
  const find = (load, mode) =>
    native?.rates.find((rate) => rate.load === load && rate.mode === mode);
  const modes = { kernel: 'raw kernel', properties: 'every property checked', everything: 'trace as well' };
  const loads = { quiet: 'no requests', clients: '2 clients ask' };
  for (const [load, loadText] of Object.entries(loads)) {
    for (const [mode, modeText] of Object.entries(modes)) {
      const here = await inPage(load, mode);
      const there = find(load, mode);
      row('Kernel', `${modeText}, ${loadText}, browser: messages`, millions(here.messages));
      if (!there) continue;
      row('Kernel', `${modeText}, ${loadText}, native: messages`,
        `${millions(there.messages_per_second)}; browser/native ` +
          `${(here.events / there.events_per_second).toFixed(2)}`);
    }
  }
  row('Kernel', 'bare loop, browser: events', millions(bare));
  if (nativeBare) {
    const raw = find('quiet', 'kernel').events_per_second;
    row('Kernel', 'bare loop, native: events',
      `${millions(nativeBare)}; raw kernel/bare loop ${(raw / nativeBare).toFixed(2)}`);
  }
  await close();
}

/** A cluster without requests but with frequent heartbeats: nine events per millisecond. */
const HASTY = [
  'interleave 1',
  'raft nodes=5 clients=0 heartbeat=1ms',
  'seed 1',
  'network delay=0.1ms..0.4ms',
  'until 120s',
  '',
].join('\n');

async function seek(browser, server) {
  const { page, close } = await visitor(browser);
  await visit(page, server, HASTY, 11.6);
  const head = await eventsOf(page, 100_000);
  const spent = ascending(
    await page.evaluate((last) => {
      let state = 1;
      const next = () => (state = (state * 48_271) % 2_147_483_647);
      return Array.from({ length: 1_000 }, () => globalThis.interleave.seek(next() % last));
    }, head),
  );
  const [half, most] = [percentile(spent, 0.5), percentile(spent, 0.99)];
  const count = head.toLocaleString('en');
  row('Time travel', `seek in ${count} events, browser: 99th percentile`,
    `${ms(most)} (median ${ms(half)})`, '≤ 16 ms', most <= 16);
  if (native) {
    const { p50_ms: middle, p99_ms: high, events } = native.seek;
    row('Time travel', `seek in ${events.toLocaleString('en')} events, native: 99th percentile`,
      `${ms(high)} (median ${ms(middle)})`, '≤ 16 ms', high <= 16);
  }
  await close();
}

async function memory(browser, server) {
  const { page, cdp, close } = await visitor(browser);
  await page.addInitScript(keepMemory);
  await visit(page, server, HASTY, 112);
  const head = await eventsOf(page, 1_000_000);
  const wasm = await page.evaluate(() => globalThis.wasmMemory.buffer.byteLength);
  await cdp.send('Performance.enable');
  const { metrics } = await cdp.send('Performance.getMetrics');
  const heap = metrics.find(({ name }) => name === 'JSHeapUsedSize')?.value ?? 0;
  const count = head.toLocaleString('en');
  row('Memory', `after ${count} events, browser`, `${mb(wasm)} Wasm, ${mb(heap)} JavaScript`,
    '≤ 200 MB', wasm + heap <= 200 * MB);
  if (native?.memory.peak_bytes) {
    const { peak_bytes: peak, events } = native.memory;
    row('Memory', `after ${events.toLocaleString('en')} events, native: peak of the program`,
      mb(peak), '≤ 200 MB', peak <= 200 * MB);
  }
  await close();
}

/** Runs in the page: keeps a reference to the program's memory, to measure its size. */
function keepMemory() {
  for (const name of ['instantiate', 'instantiateStreaming']) {
    const real = WebAssembly[name];
    WebAssembly[name] = async (...given) => {
      const result = await real.apply(WebAssembly, given);
      // Separately loaded parts have no memory of their own.
      globalThis.wasmMemory ??= (result.instance ?? result).exports.memory;
      return result;
    };
  }
}

// --- search -------------------------------------------------------------------------------------

/** The same exhaustive search in the page's worker and on the command line. */
async function search(browser, server) {
  const text = 'interleave 1\nraft nodes=3 clients=0\n';
  const { page, close } = await visitor(browser, { serviceWorkers: 'block' });
  await visit(page, server, text, 0);
  await page.locator('#details').click();
  await page.getByRole('tab', { name: /^Properties/ }).click();
  await page.getByRole('button', { name: 'Find a counterexample…' }).first().click();
  await page.locator('#find-method').selectOption('Every order of events');
  const begin = performance.now();
  await page.locator('#find-go').click();
  // A locator would look only twice a second.
  const answered = () => document.getElementById('find-answer').textContent;
  const answer = await (await page.waitForFunction(answered, undefined, { polling: 50, timeout: 300_000 })).jsonValue();
  const states = Number(/([\d,]+) states/.exec(answer)[1].replaceAll(',', ''));
  const here = states / ((performance.now() - begin) / 1_000);
  await close();
  // The worker has one processor, so the command line gets one, too.
  const command = ['-c', '0', program, 'explore', '-', '--states', String(states), '--json'];
  const report = JSON.parse(execFileSync('taskset', command, { input: text, encoding: 'utf8' }));
  const there = (report.states_per_second * report.distinct) / report.states;
  row('Search', 'Raft, 3 servers: distinct states a second, browser/native',
    `${here.toFixed(0)}/${there.toFixed(0)} = ${(here / there).toFixed(2)}`, '≥ 0.5', here >= there / 2);
}

/** *Try every order* for two transactions of five statements that never wait, so that no order is ruled out. */
async function orders(browser, server) {
  const own = (id) => {
    const [read, write] = [`SELECT * FROM t WHERE id = ${id}`, `UPDATE t SET v = v + 1 WHERE id = ${id}`];
    return ['BEGIN', read, write, read, write, read, 'COMMIT'].map((sql) => `T${id}> ${sql};\n`).join('');
  };
  const setup = 'setup> CREATE TABLE t (id INT PRIMARY KEY, v INT);\nsetup> INSERT INTO t VALUES (1, 0), (2, 0), (3, 0);\n';
  for (const database of ['postgres', 'mysql']) {
    const { page, close } = await visitor(browser, { serviceWorkers: 'block' });
    await visit(page, server, `interleave 1\nsql database=${database} level=serializable\nclock off\n${setup}${own(1)}${own(2)}`, 0);
    await page.locator('.sql-ending').first().waitFor();
    const begin = performance.now();
    await page.locator('#every-order').click();
    await page.waitForFunction(() => document.querySelector('.sql-orders').textContent.includes('all 924 orders'));
    const time = performance.now() - begin;
    row('Search', `SQL, ${database}: all 924 orders of two transactions`, ms(time), '≤ 1 s', time <= 1_000);
    await close();
  }
}

// --- what strangers may send --------------------------------------------------------------------

/** The peak memory of a page's process, in bytes; 0 if the system does not report it. */
async function mostMemory(system) {
  const { processInfo } = await system.send('SystemInfo.getProcessInfo');
  const peaks = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => {
    const status = `/proc/${id}/status`;
    if (!existsSync(status)) return 0;
    return Number(/VmHWM:\s+(\d+)/.exec(readFileSync(status, 'utf8'))?.[1] ?? 0) * 1_024;
  });
  return Math.max(0, ...peaks);
}

/**
 * Runs in the page: opens a text, sets out for its end, and presses a tab ten times meanwhile. Answers
 * the longest time for which nothing else could run, and how long each press took to be painted.
 */
async function annoy(text) {
  const turn = (ms = 0) => new Promise((done) => setTimeout(done, ms));
  const frame = () => new Promise((done) => requestAnimationFrame(done));
  let [silence, last, over] = [0, performance.now(), false];
  const watch = (async () => {
    while (!over) {
      await turn();
      const now = performance.now();
      [silence, last] = [Math.max(silence, now - last), now];
    }
  })();
  globalThis.interleave.open(text);
  while (globalThis.interleave.text() !== text) await turn(5);
  await frame();
  globalThis.interleave.seek(1e9);
  const clicks = [];
  for (let press = 0; press < 10; press += 1) {
    await turn(20);
    const tab = document.querySelector('[role=tab][aria-selected=false]');
    const begin = performance.now();
    tab.click();
    while (tab.getAttribute('aria-selected') !== 'true') await turn();
    await frame();
    clicks.push(performance.now() - begin);
  }
  over = true;
  await watch;
  return { silence, clicks };
}

/** The cases that tests/worst_cases.rs has found by searching for slow and large ones. */
async function hostile(browser, server) {
  const system = await browser.newBrowserCDPSession();
  const cases = JSON.parse(readFileSync(join(project, 'target/worst-cases.json'), 'utf8'));
  const [silences, clicks, peaks] = [[], [], []];
  for (let first = 0; first < cases.length; first += 20) {
    const { page, close } = await visitor(browser);
    await page.goto(`${server.root}#/g/raft-first-election`);
    await page.locator('#details').click();
    await page.getByRole('tab').first().waitFor();
    for (const text of cases.slice(first, first + 20)) {
      const seen = await page.evaluate(annoy, text);
      silences.push(seen.silence);
      clicks.push(...seen.clicks);
      if (process.env.INTERLEAVE_VERBOSE && seen.silence > 150) {
        console.log(seen.silence.toFixed(0), text.split('\n').slice(1, 3).join(' | '));
      }
    }
    peaks.push(await mostMemory(system));
    if (process.env.INTERLEAVE_VERBOSE) console.log(`${mb(peaks.at(-1))} from case ${first} on`);
    await close();
  }
  const sorted = ascending(clicks);
  const [most, silence, peak] = [sorted.at(-1), Math.max(...silences), Math.max(...peaks)];
  const what = `${cases.length} hostile scenarios`;
  row('Safety', `${what}: a click is answered`, `${ms(most)} at most, median ${ms(percentile(sorted, 0.5))}`,
    '≤ 200 ms', most <= 200);
  row('Safety', `${what}: longest pause of the page`, ms(silence), '≤ 200 ms', silence <= 200);
  row('Safety', `${what}: most memory of the page's process`, mb(peak), '≤ 500 MB', peak <= 500 * MB);
}

/** A run with the largest states and the most expensive picture. */
const HEAVY = [
  'interleave 1',
  'consistent_hashing clients=8 nodes=56 keys=10000 tokens=256 copies=5 report=5ms chunk=1 missed=1',
  'network delay=1us loss=50%',
  'until 3600s',
  '',
].join('\n');

/** Runs in the page: presses Stop, then Help. Returns the time until each was painted, and the longest task. */
async function stopAndAskForHelp() {
  const turn = (ms = 0) => new Promise((done) => setTimeout(done, ms));
  let longest = 0;
  const note = (list) => list.getEntries().forEach(({ duration }) => { longest = Math.max(longest, duration); });
  new PerformanceObserver(note).observe({ type: 'longtask' });
  const press = async (name, effect) => {
    const begin = performance.now();
    const isNamed = (button) => (button.ariaLabel ?? button.textContent).startsWith(name);
    [...document.querySelectorAll('button')].find(isNamed).click();
    while (!document.querySelector(effect)) await turn();
    await new Promise(requestAnimationFrame);
    await turn();
    return performance.now() - begin;
  };
  const stopped = await press('Stop', '#app:not([data-status=seeking])');
  const helped = await press('Help', 'dialog[open]');
  await turn(3_000);
  return { stopped, helped, longest };
}

/** Stops the seek to the end of a heavy run, after different times. */
async function stop(browser, server) {
  const seen = [];
  for (const seconds of [1, 3, 10, 30]) {
    const { page, close } = await visitor(browser, { serviceWorkers: 'block' });
    await page.goto(`${server.root}#/text/${encodeURIComponent(HEAVY)}&t=3600s`);
    await page.getByRole('button', { name: 'Stop', exact: true }).waitFor({ timeout: 120_000 });
    await page.waitForTimeout(seconds * 1_000);
    seen.push(await page.evaluate(stopAndAskForHelp));
    await close();
  }
  for (const [key, what] of [['stopped', 'Stop is answered'], ['helped', 'then Help is answered'], ['longest', 'longest task']]) {
    const most = Math.max(...seen.map((times) => times[key]));
    row('Safety', `seek in 56 servers with 10,000 keys: ${what}`, `${ms(most)} at most`, '≤ 200 ms', most <= 200);
  }
}

/** The playing time of the busiest scenario of the library. */
const HOURS = 3;

/** Runs a scenario on the command line, up to a time. */
function runNatively(id, until) {
  const given = ['run', id, '--until', until, '--json'];
  try {
    return JSON.parse(execFileSync(program, given, { encoding: 'utf8', maxBuffer: 2 ** 28 }));
  } catch (error) {
    // The exit code is 1 if the run ended early; the output says so.
    return JSON.parse(error.stdout);
  }
}

/** The scenario of the library with the most events in its first minute. */
function busiest() {
  const { library } = JSON.parse(execFileSync(program, ['list', '--json'], { encoding: 'utf8' }));
  const counts = library.map(({ id }) => [id, runNatively(id, '60s')]);
  const single = counts.filter(([, end]) => !end.lanes).map(([id, end]) => [id, end.steps]);
  return single.reduce((most, next) => (next[1] > most[1] ? next : most))[0];
}

async function hours(browser, server) {
  const id = busiest();
  const system = await browser.newBrowserCDPSession();
  const { page, cdp, close } = await visitor(browser);
  await page.goto(`${server.root}?speed=100&autoplay=0#/g/${id}`);
  await page.waitForSelector('html[data-boot=ready]', { state: 'attached' });
  const state = () => page.evaluate(() => {
    const { status, step, time } = document.getElementById('app').dataset;
    return { status, step: Number(step), time: Number(time) };
  });
  const play = () => page.locator('#play').click();
  await play();
  // It stops once at its end, and then continues as long as it is played.
  while ((await state()).status === 'playing') await page.waitForTimeout(50);
  await play();
  await cdp.send('Performance.enable');
  const begin = await watched(page, cdp, 5_000);
  const started = performance.now();
  for (let seen = await state(); seen.time < HOURS * 3_600e6; seen = await state()) {
    if (seen.status !== 'playing') throw new Error(`${id} has stopped at ${seen.time} µs`);
    await page.waitForTimeout(1_000);
  }
  const reached = (HOURS * 3_600e3) / (performance.now() - started);
  const end = await watched(page, cdp, 5_000);
  await play();
  const { step, time } = await state();
  // The command line may end a long run earlier, so the page uses the time of its last event.
  const there = runNatively(id, `${time}us`);
  await page.evaluate((last) => globalThis.interleave.seek(last), there.steps);
  while ((await state()).step !== there.steps) await page.waitForTimeout(100);
  const same = (await state()).time;
  const what = `${(time / 3_600e6).toFixed(1)} hours of ${id} at 100×`;
  const group = 'Hours';
  row(group, `${what}: events`, step.toLocaleString('en'));
  row(group, `${what}: speed that the page reaches`, times(reached));
  row(group, `${what}: time of event ${there.steps.toLocaleString('en')}`, `${same} µs`, `${there.time_us} µs`,
    same === there.time_us);
  row(group, `${what}: script a frame, first`, ms(begin.script));
  row(group, `${what}: script a frame, last`, ms(end.script), `≤ ${ms(begin.script * 1.5)}`, end.script <= begin.script * 1.5);
  const peak = await mostMemory(system);
  row(group, `${what}: most memory of the page's process`, mb(peak), '≤ 500 MB', peak <= 500 * MB);
  await close();
}

// --- load ---------------------------------------------------------------------------------------

/** How long the load plays, in minutes. */
const LOAD_MINUTES = 10;

/** 1,000 requests a second on 16 servers, played in real time. */
async function thousand(browser, server) {
  const system = await browser.newBrowserCDPSession();
  const { page, cdp, close } = await visitor(browser);
  await page.addInitScript(keepMemory);
  const text = readFileSync(join(project, 'benches/thousand.scenario'), 'utf8');
  await page.goto(`${server.root}?speed=1&autoplay=0${linkOf(text, 0)}`);
  await page.waitForSelector('html[data-boot=ready]', { state: 'attached' });
  await page.locator('#play').click();
  await cdp.send('Performance.enable');
  const position = () => page.evaluate(() => {
    const { step, time } = document.getElementById('app').dataset;
    return { step: Number(step), ms: Number(time) / 1_000, at: performance.now() };
  });

  const first = await position();
  const minutes = [];
  while (minutes.length < LOAD_MINUTES) minutes.push(await watched(page, cdp, 60_000));
  const last = await position();

  const what = `1,000 requests/s on 16 servers, ${LOAD_MINUTES} minutes`;
  const speed = (last.ms - first.ms) / (last.at - first.at);
  const script = Math.max(...minutes.map((minute) => minute.script));
  const rate = Math.min(...minutes.map((minute) => minute.rate));
  const wasm = await page.evaluate(() => globalThis.wasmMemory.buffer.byteLength);
  const peak = await mostMemory(system);
  row('Load', `${what}: speed`, `${times(speed)}, ${last.step.toLocaleString('en')} events`, 'real time', speed >= 0.99);
  row('Load', `${what}: script a frame, worst minute`, ms(script), '≤ 5 ms', script <= 5);
  row('Load', `${what}: frames a second, worst minute`, rate.toFixed(1), `≥ ${FRAME_RATE_MIN}`, rate >= FRAME_RATE_MIN);
  row('Load', `${what}: Wasm memory`, mb(wasm), '≤ 200 MB for a million events', wasm <= 200 * MB * Math.max(1, last.step / 1e6));
  row('Load', `${what}: most memory of the page's process`, mb(peak), '≤ 500 MB', peak <= 500 * MB);
  await close();
}

// --- designs ------------------------------------------------------------------------------------

const DESIGN_SECONDS = 30;
const THIRTY_PARTS = readFileSync(join(project, 'benches/thirty-parts.scenario'), 'utf8');
const thirtyParts = (rate) => THIRTY_PARTS.replace('10000/s', `${rate}/s`).replace(/^until .*/m, 'until 600s');

/** Plays the design of 30 parts at a rate, and measures it after its first seconds. */
async function played(browser, server, rate) {
  const { page, cdp, close } = await visitor(browser);
  await page.addInitScript(keepMemory);
  await page.goto(`${server.root}?speed=1&autoplay=0${linkOf(thirtyParts(rate), 0)}`);
  await page.waitForSelector('html[data-boot=ready]', { state: 'attached' });
  await page.locator('#play').click();
  await cdp.send('Performance.enable');
  const position = () => page.evaluate(() => {
    const { step, time } = document.getElementById('app').dataset;
    return { step: Number(step), ms: Number(time) / 1_000, at: performance.now() };
  });

  await page.waitForTimeout(3_000);
  const first = await position();
  const frames = await watched(page, cdp, DESIGN_SECONDS * 1_000);
  const last = await position();
  const wasm = await page.evaluate(() => globalThis.wasmMemory.buffer.byteLength);
  await close();
  return { ...frames, wasm, events: last.step, speed: (last.ms - first.ms) / (last.at - first.at) };
}

/** The time that the page needs from being ready to showing that design at a virtual time. */
async function reached(browser, server, rate, seconds) {
  const { page, close } = await visitor(browser);
  await page.addInitScript(keepMemory);
  await page.goto(server.root + linkOf(thirtyParts(rate), seconds));
  await page.waitForSelector('html[data-boot=ready]', { state: 'attached' });
  const begin = performance.now();
  await page.waitForSelector(`#app[data-time="${seconds * 1e6}"]:not([data-status=seeking])`, { timeout: 600_000 });
  const time = performance.now() - begin;
  const wasm = await page.evaluate(() => globalThis.wasmMemory.buffer.byteLength);
  await close();
  return { time, wasm };
}

/** The time from the press of the button to the first estimate of the breaking point of a design of the library. */
async function broken(browser, server, id) {
  const { page, close } = await visitor(browser);
  await page.goto(`${server.root}?autoplay=0#/g/${id}`);
  await page.getByRole('button', { name: 'Find the breaking point', exact: true }).click();
  const begin = performance.now();
  await page.locator('.answer .headline').first().waitFor({ timeout: 120_000 });
  const time = performance.now() - begin;
  await close();
  return time;
}

async function designs(browser, server) {
  const starts = readdirSync(join(project, 'crates/scenario/library/services')).filter((name) => name.startsWith('design-start-'));
  for (const id of starts.map((name) => name.replace('.scenario', ''))) {
    const time = await broken(browser, server, id);
    row('Designs', `the first estimate of the breaking point of \`${id}\``, `${(time / 1_000).toFixed(1)} s`, '≤ 10 s', time <= 10_000);
  }

  const limit = await played(browser, server, 10_000);
  const what = '30 parts at 10,000 requests/s';
  row('Designs', `${what}: speed`, `${times(limit.speed)}, ${limit.events.toLocaleString('en')} events`, 'real time', limit.speed >= 0.99);
  row('Designs', `${what}: frames a second`, limit.rate.toFixed(1));
  row('Designs', `${what}: Wasm memory`, mb(limit.wasm), '≤ 200 MB', limit.wasm <= 200 * MB);

  const usual = await played(browser, server, 1_000);
  row('Designs', '30 parts at 1,000 requests/s: script a frame', ms(usual.script), '≤ 5 ms', usual.script <= 5);
  row('Designs', '30 parts at 1,000 requests/s: frames a second', usual.rate.toFixed(1), `≥ ${FRAME_RATE_MIN}`, usual.rate >= FRAME_RATE_MIN);

  const [short, long] = [await reached(browser, server, 1_000, 30), await reached(browser, server, 1_000, 300)];
  const ratio = long.time / short.time;
  row('Designs', '30 parts: time to seek 300 s, against 30 s', times(ratio), '≤ 15 ×', ratio <= 15);
  row('Designs', '30 parts: Wasm memory after a seek of 300 s', mb(long.wasm), '≤ 200 MB', long.wasm <= 200 * MB);
}

// --- grading ------------------------------------------------------------------------------------

async function grading(browser, server) {
  const medians = [];
  for (const size of [500, 5_000]) {
    const [archive, runs] = [classOf(size), []];
    while (runs.length < 3) runs.push(await graded(browser, server, archive, size));
    const [time, pause] = ['time', 'pause'].map((key) => ascending(runs.map((run) => run[key]))[1]);
    const what = `${size.toLocaleString('en')} hand-ins`;
    row('Grading', `${what}: from the zip file to the table`, ms(time));
    row('Grading', `${what}: longest pause of the page`, ms(pause), '≤ 200 ms', pause <= 200);
    medians.push(time);
  }
  const ratio = medians[1] / medians[0];
  row('Grading', 'time for 5,000 hand-ins, against 500', times(ratio), '≤ 15 ×', ratio <= 15);
}

/** Grades an archive in a new page. Returns the time, and the longest gap between two ticks of a timer. */
async function graded(browser, server, archive, size) {
  const { page, close } = await visitor(browser, { serviceWorkers: 'block' });
  await page.goto(`${server.root}#/grade`);
  await page.setInputFiles('#assignment-files', { name: 'lesson.md', mimeType: 'text/plain', buffer: Buffer.from(LESSON) });
  await page.locator('#assignment [role=status]').waitFor();
  await page.evaluate(() => {
    globalThis.measured = new Promise((done) => addEventListener('change', () => {
      const begin = performance.now();
      let [last, pause] = [begin, 0];
      setInterval(() => {
        const now = performance.now();
        [last, pause] = [now, Math.max(pause, now - last)];
        if (document.querySelector('.grades')) done({ time: now - begin, pause });
      });
    }, { capture: true, once: true }));
  });
  await page.setInputFiles('#hand-ins-files', archive);
  const measured = await page.evaluate(() => globalThis.measured);
  await page.getByText(`${size} hand-ins: ${size} graded`).waitFor();
  await close();
  return measured;
}

// --- the user's code ----------------------------------------------------------------------------

async function code(browser, server) {
  const visiting = async (measure) => {
    const { page, close } = await visitor(browser, { serviceWorkers: 'block' });
    return measure(page).finally(close);
  };
  const [inPage, natively] = await visiting(async (page) => {
    await visit(page, server, 'interleave 1\nping', 0);
    return callRates(page, program);
  });
  const hundreds = (rate) => (Math.round(rate / 100) * 100).toLocaleString('en');
  row('Code', 'handler calls a second, in the page', hundreds(inPage), '≥ 15,000', inPage >= 15_000);
  row('Code', 'handler calls a second, on the command line', `${hundreds(natively)}, ${times(natively / inPage)} the page`);
  const time = await visiting((page) => refutation(page, server.root));
  row('Code', 'a naive broadcast on 5 nodes: refuted and shrunk', `${time.toFixed(1)} s`, '≤ 5 s', time <= 5);
  const raft = await visiting((page) => lastRaftTask(page, server.root));
  row('Code', 'the last task on Raft, with the solution of the course', `${raft.toFixed(0)} s`, '≤ 60 s', raft <= 60);
  for (const [name, text] of Object.entries(HOSTILE)) {
    const pause = await visiting((page) => longestPause(page, server.root, text));
    row('Code', `longest pause of the page: ${name}`, ms(pause), '≤ 200 ms', pause <= 200);
  }
}

function maelstrom() {
  if (go.missing) return row('Maelstrom', '25 nodes in Go', `skipped: ${go.missing}`);
  const [processes, modules] = ['go', 'go.wasm'].map(go.build).map((bin) => {
    const begin = performance.now();
    const result = go.tested(program, bin, '-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 broadcast');
    if (result.verdict !== 'passed') throw new Error(JSON.stringify(result));
    return { ...result, ratio: ((performance.now() - begin) * 1_000) / result.length_us };
  });
  const [share, lag] = [processes.answered / modules.answered, processes.lag_us / 1_000];
  row('Maelstrom', 'processes: time against real time', times(processes.ratio));
  row('Maelstrom', 'processes: answers against those on the virtual clock', times(share), '≥ 0.95 ×', share >= 0.95);
  row('Maelstrom', 'processes: longest lag of a message or request', ms(lag), '< 100 ms', lag < 100);
  row('Maelstrom', 'WASI modules: time against real time', times(modules.ratio), '< 1 ×', modules.ratio < 1);
}

// --- the page of documentation ------------------------------------------------------------------

function table(group) {
  const lines = rows
    .filter((each) => each.group === group)
    .map(({ what, result, budget, kept }) => {
      const verdict = kept === undefined ? '' : kept ? 'kept' : '**missed**';
      return `| ${what} | ${result} | ${budget} | ${verdict} |`;
    });
  return ['| what | measured | budget | result |', '|---|---|---|---|', ...lines].join('\n');
}

/** Writes the tables of the groups that were measured into the manual. */
function writeTables(version) {
  const path = join(project, 'docs/reference/benchmarks.md');
  const regions = Object.fromEntries(rows.map(({ group }) => [group, table(group)]));
  regions.Machine = `Machine: ${availableParallelism()} cores shared with other work, no GPU; ` +
    `Chromium ${version}, headless; Node.js ${process.versions.node}.`;
  let page = readFileSync(path, 'utf8');
  for (const [name, text] of Object.entries(regions)) {
    const region = new RegExp(`(?<=<!-- generated: ${name} -->\\n)[^]*?(?=<!-- /generated -->)`);
    if (!region.test(page)) throw new Error(`${path} has no region for ${name}`);
    page = page.replace(region, () => `${text}\n`);
  }
  writeFileSync(path, page);
}

const parts = { sizes, load, embeds, frames, gossip, diagram, idle, rates, seek, memory, search, orders, hostile, stop, hours, thousand, designs, code, maelstrom, grading };
const chosen = options.only?.split(',') ?? Object.keys(parts);
const browser = await launch(['--enable-precise-memory-info']);
const server = await serve();
try {
  for (const name of chosen) await parts[name](browser, server);
  if (options.write) writeTables(browser.version());
  const missed = rows.filter(({ kept }) => kept === false).length;
  console.log(missed ? `${missed} budgets are missed` : 'every budget is kept');
} finally {
  await server.close();
  await browser.close();
}
