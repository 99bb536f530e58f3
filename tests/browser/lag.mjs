// Finds tests that depend on the speed of the machine, by making one side of every race lose.
//
//   INTERLEAVE_LAG=page   the page's timers, frames and downloads are late
//   INTERLEAVE_LAG=test   the test hesitates after each action, for longer than a pause in typing

const LAGS = {
  none: { timerMs: 0, downloadMs: 0, actionMs: 0 },
  page: { timerMs: 80, downloadMs: 150, actionMs: 0 },
  test: { timerMs: 0, downloadMs: 0, actionMs: 350 },
};

export const lag = LAGS[process.env.INTERLEAVE_LAG || 'none'];
if (!lag) throw new Error('INTERLEAVE_LAG must be `page` or `test`');

/** Runs in the page before its own scripts. Timers and frames keep their order. */
export function delayTimersAndFrames(ms) {
  const { setTimeout, requestAnimationFrame } = globalThis;
  globalThis.setTimeout = (callback, delay = 0, ...rest) => setTimeout(callback, delay + ms, ...rest);

  const waiting = new Map();
  let [lastId, scheduled] = [0, false];
  const runFrame = () => {
    scheduled = false;
    for (const [id, callback] of waiting) requestAnimationFrame((now) => waiting.delete(id) && callback(now));
  };
  globalThis.cancelAnimationFrame = (id) => waiting.delete(id);
  globalThis.requestAnimationFrame = (callback) => {
    if (!scheduled) setTimeout(runFrame, ms);
    scheduled = true;
    lastId += 1;
    waiting.set(lastId, callback);
    return lastId;
  };
}
