// `structuredClone`, as in browsers. Unless the node is strict, it knows only dates and the usual containers.

import { isWatched } from './evidence.js';
import { settings } from './host.js';
import { inspect } from './inspect.js';

const ERRORS = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError];
/** The tags of the objects that have no more than their items or fields. */
const CONTAINERS = ['Object', 'Array', 'Set', 'Map'];

/** @param {unknown} value */
export function structuredClone(value) {
  return clone(value, new Map());
}

/** @type {(value: any, copies: Map<object, object>) => any} */
function clone(value, copies) {
  if (typeof value === 'function' || value instanceof Promise || (typeof value === 'symbol' && settings.isStrict)) {
    throw new TypeError(`${inspect(value)} cannot be cloned`);
  }
  if (typeof value !== 'object' || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  if (settings.isStrict && value.constructor !== Object && value.constructor !== Array) {
    const tag = Object.prototype.toString.call(value).slice('[object '.length, -1);
    if (!CONTAINERS.includes(tag)) return cloneBuiltIn(value, tag, copies);
  }
  if (value instanceof Date) return new Date(value);

  /** @type {any} */
  const copy = Reflect.construct([Array, Set, Map].find((kind) => value instanceof kind) ?? Object, []);
  copies.set(value, copy);
  if (value instanceof Set) for (const item of value) copy.add(clone(item, copies));
  else if (value instanceof Map) for (const [key, item] of value) copy.set(clone(key, copies), clone(item, copies));
  else for (const key of Object.keys(value)) copy[key] = clone(value[key], copies);
  if (settings.isStrict && value instanceof Array) copy.length = value.length;
  if (settings.isObserver && isWatched(value)) Object.setPrototypeOf(copy, Object.getPrototypeOf(value));
  return copy;
}

/** @type {(value: any, tag: string, copies: Map<object, object>) => object} */
function cloneBuiltIn(value, tag, copies) {
  /** @type {any} */
  let copy;
  if (tag === 'Date') copy = new Date(value);
  else if (tag === 'RegExp') copy = new RegExp(value.source, value.flags);
  else if (tag === 'Error') copy = new (ERRORS.find(({ name }) => name === value.name) ?? Error)(value.message);
  else if (tag === 'ArrayBuffer') copy = value.slice(0);
  else if (['Number', 'String', 'Boolean', 'BigInt'].includes(tag)) copy = Object(value.valueOf());
  else if (value.buffer instanceof ArrayBuffer) {
    const View = Reflect.get(globalThis, tag);
    copy = new View(clone(value.buffer, copies), value.byteOffset, value.length ?? value.byteLength);
  } else throw new TypeError(`${tag} cannot be cloned`);

  copies.set(value, copy);
  if (tag === 'Error' && 'cause' in value) copy.cause = clone(value.cause, copies);
  return copy;
}
