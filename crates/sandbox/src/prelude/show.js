// `node.show`. Values are read when someone looks, and the host then undoes all that this did.
// Only a run with invariants also reads them after each event.

import { misuse } from './errors.js';
import { emit, settings } from './host.js';
import { inspect } from './inspect.js';
import { openCalls } from './messages.js';
import { stringify } from './values.js';

/** @type {Map<string, () => unknown>} How to read the value of each name. */
const readers = new Map();
/** @type {Map<string, Function>} By their source, so that a call in a handler replaces its last one. */
const functions = new Map();

/** @param {any} values An object, or a function that returns one. */
export function show(values) {
  if (typeof values === 'function') functions.set(String(values), values);
  else add(values);
}

/** @param {any} values */
function add(values) {
  for (const name of Object.keys(checked(values))) readers.set(name, () => values[name]);
}

/** @param {any} values */
function checked(values) {
  if (typeof values !== 'object' || values === null || Symbol.iterator in values) {
    throw misuse('node.show needs names and values, as in {seen} or () => ({count})', values);
  }
  if (settings.isStrict && values instanceof Promise) throw misuse('node.show needs a function without `async`', values);
  return values;
}

/** Returns the whole values. */
export function readShown() {
  /** @type {Record<string, unknown>} */
  const values = {};
  if (readers.size > 0) readers.forEach((read, name) => (values[name] = read()));
  functions.forEach((read) => Object.assign(values, checked(read())));
  return values;
}

/** @param {number} most How many values the host takes, and how many items of each. */
export function look(most) {
  for (const values of functions.values()) {
    try {
      add(values());
    } catch (error) {
      readers.set('show', () => error);
    }
  }
  const calls = openCalls();
  if (calls.length) readers.set('open rpcs', () => calls.join(', '));
  for (const [name, read] of [...readers].slice(0, most)) {
    let shown;
    try {
      shown = summary(read(), most);
    } catch (error) {
      shown = text(error);
    }
    emit('show', stringify(shown), name);
  }
}

/** @type {(value: any, most: number) => unknown} */
function summary(value, most) {
  if (value instanceof Set) return summary([...value], most);
  if (Array.isArray(value)) return { len: value.length, last: Array.from(value.slice(-most), text) };
  const isMap = value instanceof Map;
  if (!isMap && Object.prototype.toString.call(value) !== '[object Object]') return text(value);
  const keys = isMap ? [...value.keys()] : Object.keys(value);
  const first = keys.slice(0, most).map((key) => [text(key), text(isMap ? value.get(key) : value[key])]);
  return { len: keys.length, first };
}

/** @type {(value: unknown) => string} A cut may have split a character, which the host would refuse. */
const text = (value) => /** @type {any} */ (inspect(value)).toWellFormed();
