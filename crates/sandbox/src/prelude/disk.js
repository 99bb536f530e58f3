// `node.disk`. The host keeps the real one; reads are answered from this copy.

import { sealed } from './errors.js';
import { emit } from './host.js';
import { encode, parse } from './values.js';

const KEY = 'a key on the disk';

/** @type {Map<string, string>} Keys and values as JSON. */
let stored;

/** @param {[string, string][]} entries */
export function mount(entries) {
  stored = new Map(entries);
}

export const disk = sealed('node.disk', {
  /** @param {unknown} key */
  get(key) {
    const json = stored.get(encode(key, KEY));
    return json && parse(json);
  },

  /** @type {(key: unknown, value: unknown) => void} */
  set(key, value) {
    const name = encode(key, KEY);
    const json = encode(value, 'a value on the disk');
    stored.set(name, json);
    emit('store', name, json);
  },

  /** @param {unknown} key */
  has: (key) => stored.has(encode(key, KEY)),

  /** @param {unknown} key */
  delete(key) {
    const name = encode(key, KEY);
    const existed = stored.delete(name);
    if (existed) emit('store', name, '');
    return existed;
  },

  keys: () => Array.from(stored.keys(), (key) => parse(key)),
  entries: () => Array.from(stored, (entry) => [parse(entry[0]), parse(entry[1])]),
});
