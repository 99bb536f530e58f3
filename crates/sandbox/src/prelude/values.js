// Values as JSON, for messages and the disk.

import { stop } from './errors.js';
import { settings } from './host.js';
import { inspect } from './inspect.js';
import { lossIn } from './losses.js';

export const { parse, stringify } = JSON;
const { isFinite } = Number;

/** What is being encoded, or nothing while the code calls `JSON.stringify` itself. */
let subject = '';
/** Whether `stringify` has met a built-in whose content it may have lost. */
let hasBuiltIn = false;

/**
 * Returns a value as JSON, or refuses it if JSON would silently lose its content.
 * @param {unknown} value
 * @param {string} what Names the value in an error.
 * @param {unknown} original The value of the code, if `value` is a copy with a further field.
 */
export function encode(value, what, original = value) {
  // These are frequent on the disk, and `stringify` takes long to set itself up.
  if (typeof value === 'boolean' || isFinite(value)) return '' + value;
  subject = what;
  hasBuiltIn = false;
  try {
    const json = stringify(value);
    if (json === undefined || typeof value === 'number') refuse(`${what} cannot be ${inspect(value)}`);
    if (settings.isStrict && typeof original === 'object' && original !== null) checkContent(original, json, what);
    return json;
  } finally {
    subject = '';
  }
}

/**
 * Going through a value takes as long as encoding it, so that is done only after a sign of a loss.
 * @type {(value: object, json: string, what: string) => void}
 */
function checkContent(value, json, what) {
  const isSuspect = hasBuiltIn || settings.hasClasses || 'toJSON' in value || json.includes('null') || json.includes('[]');
  const loss = isSuspect && lossIn(value);
  if (!loss) return;
  const place = loss.path && ` in \`${loss.path.replace(/^\./, '')}\``;
  stop(`${what} is JSON and cannot hold ${loss.what}${place}; ${loss.advice}`);
}

/** Lets `encode` notice the built-ins that JSON turns into texts or plain objects. */
export function noticeBuiltIns() {
  const TypedArray = Object.getPrototypeOf(Uint8Array);
  const kinds = [Date, Error, RegExp, TypedArray, ArrayBuffer, SharedArrayBuffer, DataView, WeakMap, WeakSet, WeakRef];
  for (const { prototype } of kinds) {
    const usual = prototype.toJSON;
    /** @this {object} */
    const toJSON = function () {
      hasBuiltIn = true;
      return usual ? usual.call(this) : this;
    };
    Object.defineProperty(prototype, 'toJSON', { value: toJSON, writable: true, configurable: true });
  }
}

/**
 * The `catch` of a retry would hide an exception from the author of strict code.
 * @param {string} message
 */
function refuse(message) {
  if (settings.isStrict) stop(message);
  throw new TypeError(message);
}

/**
 * Makes `encode` refuse a kind of object. Unlike a replacer, this costs other values nothing.
 * @param {object} prototype
 * @param {string} advice
 */
function forbid(prototype, advice) {
  /** @this {object} */
  function toJSON() {
    if (subject) refuse(`${subject} is JSON and cannot hold ${advice}`);
    return this;
  }
  Object.defineProperty(prototype, 'toJSON', { value: toJSON, writable: true, configurable: true });
}

forbid(Set.prototype, 'a Set; write [...set]');
forbid(Map.prototype, 'a Map; write [...map] or Object.fromEntries(map)');
forbid(BigInt.prototype, 'a BigInt; write Number(it) or String(it)');
forbid(Promise.prototype, 'a Promise; put `await` before it');
forbid(Function.prototype, 'a function; call it with ()');
forbid(Reflect.get(globalThis, 'Iterator').prototype, 'an iterator; write [...iterator]');
