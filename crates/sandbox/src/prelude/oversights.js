// Tells the host when an invariant overlooks what it is meant to check, because a built-in silently
// ignores the items of a collection or the result of a callback.

import { emit } from './host.js';

/** @type {Set<string>} */
const reported = new Set();

/** @param {'overlooked-items' | 'no-return' | 'lost-false'} kind */
function report(kind) {
  if (!reported.has(kind)) emit('evidence', kind, '');
  reported.add(kind);
}

/** @param {unknown} value It is being read like a plain object. */
function noteItems(value) {
  if ((value instanceof Map || value instanceof Set) && value.size > 0) report('overlooked-items');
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
  JSON.stringify = (value, /** @type {any} */ replacer, space) => {
    // A collection deeper in the value may not matter, as when a message quotes a whole node.
    if (!replacer) noteItems(value);
    return stringify(value, replacer, space);
  };

  // That is `for (… in map)`.
  const ownKeys = () => {
    report('overlooked-items');
    return [];
  };
  for (const { prototype } of [Map, Set]) {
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
      if (source.endsWith('}') && !source.includes('return') && !source.includes('[native code]')) report('no-return');
      return usual.call(this, test, self);
    };
  }

  for (const kind of [Array, Map, Set]) {
    const methods = /** @type {{forEach: Function}} */ (kind.prototype);
    const { forEach } = methods;
    methods.forEach = function (/** @type {Function} */ visit, /** @type {unknown} */ self) {
      if (!String(visit).includes('return false')) return forEach.call(this, visit, self);
      return forEach.call(this, (/** @type {unknown[]} */ ...item) => {
        if (visit.apply(self, item) === false) report('lost-false');
      });
    };
  }
}
