// The node's clocks and timers. Time stands still during an event.

import { misuse, stop } from './errors.js';
import { emit } from './host.js';

const TIMERS_MAX = 5000;
const DELAY_MS_MAX = 2 ** 31 - 1;

const { floor, round } = Math;

/** In microseconds. */
export const clocks = { wall: 0, monotonic: 0 };

/** @type {Map<number, {callback: Function, values: unknown[], intervalUs: number}>} */
const timers = new Map();
let lastId = 0;

/** @type {(callback: Function, ms?: number, ...values: unknown[]) => number} */
export const setTimeout = (callback, ms, ...values) => start(callback, ms, values, false);

/** @type {typeof setTimeout} */
export const setInterval = (callback, ms, ...values) => start(callback, ms, values, true);

/** @param {number} ms */
export const sleep = (ms) => new Promise((resolve) => start(resolve, ms, [], false));

/** @param {number} id */
export function clearTimer(id) {
  if (timers.delete(id)) emit('clear', id, '');
}

/** @type {(callback: Function, ms: number | undefined, values: unknown[], repeats: boolean) => number} */
function start(callback, ms, values, repeats) {
  if (typeof callback !== 'function') throw misuse('a timer needs a function to call', callback);
  if (timers.size >= TIMERS_MAX) stop(`it had more than ${TIMERS_MAX} timers and rpcs pending`);
  // Without a least delay, timers could keep time from passing.
  const wanted = +(ms ?? 0);
  const us = round(1000 * (wanted > DELAY_MS_MAX ? DELAY_MS_MAX : wanted > 1 ? wanted : 1));
  timers.set(++lastId, { callback, values, intervalUs: repeats ? us : 0 });
  emit('set', lastId, us);
  return lastId;
}

/** @param {number} id */
export function fire(id) {
  const timer = timers.get(id);
  if (!timer) return;
  const { callback, values, intervalUs } = timer;
  if (intervalUs) emit('set', id, intervalUs);
  else timers.delete(id);
  callback.apply(undefined, values);
}

export const performance = { now: () => clocks.monotonic / 1000 };

// The interpreter's own clock cannot be negative, as that of a node which is behind can.
const now = () => floor(clocks.wall / 1000);
export const NodeDate = new Proxy(Object.assign(Date, { now }), {
  apply: (Date) => String(new Date(now())),
  construct: (Date, values, target) => Reflect.construct(Date, values.length ? values : [now()], target),
});
Date.prototype.constructor = NodeDate;
