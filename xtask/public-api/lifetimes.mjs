// Names the elided lifetimes that a check cannot elide.

/** @import { Impl, Signature } from './rustdoc.mjs' */

export const RECEIVER = "'this";
const HEADER = "'any";

/**
 * Names the lifetimes in the header of an `impl`, such as `impl Display for Quote<'_>`.
 * @param {Impl} impl
 * @returns {Impl}
 */
export function nameHeaderLifetimes(impl) {
  const header = withLifetime({ for: impl.for, trait: impl.trait }, HEADER);
  if (!JSON.stringify(header).includes(HEADER)) return impl;
  const params = [{ name: HEADER, kind: { lifetime: { outlives: [] } } }, ...impl.generics.params];
  return { ...impl, ...header, generics: { ...impl.generics, params } };
}

/**
 * Names the lifetime that the result borrows, because the rule for `&self` applies only to methods.
 * @param {Signature} sig
 */
export function nameReceiverLifetime(sig) {
  const inputs = sig.inputs.map(([, type]) => type);
  const output = withLifetime(sig.output, RECEIVER);
  const receiver = sig.inputs[0]?.[0] === 'self' ? inputs[0].borrowed_ref : undefined;
  if (!receiver) return { inputs, output: sig.output, isNamed: false };

  if (receiver.lifetime) return { inputs, output: withLifetime(sig.output, receiver.lifetime), isNamed: false };
  if (!JSON.stringify(output).includes(RECEIVER)) return { inputs, output, isNamed: false };
  return { inputs: [{ borrowed_ref: { ...receiver, lifetime: RECEIVER } }, ...inputs.slice(1)], output, isNamed: true };
}

/** @param {unknown} types */
export function hasElidedLifetime(types) {
  return JSON.stringify(withLifetime(types, RECEIVER)) !== JSON.stringify(types);
}

/**
 * Replaces the elided lifetimes of a type, except in `fn(…)` and `Fn(…)`, which bind their own.
 * @template T
 * @param {T} type
 * @param {string} lifetime
 * @returns {T}
 */
export function withLifetime(type, lifetime) {
  /** @type {(value: unknown, key?: string) => unknown} */
  const replace = (value, key) => {
    if (value === "'_") return lifetime;
    if (typeof value !== 'object' || !value || key === 'function_pointer' || key === 'parenthesized') return value;
    if (Array.isArray(value)) return value.map((part) => replace(part));
    const copy = Object.fromEntries(Object.entries(value).map(([name, part]) => [name, replace(part, name)]));
    return key === 'borrowed_ref' ? { ...copy, lifetime: copy.lifetime ?? lifetime } : copy;
  };
  return /** @type {T} */ (replace(type));
}
