// Tells the host which fields the invariants miss and which the nodes show, so that a misspelt field
// does not pass for a kept invariant.

import { emit } from './host.js';

/** Keys that are data, such as those of a store, need not all be reported. */
const REPORTED_MAX = 200;

/** The fields of nodes, or those of the objects within their values. */
class Fields {
  /** @type {Set<string>} */
  shown = new Set();
  /** @type {Set<string>} */
  missed = new Set();
  /** @type {Set<string>} What the present invariant has missed, also in earlier checks. */
  lacked = new Set();
  /** @type {Map<string, Set<string>>} The same for each invariant. */
  lackedBy = new Map();

  /** @param {'node' | 'within'} level */
  constructor(level) {
    this.level = level;
  }

  /**
   * Returns a prototype whose objects are like those of another one, but report the fields that they lack.
   * @param {object} usual
   * @param {Set<string>} [excused] Fields that they may lack.
   */
  watching(usual, excused) {
    /** @type {(target: object, key: string | symbol) => boolean} */
    const has = (_, key) => {
      if (key in usual) return true;
      if (typeof key === 'string' && !excused?.has(key) && !/^[\d-]/.test(key)) this.miss(key);
      return false;
    };
    return new Proxy(Object.create(usual), {
      has,
      get: (target, key, object) => {
        has(target, key);
        return Reflect.get(usual, key, object);
      },
    });
  }

  /** @param {string} invariant */
  turnTo(invariant) {
    this.lacked = this.lackedBy.get(invariant) ?? new Set();
    this.lackedBy.set(invariant, this.lacked);
  }

  /** @param {string} name */
  show(name) {
    if (this.shown.has(name)) return;
    this.shown.add(name);
    if (this.shown.size <= REPORTED_MAX || this.missed.has(name)) emit('evidence', `shown ${this.level}`, name);
  }

  /** @param {string} name */
  miss(name) {
    if (this.shown.has(name)) return;
    if (this.lacked.size < REPORTED_MAX) this.lacked.add(name);
    if (this.missed.has(name) || this.missed.size === REPORTED_MAX) return;
    this.missed.add(name);
    emit('evidence', `missed ${this.level}`, name);
  }
}

const ofNodes = new Fields('node');
const within = new Fields('within');

/** The prototypes of the copies that invariants get: of a node, and of an object within its values. */
export const prototypes = {
  node: ofNodes.watching(Object.prototype),
  object: within.watching(Object.prototype),
};

/** @param {string} invariant The name of the one that reads fields from now on. */
export function beginCheck(invariant) {
  ofNodes.turnTo(invariant);
  within.turnTo(invariant);
}

/** Tells the host what the present invariant has missed and is still unshown, since that may be why it fails. */
export function reportLacked() {
  for (const { level, lacked, shown } of [ofNodes, within]) {
    for (const name of lacked) if (!shown.has(name)) emit('evidence', `lacked ${level}`, name);
  }
}

/** @type {Set<string>} Fields with a fallback: `entry.term ?? entry` is meant for texts too. */
const withFallback = new Set();

/** @param {Function} invariant */
export function noteFallbacks(invariant) {
  for (const match of String(invariant).matchAll(/\.(\w+)\s*\?\?/g)) withFallback.add(match[1]);
}

/** Watches all lists and texts of the observer, so also those that an invariant derives from the values. */
export function watchBuiltIns() {
  const watcher = within.watching(Object.prototype, withFallback);
  for (const kind of [Array, Set, Map, String]) Object.setPrototypeOf(kind.prototype, watcher);
  const { hasOwn } = Object;
  Object.hasOwn = (object, key) => {
    // This question reaches the watcher if the field is missing.
    Reflect.has(Object(object), key);
    return hasOwn(object, key);
  };
  Object.prototype.hasOwnProperty = function (key) {
    return Object.hasOwn(this, key);
  };
  Object.defineProperty(Array.prototype, Symbol.toPrimitive, { value: primitiveOfList });
}

/**
 * A list of objects is NaN as a number, so every comparison with it would be false.
 * @this {unknown[]}
 * @param {string} hint
 */
function primitiveOfList(hint) {
  const text = this.toString();
  if (hint === 'number' && text.includes('[object ')) throw new TypeError('a list is no number; use its `.length`');
  return text;
}

/** @param {object} value */
export function isWatched(value) {
  return Object.values(prototypes).includes(Object.getPrototypeOf(value));
}

/**
 * Notes the fields that a change of a node's values brings.
 * @type {(patch: import('./changes.js').Patch | 0, fields?: Fields) => void}
 */
export function noteFields(patch, fields = ofNodes) {
  for (let at = 2; patch && at < patch.length; at += 2) {
    if (!Array.isArray(patch[at])) continue;
    const { 0: kind, 1: keys, 2: items } = patch[at];
    for (let key = 2; kind === 'object' && key < keys.length; key += 2) fields.show(keys[key]);
    noteFields(items, within);
  }
}
