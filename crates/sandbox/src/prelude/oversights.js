// Tells the host when an invariant overlooks what it is meant to check, because a built-in silently
// ignores the items of a collection or the result of a callback.

import { noteSlip } from './observer.js';

/** @param {unknown} value It is being read like a plain object. */
function noteItems(value) {
  if (value instanceof Map || value instanceof Set) noteSlip('overlooked-items');
}

/**
 * Notices a collection that a replacer of `JSON.stringify` leaves as it is.
 * @param {Function} replacer
 * @returns {(this: unknown, key: string, value: unknown) => unknown}
 */
function watched(replacer) {
  return function (key, value) {
    const replaced = replacer.call(this, key, value);
    noteItems(replaced);
    return replaced;
  };
}

/** Watches the ways to read an object that find nothing in a Map or Set. */
export function watchCollections() {
  for (const name of /** @type {const} */ (['keys', 'values', 'entries'])) {
    const usual = Object[name];
    Object[name] = (/** @type {object} */ object) => {
      noteItems(object);
      return usual(object);
    };
  }

  const { stringify } = JSON;
  let hasReplacer = false;
  JSON.stringify = (value, /** @type {any} */ replacer, space) => {
    // A replacer may call this function too.
    const outer = hasReplacer;
    hasReplacer = typeof replacer === 'function';
    try {
      return stringify(value, hasReplacer ? watched(replacer) : replacer, space);
    } finally {
      hasReplacer = outer;
    }
  };
  /** @this {object} */
  function toJSON() {
    if (!hasReplacer) noteItems(this);
    return this;
  }

  // That is `for (… in map)`.
  const ownKeys = () => {
    noteSlip('overlooked-items');
    return [];
  };
  for (const { prototype } of [Map, Set]) {
    Object.defineProperty(prototype, 'toJSON', { value: toJSON });
    Object.setPrototypeOf(prototype, new Proxy(Object.create(Object.getPrototypeOf(prototype)), { ownKeys }));
  }
}

/** Watches the methods of collections for callbacks that give no result, or whose result gets lost. */
export function watchCallbacks() {
  const lists = /** @type {Record<string, Function>} */ (/** @type {unknown} */ (Array.prototype));
  for (const name of ['every', 'filter', 'find', 'findIndex', 'some']) {
    const usual = lists[name];
    lists[name] = function (/** @type {unknown} */ test, /** @type {unknown} */ self) {
      const source = String(test);
      if (source.endsWith('}') && !source.includes('return') && !source.includes('[native code]')) noteSlip('no-return');
      return usual.call(this, test, self);
    };
  }

  for (const kind of [Array, Map, Set]) {
    const methods = /** @type {{forEach: Function}} */ (kind.prototype);
    const { forEach } = methods;
    methods.forEach = function (/** @type {Function} */ visit, /** @type {unknown} */ self) {
      if (!String(visit).includes('return false')) return forEach.call(this, visit, self);
      return forEach.call(this, (/** @type {unknown[]} */ ...item) => {
        if (visit.apply(self, item) === false) noteSlip('lost-false');
      });
    };
  }
}
