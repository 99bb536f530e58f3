// The node's clocks and timers. Time stands still during an event.

import { misuse, stop } from './errors.js';
import { emit, settings } from './host.js';
import { inspect } from './inspect.js';

const TIMERS_MAX = 5000;
const DELAY_MS_MAX = 2 ** 31 - 1;
/** If an event reads the clocks so often and then runs out of fuel, it has probably waited for them. */
const READS_OF_A_WAIT = 200;

const { floor, round } = Math;

/** In microseconds, and how often this event has read them. */
export const clocks = { wall: 0, monotonic: 0, reads: 0 };

/** @type {Map<number, {callback: Function, values: unknown[], intervalUs: number}>} */
const timers = new Map();
let lastId = 0;

/** @type {(callback: Function, ...delayAndValues: any[]) => number} */
export function setTimeout(callback, ...values) {
  if (values.length > 0 && typeof callback === 'function') checkDelay('setTimeout', values[0]);
  return start(callback, values.shift(), values, false);
}

/** @type {(callback: Function, ms: number, ...values: unknown[]) => number} */
export function setInterval(callback, ms, ...values) {
  if (typeof callback === 'function') checkDelay('setInterval', ms);
  return start(callback, ms, values, true);
}

/** @param {[ms?: number]} delay */
export function sleep(...delay) {
  if (delay.length > 0) checkDelay('node.sleep', delay[0]);
  return new Promise((resolve) => start(resolve, delay[0], [], false));
}

/**
 * Stops a strict node at a delay that JavaScript would silently take for none. A deadline may be past.
 * @type {(caller: string, ms: unknown) => void}
 */
export function checkDelay(caller, ms) {
  if (typeof ms === 'number' && ms > -Infinity) return;
  if (!settings.isStrict || (typeof ms === 'string' && ms !== '' && +ms > -Infinity)) return;
  const hint = ms !== ms ? '; a value may be undefined, or a call such as Math.random() may lack its brackets' : '';
  stop(`${caller} needs a number of milliseconds, but got ${inspect(ms, 80, 1)}${hint}`);
}

/** @param {number} id */
export function clearTimer(id) {
  if (timers.delete(id)) emit('clear', id, '');
}

/** @type {(callback: Function, ms: number | undefined, values: unknown[], repeats: boolean) => number} */
export function start(callback, ms, values, repeats) {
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

/** @param {number} us */
function read(us) {
  if (++clocks.reads === READS_OF_A_WAIT) emit('clock', '', '');
  return us / 1000;
}

export const performance = { now: () => read(clocks.monotonic) };

// The interpreter's own clock cannot be negative, as that of a node which is behind can.
const now = () => floor(read(clocks.wall));
export const NodeDate = new Proxy(Object.assign(Date, { now }), {
  apply: (Date) => String(new Date(now())),
  construct: (Date, values, target) => Reflect.construct(Date, values.length ? values : [now()], target),
});
Date.prototype.constructor = NodeDate;
