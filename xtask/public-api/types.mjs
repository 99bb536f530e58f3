// Checks of the fields of structs, the variants of enums, and other names for a type.

import { fieldsOf, isHidden } from './rustdoc.mjs';
import { angled, check, tuple } from './syntax.mjs';

/** @import { Generics, Item, Shape, Type } from './rustdoc.mjs' */
/** @import { Syntax } from './syntax.mjs' */

/**
 * Checks a struct or an enum by a `match`, which has `..` and `_` only where other crates need them,
 * and in place of hidden fields and variants.
 * @param {Syntax} syntax
 * @param {Item} item
 * @param {Generics} generics
 */
export function shapeCheck(syntax, item, generics) {
  const name = syntax.name(item.id);
  const variants = item.inner.enum?.variants.map((id) => syntax.crate.index[id]);
  const documented = variants?.filter((variant) => !isHidden(variant));
  const arms = documented?.map((variant) => arm(syntax, `${name}::${variant.name}`, variant)) ?? [arm(syntax, name, item)];
  if (variants && (isNonExhaustive(item) || variants.some(isHidden))) arms.push('_ => {}');

  const scope = syntax.scope(generics);
  const body = `match *it {${arms.map((text) => `\n    ${text}`).join('')}\n}`;
  return check(scope, `(it: &mut ${name}${angled(scope.args)})`, body);
}

/**
 * Checks that a path names a given type.
 * @param {Syntax} syntax
 * @param {string} path
 * @param {Generics} generics
 * @param {Type} type
 */
export function aliasCheck(syntax, path, generics, type) {
  const scope = syntax.scope(generics);
  // An alias such as `<P as Protocol>::Service` does not declare the bounds that it needs.
  for (let member = type.qualified_path; member; member = member.self_type.qualified_path) {
    if (member.self_type.generic) scope.where.push(`${member.self_type.generic}: ${syntax.path(member.trait)}`);
  }
  return check(scope, `(it: (*mut ${path}${angled(scope.args)},)) -> (*mut ${syntax.operand(type)},)`, 'it');
}

/**
 * Writes the arm for a struct or a variant. A tuple of `&mut` allows no coercion and no subtype.
 * @param {Syntax} syntax
 * @param {string} path
 * @param {Item} item
 */
function arm(syntax, path, item) {
  const shape = /** @type {Shape} */ ((item.inner.struct ?? item.inner.variant)?.kind);
  const all = fieldsOf(syntax.crate, shape);
  const isVisible = (/** @type {Item} */ field) => (item.inner.variant || field.visibility === 'public') && !isHidden(field);
  const visible = all.filter((field) => field !== undefined).filter(isVisible);
  const isOpen = visible.length === all.length && !isNonExhaustive(item);

  const bindings = visible.map((_, place) => `ref mut f${place}`);
  const named = visible.map(({ name }, place) => `${name}: ${bindings[place]}`);
  let pattern = `${path} { ${[...named, ...(isOpen ? [] : ['..'])].join(', ')} }`;
  if (isOpen && typeof shape === 'string') pattern = path;
  else if (isOpen && typeof shape !== 'string' && shape.tuple) pattern = `${path}(${bindings.join(', ')})`;
  if (visible.length === 0) return `${pattern} => {}`;

  const types = visible.map(({ inner }) => `&mut ${syntax.inferred(inner.struct_field ?? {})}`);
  return `${pattern} => { let all = ${tuple(visible.map((_, place) => `f${place}`))}; let _: ${tuple(types)} = all; }`;
}

/** @param {Item} item */
const isNonExhaustive = (item) => item.attrs.includes('non_exhaustive');
