// `console`. All its members that print add a line to the event.

import { emit, settings } from './host.js';
import { log, words } from './inspect.js';
import { checkCondition } from './slips.js';
import { performance } from './time.js';

/** @type {Map<string, number>} */
const counts = new Map();
/** @type {Map<string, number>} */
const starts = new Map();

/** @type {(label?: string, ...values: unknown[]) => void} */
function timeLog(label = 'default', ...values) {
  const start = starts.get(label);
  if (start === undefined) log(`there is no console.time('${label}')`);
  else log(`${label}: ${performance.now() - start} ms`, ...values);
}

export const console = {
  log,
  info: log,
  debug: log,
  warn: log,
  error: log,
  trace: log,
  dirxml: log,
  group: log,
  groupCollapsed: log,
  groupEnd() {},
  clear() {},
  dir: (/** @type {unknown} */ value) => log(value),
  table: (/** @type {unknown} */ rows) => log(rows),

  /** @type {(holds: unknown, ...values: unknown[]) => void} */
  assert(holds, ...values) {
    if (!settings.isStrict) return;
    checkCondition(holds);
    if (!holds) emit('assert', '', words(values));
  },

  count(label = 'default') {
    counts.set(label, (counts.get(label) ?? 0) + 1);
    log(`${label}: ${counts.get(label)}`);
  },
  countReset: (label = 'default') => void counts.delete(label),

  time: (label = 'default') => void starts.set(label, performance.now()),
  timeLog,
  timeEnd(label = 'default') {
    timeLog(label);
    starts.delete(label);
  },
};
