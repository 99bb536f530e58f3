// Checks of traits, and of the traits that a type implements.

import { constantCheck, functionChecks } from './functions.mjs';
import { isHidden } from './rustdoc.mjs';
import { angled, check, tuple, turbofish, where } from './syntax.mjs';

/** @import { Generics, Impl, Item, Trait } from './rustdoc.mjs' */
/** @import { Scope, Syntax } from './syntax.mjs' */

/**
 * Checks what the callers and the implementers of a trait rely on.
 * @param {Syntax} syntax
 * @param {number} id
 * @param {Trait} trait
 */
export function traitChecks(syntax, id, trait) {
  const items = trait.items.map((item) => syntax.crate.index[item]);
  const required = items.filter(({ inner }) => !inner.function?.has_body && !inner.assoc_const?.value);
  const documented = items.filter((item) => !isHidden(item));
  const overridable = documented.filter(({ inner }) => syntax.canName(inner));
  const isImplementable = !required.some(isHidden) && syntax.canName([trait.bounds, required.map(({ inner }) => inner)]);
  return [
    ...callerChecks(syntax.withSelf('This'), id, trait, documented),
    ...(isImplementable ? [required, overridable].map((some) => implementation(syntax, id, trait, some)) : []),
    ...(trait.is_dyn_compatible ? [objectCheck(syntax, id, trait, items)] : []),
  ];
}

/**
 * @param {Syntax} syntax
 * @param {number} id
 * @param {Trait} trait
 * @param {Item[]} items
 */
function callerChecks(syntax, id, trait, items) {
  const args = syntax.scope(trait.generics).args.map((generic) => ({ type: { generic } }));
  const path = { id, args: { angle_bracketed: { args, constraints: [] } } };
  const bounds = [{ trait_bound: { trait: path, generic_params: [] } }];
  /** @type {Generics} */
  const implementer = { params: [{ name: 'This', kind: { type: { bounds, is_synthetic: false } } }], where_predicates: [] };
  const scope = syntax.scope(trait.generics, implementer);

  const members = items.flatMap(({ name, inner }) => {
    const member = `<This as ${syntax.path(path)}>::${name}`;
    if (inner.function) return functionChecks(syntax, member, inner.function, trait.generics, implementer);
    if (inner.assoc_const) return [constantCheck(syntax, scope, member, inner.assoc_const.type)];
    return boundCheck(scope, member, syntax.bounds(inner.assoc_type?.bounds ?? []));
  });
  return [...boundCheck(scope, 'This', syntax.bounds(trait.bounds)), ...members];
}

/**
 * Implements a trait with the given items, for a type that has nothing but the released bounds.
 * @param {Syntax} syntax
 * @param {number} id
 * @param {Trait} trait
 * @param {Item[]} items
 */
function implementation(syntax, id, trait, items) {
  const scope = syntax.scope(trait.generics);
  const types = items.filter(({ inner }) => inner.assoc_type);
  const params = ['Any', ...types.map(({ name }) => `Own${name}`)];
  const bounds = [
    ...scope.where,
    `Self: ${syntax.bounds(trait.bounds)}`,
    ...types.map(({ name, inner }) => `Own${name}: ${syntax.bounds(inner.assoc_type?.bounds ?? [])}`),
  ].filter((bound) => !bound.endsWith(': '));

  const own = `Own${angled(params)}`;
  const head = `impl${angled([...scope.params, ...params])} ${syntax.name(id)}${angled(scope.args)} for ${own}${where(bounds)}`;
  const body = items.map((item) => `\n    ${member(syntax, item)}`).join('');
  return check(syntax.scope(), '()', `struct ${own}(*const ${tuple(params)}); ${head} {${body}\n}`);
}

/**
 * Writes an item of such an implementation.
 * @param {Syntax} syntax
 * @param {Item} item
 */
function member(syntax, { name, inner }) {
  if (inner.assoc_const) return `const ${name}: ${syntax.type(inner.assoc_const.type)} = panic!();`;
  if (!inner.function) return `type ${name} = Own${name};`;
  const { sig, generics, header } = inner.function;
  const scope = syntax.scope(generics);
  const params = sig.inputs.map(([param, type]) => `${param === 'self' ? param : '_'}: ${syntax.type(type)}`);
  const signature = `${name}${angled(scope.params)}(${params.join(', ')})${syntax.result(sig.output)}`;
  return `${header.is_async ? 'async ' : ''}fn ${signature}${where(scope.where)} { loop {} }`;
}

/**
 * Checks that a trait can be the type of an object.
 * @param {Syntax} syntax
 * @param {number} id
 * @param {Trait} trait
 * @param {Item[]} items
 */
function objectCheck(syntax, id, trait, items) {
  const scope = syntax.scope(trait.generics);
  const types = items.filter(({ inner }) => inner.assoc_type).map(({ name }) => name);
  const object = syntax.name(id) + angled([...scope.args, ...types.map((name) => `${name} = Own${name}`)]);
  return check({ ...scope, params: [...scope.params, ...types.map((name) => `Own${name}`)] }, `(_: &dyn ${object})`, '');
}

/**
 * Returns the bound that an `impl` of a trait fulfils, with its associated types.
 * @param {Syntax} syntax
 * @param {Impl} impl
 */
export function fulfilledBound(syntax, impl) {
  const isPromised = (/** @type {Item} */ item) => item.inner.assoc_type && !isHidden(item) && syntax.canName(item.inner.assoc_type.type);
  const types = impl.items.map((id) => syntax.crate.index[id]).filter(isPromised);
  const constraints = types.map(({ name, inner }) => `${name} = ${syntax.type(inner.assoc_type?.type ?? {})}`);
  return syntax.path(impl.trait ?? { id: -1 }, constraints);
}

/**
 * Checks that a type has bounds.
 * @param {Scope} scope
 * @param {string} type
 * @param {string} bounds
 */
export function boundCheck(scope, type, bounds) {
  if (!bounds) return [];
  const demand = [...scope.where, `${type}: ${bounds}`];
  // The compiler checks a bound without parameters where it is written, and others at a call.
  if (scope.params.length === 0) return [check({ ...scope, where: demand }, '()', '')];
  return [check(scope, '()', `fn demand${angled(scope.params)}()${where(demand)} {} demand${turbofish(scope)}()`)];
}
