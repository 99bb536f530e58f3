// Finds every path by which another crate can name an item.

import { isHidden } from './rustdoc.mjs';

/** @import { Crate } from './rustdoc.mjs' */

/**
 * A public name in a module.
 * @typedef {object} Export
 * @property {string} module The module's path, without the name of the crate.
 * @property {string} name
 * @property {string} path Both together.
 * @property {number} id The item.
 * @property {boolean} isDocumented False if the item, or a module or a re-export on the path, is hidden.
 */

/**
 * Returns the public names.
 * @param {Crate} crate
 */
export function exportsOf(crate) {
  return walk(crate, crate.root, [], true);
}

/**
 * @param {Crate} crate
 * @param {number} parent A module.
 * @param {string[]} segments Its path.
 * @param {boolean} isParentDocumented
 * @returns {Export[]}
 */
function walk(crate, parent, segments, isParentDocumented) {
  return namesIn(crate, parent).flatMap(({ name, id, isShown }) => {
    const path = [...segments, name];
    const isDocumented = isParentDocumented && isShown && !isHidden(crate.index[id]);
    const entry = { module: segments.join('::'), name, path: path.join('::'), id, isDocumented };
    return [entry, ...(crate.index[id]?.inner.module ? walk(crate, id, path, isDocumented) : [])];
  });
}

/**
 * Returns the public names of a module, or the variants of an enum. A hidden re-export is not shown.
 * @param {Crate} crate
 * @param {number} parent
 * @returns {{ name: string, id: number, isShown: boolean }[]}
 */
function namesIn(crate, parent) {
  const { module, enum: choice } = crate.index[parent].inner;
  if (choice) return choice.variants.map((id) => ({ name: crate.index[id].name, id, isShown: true }));
  const items = (module?.items ?? []).map((id) => crate.index[id]).filter((item) => item.visibility === 'public');
  return items.flatMap((item) => {
    const { use } = item.inner;
    if (!use) return [{ name: item.name, id: item.id, isShown: true }];
    if (use.id === null) throw new Error(`rustdoc does not say what \`use ${use.name}\` imports`);
    const names = use.is_glob ? namesIn(crate, use.id) : [{ name: use.name, id: use.id, isShown: true }];
    return names.map((entry) => ({ ...entry, isShown: entry.isShown && !isHidden(item) }));
  });
}
