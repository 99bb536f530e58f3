// Values as short texts for people.

import { emit } from './host.js';

const DEPTH_MAX = 4;
/** The host cuts a log at about this length. */
const LOG_CHARS = 500;

/** @param {unknown[]} values */
export function log(...values) {
  emit('log', '', words(values));
}

/** @param {unknown[]} values */
export const words = (values) => values.map((value) => inspect(value, LOG_CHARS)).join(' ');

/**
 * Describes a value. Strings have quotes only inside other values.
 * @param {any} value
 * @param {number} room After so many characters the rest is left out, which also bounds the work.
 * @returns {string}
 */
export function inspect(value, room = 80, depth = 0) {
  if (typeof value === 'string') {
    const text = value.length > room ? `${value.slice(0, room)}…` : value;
    return depth > 0 ? `'${text}'` : text;
  }
  if (typeof value === 'function') return `[function ${value.name || 'without a name'}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Error || value instanceof RegExp) return String(value);
  if (value instanceof Date) return String(value.toJSON());
  if (value instanceof Promise) return '[Promise]';
  if (depth === DEPTH_MAX) return '…';

  /** @type {(item: unknown, room: number) => string} */
  const inner = (item, room) => inspect(item, room, depth + 1);
  if (Array.isArray(value)) return `[${list(value, room, inner)}]`;
  if (value instanceof Set) return `Set {${list(value, room, inner)}}`;
  if (value instanceof Map) {
    return `Map {${list(value, room, ([key, item], room) => `${inner(key, room)} => ${inner(item, room)}`)}}`;
  }
  return `{${list(Object.keys(value), room, (key, room) => `${key}: ${inner(value[key], room)}`)}}`;
}

/**
 * @template T
 * @param {Iterable<T>} items
 * @param {number} room
 * @param {(item: T, room: number) => string} describe
 */
function list(items, room, describe) {
  let text = '';
  for (const item of items) {
    if (text) text += ', ';
    if (text.length >= room) return `${text}…`;
    text += describe(item, room - text.length);
  }
  return text;
}
