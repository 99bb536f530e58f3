// Finds the engines' states and messages, which are not promised even where the API docs show them.
// docs/reference/compatibility.md states the rule.

import { fieldsOf, mentioned } from './rustdoc.mjs';

/** @import { Crate, Item } from './rustdoc.mjs' */
/** @import { Export } from './paths.mjs' */

/** The length of the path at which an engine is defined: `CRATE::ENGINE`. */
const ENGINE_DEPTH = 2;

/**
 * Returns the types that an engine defines in its own module, and that its `State` or `Msg` contains.
 * @param {Crate} crate
 * @param {Export[]} exports
 */
export function statesAndMessages(crate, exports) {
  const pathOf = (/** @type {number | undefined} */ id) => crate.paths[id ?? -1]?.path ?? [];
  const ofProtocols = new Set(exports.filter(({ path }) => path.startsWith('protocols::')).map(({ id }) => id));
  return Object.values(crate.index).flatMap(({ inner: { impl } }) => {
    const engine = impl?.for.resolved_path?.id ?? -1;
    if (!impl || !ofProtocols.has(engine) || pathOf(impl.trait?.id).at(-1) !== 'Protocol') return [];

    const roots = impl.items.map((id) => crate.index[id]).filter(({ name }) => name === 'State' || name === 'Msg');
    const reached = new Set(mentioned(roots.map(({ inner }) => inner.assoc_type?.type)));
    // The loop also visits the ids that it adds.
    for (const id of reached) {
      for (const part of partsOf(crate, crate.index[id])) reached.add(part);
    }
    const module = pathOf(engine).slice(0, ENGINE_DEPTH);
    return [...reached].filter((id) => module.every((name, depth) => pathOf(id)[depth] === name));
  });
}

/**
 * Returns the types that the definition of a type names.
 * @param {Crate} crate
 * @param {Item | undefined} item
 * @returns {number[]}
 */
function partsOf(crate, item) {
  const { struct, variant, enum: choice, type_alias: alias } = item?.inner ?? {};
  if (choice) return choice.variants.flatMap((id) => partsOf(crate, crate.index[id]));
  const shape = (struct ?? variant)?.kind;
  return mentioned(shape ? fieldsOf(crate, shape).map((field) => field?.inner.struct_field) : alias?.type);
}
