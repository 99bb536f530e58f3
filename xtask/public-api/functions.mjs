// Checks of functions, constants and statics.

import { hasElidedLifetime, nameReceiverLifetime, RECEIVER, withLifetime } from './lifetimes.mjs';
import { check, turbofish } from './syntax.mjs';

/** @import { Fn, Generics, Type } from './rustdoc.mjs' */
/** @import { Scope, Syntax } from './syntax.mjs' */

/**
 * Checks the signature of a function or a method.
 * @param {Syntax} syntax
 * @param {string} path
 * @param {Fn} fn
 * @param {Generics[]} outer Those of its `impl` or trait.
 */
export function functionChecks(syntax, path, { sig, generics, header }, ...outer) {
  if (!syntax.canName(generics)) {
    console.error(`${path} needs a check by hand, because a trait in its bounds has no public path`);
    return [];
  }
  const scope = syntax.scope(...outer, generics);
  const callee = path + turbofish(syntax.scope(generics));
  const { inputs, output, isNamed } = nameReceiverLifetime(sig);
  if (isNamed) scope.params.unshift(RECEIVER);
  if (!syntax.canName(sig)) {
    const types = inputs.map((type) => syntax.inferred(type));
    // A result cannot borrow from a parameter that is written as `_`.
    const lacksLender = hasElidedLifetime(output) && !hasElidedLifetime(inputs.filter((type) => syntax.canName(type)));
    const pointer = `fn(${types.join(', ')}) -> ${lacksLender ? '_' : syntax.inferred(output ?? { tuple: [] })}`;
    // The receiver as a parameter implies that its type outlives the reference.
    return [check(scope, isNamed ? `(_: ${types[0]})` : '()', `let _: ${pointer} = ${callee};`)];
  }

  // Naming the function without a type fails if it gains a generic parameter. Such a parameter
  // would make an argument like `x.into()` ambiguous.
  const named = hasImplTrait(inputs) ? '' : `let _ = ${callee}; `;
  const params = inputs.map((type, place) => `a${place}: ${syntax.type(type)}`);
  const call = `${callee}(${inputs.map((_, place) => `a${place}`).join(', ')})`;
  const forward = (/** @type {string} */ body) => check(scope, `(${params.join(', ')})${syntax.result(output)}`, body);

  if (header.is_async) return [`async ${forward(`${named}${call}.await`)}`];
  const constant = header.is_const ? [`const ${forward(call)}`] : [];
  if (hasImplTrait([inputs, output])) return [forward(named + call), ...constant];
  // Unlike a call, a function pointer allows no coercion of the arguments or the result.
  return [check(scope, `() -> fn${syntax.call(inputs, output)}`, `let _ = ${callee}; ${callee}`), ...constant];
}

/**
 * Checks the type of a constant. The tuple prevents coercions. If other crates cannot write the
 * type, this checks that the constant exists.
 * @param {Syntax} syntax
 * @param {Scope} scope
 * @param {string} path
 * @param {Type} type
 */
export function constantCheck(syntax, scope, path, type) {
  if (!syntax.canName(type)) return check(scope, '()', `let _ = ${path};`);
  return `const ${check(scope, `() -> (${syntax.type(withLifetime(type, "'static"))},)`, `let it = (${path},); it`)}`;
}

/**
 * Checks the type of a static.
 * @param {Syntax} syntax
 * @param {string} path
 * @param {Type} type
 */
export function staticCheck(syntax, path, type) {
  return constantCheck(syntax, syntax.scope(), `&${path}`, { borrowed_ref: { type, lifetime: null, is_mutable: false } });
}

/** @param {unknown} types */
const hasImplTrait = (types) => JSON.stringify(types).includes('"impl_trait":');
