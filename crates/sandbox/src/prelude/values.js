// Copies of values: as JSON for messages and the disk, and `structuredClone`.

import { inspect } from './inspect.js';

export const { parse, stringify } = JSON;
const { isFinite } = Number;

/** What is being encoded, or nothing while the code calls `JSON.stringify` itself. */
let subject = '';

/**
 * Returns a value as JSON, or throws if JSON would silently lose its content.
 * @param {unknown} value
 * @param {string} what Names the value in an error.
 */
export function encode(value, what) {
  // These are frequent on the disk, and `stringify` takes long to set itself up.
  if (typeof value === 'boolean' || isFinite(value)) return '' + value;
  subject = what;
  try {
    const json = stringify(value);
    if (json === undefined || typeof value === 'number') throw new TypeError(`${what} cannot be ${inspect(value)}`);
    return json;
  } finally {
    subject = '';
  }
}

/**
 * Makes `encode` refuse a kind of object. Unlike a replacer, this costs other values nothing.
 * @param {object} prototype
 * @param {string} advice
 */
function refuse(prototype, advice) {
  /** @this {object} */
  function toJSON() {
    if (subject) throw new TypeError(`${subject} is JSON and cannot hold ${advice}`);
    return this;
  }
  Object.defineProperty(prototype, 'toJSON', { value: toJSON, writable: true, configurable: true });
}

refuse(Set.prototype, 'a Set; write [...set]');
refuse(Map.prototype, 'a Map; write [...map] or Object.fromEntries(map)');
refuse(Promise.prototype, 'a Promise; put `await` before it');
refuse(Function.prototype, 'a function; call it with ()');
refuse(Reflect.get(globalThis, 'Iterator').prototype, 'an iterator; write [...iterator]');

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

  /** @type {any} */
  const copy = Reflect.construct([Array, Set, Map].find((kind) => value instanceof kind) ?? Object, []);
  copies.set(value, copy);
  if (value instanceof Set) for (const item of value) copy.add(clone(item, copies));
  else if (value instanceof Map) for (const [key, item] of value) copy.set(clone(key, copies), clone(item, copies));
  else for (const key of Object.keys(value)) copy[key] = clone(value[key], copies);
  return copy;
}
