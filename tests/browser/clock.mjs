// Makes the page behave the same on fast, slow and busy machines.

import { readFileSync } from 'node:fs';

/** Reads a numeric constant from a source file of the page. */
function constant(file, name) {
  const source = readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8');
  const match = new RegExp(`const ${name}\\b[^=]*= ([\\d_.]+);`).exec(source);
  if (!match) throw new Error(`${file} has no numeric constant ${name}`);
  return Number(match[1].replaceAll('_', ''));
}

/** The delays of the page's time limits, in ms. */
export const LIMITS = {
  pattern: constant('src/ui/traces/matcher.rs', 'TIMEOUT_MS'),
  download: constant('static/boot.js', 'TIMEOUT_MS'),
  // `browser::later` adds a millisecond.
  longPress: constant('src/ui/stage/pointer.rs', 'LONG_PRESS_MS') + 1,
};

/** A slow machine would reach these limits, so only a test of a limit lets it expire. */
export const DEFAULT_CLOCK = { ignoredTimers: [LIMITS.pattern, LIMITS.download] };

/**
 * Runs in the page before its own scripts. The settings are the option `clock` of a test:
 *
 *   frameMs        how far each frame advances playback: 0 freezes it, 100 is the most that the page
 *                  accepts; real time by default
 *   holdCaptions   true: playback time stops during the countdown of a caption
 *   realSlices     true: slices of work end by real time, for tests of responsiveness
 *   ignoredTimers  timers with one of these delays never fire
 */
export function installClock(settings) {
  globalThis.testClock = settings;

  const { setTimeout } = globalThis;
  globalThis.setTimeout = (callback, delay, ...rest) =>
    setTimeout(settings.ignoredTimers.includes(delay) ? () => {} : callback, delay, ...rest);

  const requestFrame = requestAnimationFrame;
  let [lastFrame, playbackTime] = [0, 0];
  globalThis.requestAnimationFrame = (callback) => requestFrame((now) => {
    const held = settings.holdCaptions && document.querySelector('.countdown');
    if (now !== lastFrame && !held) playbackTime += settings.frameMs ?? now - lastFrame;
    lastFrame = now;
    callback(playbackTime);
  });

  if (settings.realSlices) return;
  // The page seeks and searches in slices of about 8 ms, and Yew renders in slices of 16 ms. On a
  // busy machine, the result of a key may therefore appear after the test has looked for it. These
  // clocks advance by at most 4 µs per reading until the running script returns, so a slice always
  // has room for 2,000 events, and for all rendering.
  const READING_MS = 0.004;
  const slowDown = (realNow) => {
    let limit;
    return () => {
      const now = realNow();
      if (limit === undefined) queueMicrotask(() => { limit = undefined; });
      limit = (limit ?? now) + READING_MS;
      return Math.min(now, limit);
    };
  };
  performance.now = slowDown(performance.now.bind(performance));
  const date = slowDown(Date.now);
  Date.now = () => Math.floor(date());
}

/** Changes `frameMs` until the page is loaded again. */
export const setFrameMs = (page, ms) => page.evaluate((given) => { testClock.frameMs = given; }, ms);

/** Changes `ignoredTimers`, for timers that are set from now on. */
export const ignoreTimers = (frame, delays) =>
  frame.locator('html').evaluate((_, given) => { testClock.ignoredTimers = given; }, delays);

/** Waits until the browser has shown `count` more frames. */
export const waitForFrames = (page, count) => page.evaluate(async (frames) => {
  for (let frame = 0; frame < frames; frame += 1) await new Promise(requestAnimationFrame);
}, count);

/** Lets `ms` milliseconds of playback time pass quickly, also during a caption. */
export const playFor = (page, ms) => page.evaluate(async (total) => {
  const { frameMs, holdCaptions } = testClock;
  Object.assign(testClock, { frameMs: 100, holdCaptions: false });
  for (let passed = 0; passed < total; passed += 100) await new Promise(requestAnimationFrame);
  Object.assign(testClock, { frameMs, holdCaptions });
}, ms);

/** Waits until the paused page has saved its run in the address, which it delays by up to 500 ms. */
export const waitForAddress = (page) =>
  // Timers of the page fire in order, however slow the machine is.
  page.evaluate(() => new Promise((done) => setTimeout(done, 600)));

/** Opens the page with Playwright's clock, and stops it: only `page.clock` advances timers and frames. */
export async function openWithStoppedClock({ open, page }, where) {
  await page.clock.install({ time: 0 });
  // The program checks the type of `performance`, and would ignore Playwright's replacement.
  await page.addInitScript(() => { Object.setPrototypeOf(performance, Performance.prototype); });
  await open(where);
  await page.clock.pauseAt(3_600_000);
}
