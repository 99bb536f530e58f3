// Finds what JSON would change or drop without a word.

import { RpcError } from './errors.js';

/** @typedef {{what: string, advice: string, path: string}} Loss */

const { isArray } = Array;
const { getPrototypeOf, keys, values } = Object;
const PLAIN = Object.prototype;
const ARRAY = Array.prototype;

/** @type {Record<string, string>} By the tag of a built-in. */
const ADVICE = {
  Date: 'write date.getTime()',
  Error: 'write error.message',
  RegExp: 'write its source',
};

/** @type {WeakSet<object>} The prototypes whose instances are no more than their fields. */
const harmless = new WeakSet([RpcError.prototype]);

/** @type {(what: string, advice: string) => Loss} */
const lossOf = (what, advice) => ({ what, advice, path: '' });

/**
 * Looks at an object that `JSON.stringify` has accepted. A field that is `undefined` may stay absent.
 * @param {any} value
 * @returns {Loss | undefined}
 */
export function lossIn(value) {
  if (typeof value.toJSON === 'function' && !(value instanceof Date)) {
    value = value.toJSON();
    if (typeof value !== 'object' || value === null) return Number.isFinite(value) ? undefined : lossOfItem(value);
  }
  const prototype = getPrototypeOf(value);
  if (prototype !== PLAIN && prototype !== ARRAY && prototype !== null && !harmless.has(prototype)) {
    const loss = lossOfKind(value);
    if (loss) return loss;
    harmless.add(prototype);
  }

  const items = values(value);
  if (isArray(value) && (items.length !== value.length || value.includes(undefined))) return lossInArray(value);
  for (let place = 0, { length } = items; place < length; place++) {
    const item = items[place];
    // Only a finite number gives 0.
    if (typeof item === 'number' ? item - item === 0 : typeof item === 'string') continue;
    const loss = lossOfItem(item);
    if (loss) {
      const key = keys(value)[place];
      return { ...loss, path: (isArray(value) ? `[${key}]` : `.${key}`) + loss.path };
    }
  }
}

/** @param {unknown} item No finite number. */
function lossOfItem(item) {
  if (typeof item === 'object') return item === null ? undefined : lossIn(item);
  if (typeof item === 'number') return lossOf(`${item}`, 'it would become null');
  if (typeof item === 'symbol') return lossOf('a symbol', 'write a string');
}

/** @param {unknown[]} array It has a gap, or a field besides its items. */
function lossInArray(array) {
  const gap = array.findIndex((item) => item === undefined);
  if (gap >= 0) return { ...lossOf('undefined', 'in an array it would become null, so write `?? null`'), path: `[${gap}]` };
  return lossOf(`an array with the field '${keys(array)[array.length]}'`, 'write {} in place of []');
}

/** @param {object} value An instance of a built-in or of a class. */
function lossOfKind(value) {
  const tag = PLAIN.toString.call(value).slice('[object '.length, -1);
  if (['Number', 'String', 'Boolean'].includes(tag)) return;
  if (tag !== 'Object' && tag !== 'Array') {
    const advice = ADVICE[tag] ?? (Symbol.iterator in value ? 'write [...it]' : 'write plain values');
    return lossOf(`${/^[AEIO]/.test(tag) ? 'an' : 'a'} ${tag}`, advice);
  }
  for (let above = getPrototypeOf(value); above && above !== PLAIN && above !== ARRAY; above = getPrototypeOf(above)) {
    const maker = Object.hasOwn(above, 'constructor') ? above.constructor : undefined;
    const members = Object.entries(Object.getOwnPropertyDescriptors(above));
    const inherited = members.find(([, it]) => it.get || typeof it.value !== 'function')?.[0];
    const lost = inherited ?? /this\.(#[\w$]+)(?![\w$(])/.exec(`${maker}`)?.[1];
    if (lost) return lossOf(`the \`${lost}\` of ${maker?.name || 'a prototype'}`, 'write a plain object, or a toJSON()');
  }
}
