// Brings a node's values to the observer. Both sides keep a mirror of them, and only changes travel.

/** @typedef {{kind: string, keys: any[], items: any[], isNested?: boolean}} Mirror Of any value that JSON lacks, or that has parts. */
/** @typedef {any[]} Patch The new length of a list, and then pairs of a place and its change. */
/** @typedef {string | number | boolean | null | [kind: string, keys: Patch | 0, items: Patch | 0]} Change */

const { isArray } = Array;
const { isFinite } = Number;
const { keys: keysOf, values: valuesOf } = Object;

/** @type {unknown[]} */
const NONE = [];
/** Differs from every value. */
const UNKNOWN = {};

/**
 * Makes a list of mirrors equal to a list of values.
 * @param {any[]} values
 * @param {any[]} mirrors
 * @param {unknown[]} parents The values that contain these.
 * @returns {Patch | 0} 0 if nothing has changed.
 */
export function diff(values, mirrors, parents) {
  const { length } = values;
  /** @type {Patch | 0} */
  let patch = 0;
  if (length !== mirrors.length) {
    patch = [length];
    while (mirrors.length < length) mirrors.push(UNKNOWN);
    mirrors.length = length;
  }
  for (let place = 0; place < length; place++) {
    if (values[place] === mirrors[place] || isSame(values[place], mirrors[place])) continue;
    const change = changeAt(values[place], mirrors, place, parents);
    if (change !== undefined) (patch ||= [length]).push(place, change);
  }
  return patch;
}

/**
 * Tells quickly that an array or a plain object has not changed, as most have not. It may say no to others.
 * @type {(value: any, mirror: any) => boolean}
 */
export function isSame(value, mirror) {
  const kind = mirror?.kind;
  let place = 0;
  if (kind === 'array') {
    const { items } = mirror;
    if (!isArray(value) || value.length !== items.length) return false;
    for (const { length } = items; place < length; place++) {
      if (value[place] !== items[place] && !isSame(value[place], items[place])) return false;
    }
    return true;
  }
  if (kind !== 'object' || value?.constructor !== Object) return kind === 'undefined' && value === undefined;
  const { keys, items } = mirror;
  for (const key in value) {
    if (key !== keys[place] || (value[key] !== items[place] && !isSame(value[key], items[place]))) return false;
    place++;
  }
  return place === keys.length;
}

/** @type {(value: any, mirrors: any[], place: number, parents: unknown[]) => Change | undefined} */
function changeAt(value, mirrors, place, parents) {
  const type = typeof value;
  if (type === 'string' || type === 'boolean' || value === null || isFinite(value)) return (mirrors[place] = value);

  let kind = 'undefined';
  let keys = NONE;
  let items = NONE;
  if (type === 'number' || type === 'bigint') {
    kind = type;
    items = ['' + value];
  } else if (type === 'object' && !parents.includes(value)) {
    kind = kindOf(value);
    if (kind === 'array') items = value;
    else if (kind === 'object') items = valuesOf(value);
    else items = kind === 'date' ? [+value] : [...value.values()];
    if (kind === 'object') keys = keysOf(value);
    else if (kind === 'map') keys = [...value.keys()];
  }

  const isNew = mirrors[place]?.kind !== kind;
  if (isNew) mirrors[place] = { kind, keys: [], items: [] };
  const mirror = mirrors[place];
  parents.push(value);
  const ofKeys = keys === NONE ? 0 : diff(keys, mirror.keys, parents);
  const ofItems = diff(items, mirror.items, parents);
  parents.pop();
  return isNew || ofKeys || ofItems ? [kind, ofKeys, ofItems] : undefined;
}

/** @param {object} value */
function kindOf(value) {
  if (isArray(value)) return 'array';
  if (value.constructor === Object) return 'object';
  if (value instanceof Set) return 'set';
  if (value instanceof Map) return 'map';
  if (value instanceof Date) return 'date';
  return ArrayBuffer.isView(value) && 'length' in value ? 'array' : 'object';
}

/**
 * Repeats on another list of mirrors what `diff` has done.
 * @param {Patch | 0} patch
 * @param {any[]} mirrors
 * @returns {boolean} Whether a changed value has a mirror of its own.
 */
export function apply(patch, mirrors) {
  if (!patch) return false;
  let isNested = false;
  if (patch[0] < mirrors.length) mirrors.length = patch[0];
  for (let at = 1; at < patch.length; at += 2) {
    const place = patch[at];
    const change = patch[at + 1];
    if (!isArray(change)) {
      mirrors[place] = change;
      continue;
    }
    isNested = true;
    if (mirrors[place]?.kind !== change[0]) mirrors[place] = { kind: change[0], keys: [], items: [], isNested: false };
    const mirror = mirrors[place];
    apply(change[1], mirror.keys);
    if (apply(change[2], mirror.items)) mirror.isNested = true;
  }
  return isNested;
}

/**
 * Returns a new copy of the value behind a mirror.
 * @param {Mirror} mirror
 * @param {object} prototype That of the objects in the copy.
 * @returns {any}
 */
export function build(mirror, prototype) {
  if (typeof mirror !== 'object' || mirror === null) return mirror;
  const { kind, keys } = mirror;
  const items = mirror.isNested ? mirror.items.map((item) => build(item, prototype)) : mirror.items;
  switch (kind) {
    case 'object': {
      /** @type {Record<string, unknown>} */
      const object = {};
      for (let place = 0; place < keys.length; place++) object[keys[place]] = items[place];
      return Object.setPrototypeOf(object, prototype);
    }
    case 'array':
      return mirror.isNested ? items : items.slice();
    case 'set':
      return new Set(items);
    case 'map':
      return new Map(keys.map((key, place) => [build(key, prototype), items[place]]));
    case 'date':
      return new Date(items[0]);
    case 'number':
      return Number(items[0]);
    case 'bigint':
      return BigInt(items[0]);
  }
}
