// Lists the checks for every promised item of the library.

import { constantCheck, functionChecks, staticCheck } from './functions.mjs';
import { statesAndMessages } from './internal.mjs';
import { nameHeaderLifetimes } from './lifetimes.mjs';
import { exportsOf } from './paths.mjs';
import { isHidden } from './rustdoc.mjs';
import { angled, check, Syntax } from './syntax.mjs';
import { boundCheck, fulfilledBound, traitChecks } from './traits.mjs';
import { aliasCheck, shapeCheck } from './types.mjs';

/** @import { Crate, Impl, Item } from './rustdoc.mjs' */
/** @import { Export } from './paths.mjs' */
/** @import { Scope } from './syntax.mjs' */

/** Traits that only the compiler may name. */
const UNSTABLE = ['Freeze', 'StructuralPartialEq', 'TrivialClone', 'UnsafeUnpin'];

/**
 * Returns the checks, each a Rust function with the name `check`.
 * @param {Crate} crate
 * @param {Set<string>} released The paths that earlier releases promise.
 */
export function checksOf(crate, released) {
  const all = exportsOf(crate);
  const internal = new Set(statesAndMessages(crate, all));
  const external = all.filter(({ id }) => !internal.has(id));
  const exports = external.filter(({ isDocumented }) => isDocumented);
  const documented = Syntax.of(crate, exports);
  // A signature may name a hidden item by a path that stays anyway.
  const earlier = Syntax.of(crate, external.filter(({ path }) => released.has(path)));
  const syntax = new Syntax(crate, new Map([...earlier.names, ...documented.names]));

  const impls = Object.values(crate.index)
    .filter((item) => !isHidden(item))
    .flatMap(({ inner: { impl } }) => impl ?? [])
    .filter((impl) => !impl.is_negative && !impl.blanket_impl && documented.canName([impl.for, impl.trait]))
    .map(nameHeaderLifetimes);

  const items = exports.filter(({ id }) => crate.index[id]);
  return [
    ...importChecks(syntax, exports),
    ...items.flatMap(({ id, path }) => itemChecks(syntax, path, crate.index[id])),
    ...impls.filter((impl) => !impl.trait).flatMap((impl) => {
      const members = impl.items.map((id) => crate.index[id]).filter((item) => item.visibility === 'public' && !isHidden(item));
      return members.flatMap((item) => memberChecks(syntax, impl, item));
    }),
    ...implChecks(syntax, impls),
  ];
}

/**
 * Imports every name of every module.
 * @param {Syntax} syntax
 * @param {Export[]} exports
 */
function importChecks(syntax, exports) {
  return [...new Set(exports.map(({ module }) => module))].map((module) => {
    const names = exports.filter((entry) => entry.module === module).map(({ name }) => `${name} as _`);
    return check(syntax.scope(), '()', `use interleave::${module && `${module}::`}{${[...new Set(names)].join(', ')}};`);
  });
}

/**
 * @param {Syntax} syntax
 * @param {string} path One of the item's paths.
 * @param {Item} item
 */
function itemChecks(syntax, path, item) {
  const { inner } = item;
  if (inner.function) return functionChecks(syntax, path, inner.function);
  if (inner.constant) return [constantCheck(syntax, syntax.scope(), path, inner.constant.type)];
  if (inner.static) return [staticCheck(syntax, path, inner.static.type)];
  if (inner.type_alias) return [aliasCheck(syntax, path, inner.type_alias.generics, inner.type_alias.type)];

  const generics = (inner.struct ?? inner.enum ?? inner.trait)?.generics;
  if (!generics) return [];
  const scope = syntax.scope(generics);
  const [name, args] = [syntax.name(item.id), angled(scope.args)];
  if (name === path) {
    return inner.trait ? traitChecks(syntax, item.id, inner.trait) : [shapeCheck(syntax.withSelf(name + args), item, generics)];
  }
  if (!inner.trait) return [aliasCheck(syntax, path, generics, { generic: name + args })];
  const implementer = { params: [...scope.params, 'This'], args: [...scope.args, 'This'], where: [...scope.where, `This: ${path}${args}`] };
  return boundCheck(implementer, 'This', name + args);
}

/**
 * Checks a method or a constant of a type.
 * @param {Syntax} syntax
 * @param {Impl} impl
 * @param {Item} item
 */
function memberChecks(syntax, impl, { name, inner }) {
  const inImpl = syntax.withSelf(syntax.type(impl.for));
  const path = `<${inImpl.self}>::${name}`;
  if (inner.function) return functionChecks(inImpl, path, inner.function, impl.generics);
  return [constantCheck(inImpl, inImpl.scope(impl.generics), path, inner.assoc_const?.type ?? {})];
}

/**
 * Checks the implemented traits. Those of one type with the same conditions share a check.
 * @param {Syntax} syntax
 * @param {Impl[]} impls
 */
function implChecks(syntax, impls) {
  /** @type {Map<string, { scope: Scope, type: string, bounds: string[] }>} */
  const groups = new Map();
  for (const impl of impls) {
    if (!impl.trait || UNSTABLE.includes(syntax.crate.paths[impl.trait.id].path.at(-1) ?? '')) continue;
    const inImpl = syntax.withSelf(syntax.type(impl.for));
    const scope = inImpl.scope(impl.generics);
    if (impl.is_synthetic) {
      // The `impl` of an auto trait lacks the bounds of its type.
      const { inner } = syntax.crate.index[impl.for.resolved_path?.id ?? -1];
      const generics = (inner.struct ?? inner.enum)?.generics;
      scope.where = [...new Set([...(generics ? inImpl.scope(generics).where : []), ...scope.where])];
    }
    const key = JSON.stringify([inImpl.self, scope]);
    const group = groups.get(key) ?? { scope, type: inImpl.self, bounds: [] };
    group.bounds.push(fulfilledBound(inImpl, impl));
    groups.set(key, group);
  }
  return [...groups.values()].flatMap(({ scope, type, bounds }) => boundCheck(scope, type, bounds.sort().join(' + ')));
}
