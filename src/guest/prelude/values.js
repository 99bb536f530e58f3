// Copies of values: as JSON for messages and the disk, and `structuredClone`.

import { inspect } from './inspect.js';

export const { parse, stringify } = JSON;

/**
 * Returns a value as JSON, or throws if JSON would silently lose its content.
 * @param {unknown} value
 * @param {string} what Names the value in an error.
 */
export function encode(value, what) {
  const json = stringify(value);
  if (json === undefined) throw new TypeError(`${what} cannot be ${inspect(value)}`);
  // Looking at every part is slow, and each of these slips leaves an empty object.
  if (json.includes('{}')) refuseSlips(value, what);
  return json;
}

/** @type {(value: unknown, what: string) => void} */
function refuseSlips(value, what) {
  stringify(value, (_, part) => {
    const slip = typeof part === 'object' && slipOf(part);
    if (slip) throw new TypeError(`${what} is JSON and cannot hold ${slip}`);
    return part;
  });
}

/** @param {any} part */
function slipOf(part) {
  if (part instanceof Set) return 'a Set; write [...set]';
  if (part instanceof Map) return 'a Map; write [...map] or Object.fromEntries(map)';
  if (part instanceof Promise) return 'a Promise; put `await` before it';
  if (typeof part?.next === 'function') return 'an iterator; write [...iterator]';
}

/** @param {unknown} value */
export function structuredClone(value) {
  return clone(value, new Map());
}

/** @type {(value: any, copies: Map<object, object>) => unknown} */
function clone(value, copies) {
  if (typeof value === 'function' || value instanceof Promise) throw new TypeError(`${inspect(value)} cannot be cloned`);
  if (typeof value !== 'object' || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  if (value instanceof Date) return new Date(value);

  const copy = Reflect.construct([Array, Set, Map].find((kind) => value instanceof kind) ?? Object, []);
  copies.set(value, copy);
  if (value instanceof Set) for (const item of value) copy.add(clone(item, copies));
  else if (value instanceof Map) for (const [key, item] of value) copy.set(clone(key, copies), clone(item, copies));
  else for (const key of Object.keys(value)) copy[key] = clone(value[key], copies);
  return copy;
}
