// Merges rustdoc's JSON of the workspace's crates, as if the library were one crate.

/** @import { Crate, Item, Summary } from './rustdoc.mjs' */

/** The keys under which the JSON of an item has an id or a list of ids. */
const ID_KEYS = new Set(['id', 'items', 'impls', 'implementations', 'fields', 'tuple', 'variants']);

/**
 * Returns one crate with the root of the first, and the items of all. Their `crate_id` is 0.
 * @param {Crate[]} crates
 * @returns {Crate}
 */
export function merge(crates) {
  // Each crate counts its ids from 0, so the crates take turns in the merged numbers.
  const unique = (/** @type {number} */ place, /** @type {number} */ id) => id * crates.length + place;

  /** @type {Map<string, number>} */
  const definitions = new Map();
  for (const [place, crate] of crates.entries()) {
    for (const [id, summary] of Object.entries(crate.paths)) {
      if (summary.crate_id === 0) definitions.set(keyOf(summary), unique(place, Number(id)));
    }
  }

  const names = crates.map((crate) => crate.index[crate.root].name);
  /** @type {Crate} */
  const merged = { ...crates[0], root: unique(0, crates[0].root), index: {}, paths: {} };
  for (const [place, crate] of crates.entries()) {
    const mergedId = (/** @type {number} */ id) => {
      const summary = crate.paths[id];
      if (!summary || summary.crate_id === 0 || !names.includes(summary.path[0])) return unique(place, id);
      const definition = definitions.get(keyOf(summary));
      if (definition === undefined) throw new Error(`rustdoc has no definition of the ${keyOf(summary)}`);
      return definition;
    };
    for (const [id, summary] of Object.entries(crate.paths)) merged.paths[unique(place, Number(id))] = summary;
    for (const item of Object.values(crate.index)) {
      merged.index[unique(place, item.id)] = /** @type {Item} */ (renumber(item, mergedId));
    }
  }
  return merged;
}

/**
 * Identifies an item in all crates. A module and a macro may have the same path.
 * @param {Summary} summary
 */
const keyOf = ({ kind, path }) => `${kind} ${path.join('::')}`;

/**
 * Returns a copy of a part of the JSON with other ids.
 * @param {unknown} value
 * @param {(id: number) => number} mergedId
 * @param {string} [key] The key of the value, or of the list that contains it.
 * @returns {unknown}
 */
function renumber(value, mergedId, key = '') {
  if (typeof value === 'number' && ID_KEYS.has(key)) return mergedId(value);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((part) => renumber(part, mergedId, key));
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, renumber(part, mergedId, name)]));
}
