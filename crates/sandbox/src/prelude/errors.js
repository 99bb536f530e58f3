// Errors with one of Maelstrom's codes belong to a protocol. All others are mistakes in the code.

import { emit, settings } from './host.js';
import { inspect, log } from './inspect.js';

// Two of Maelstrom's codes. Both leave open whether the request took effect.
export const TIMEOUT = 0;
export const CRASH = 13;

/** The innermost line and column of the code in a stack trace. */
const PLACE = /\bcode\.js:(\d+:\d+)/;
/** The same in the observer, whose code has the name of all that `eval` compiles. */
const PLACE_IN_OBSERVER = /<input>:(\d+:\d+)/;

/** @param {any} error */
export const placeOf = (error) => (settings.isObserver ? PLACE_IN_OBSERVER : PLACE).exec(`${error?.stack}`)?.[1];

export class RpcError extends Error {
  name = 'RpcError';
  /** With this, the error can be passed on as the body of a reply. */
  type = 'error';

  /**
   * @param {number} code
   * @param {string} text
   */
  constructor(code, text) {
    super(text);
    this.code = code;
    this.text = text;
  }
}

/**
 * Stops the node for good. No `catch` sees this.
 * @param {string} message
 * @param {string} place Without one, the host takes the line that is running.
 */
export function stop(message, place = '') {
  emit('fault', place, message);
}

/**
 * Logs an error that has a code, and stops the node at any other.
 * @param {unknown} thrown
 */
export function uncaught(thrown) {
  const error = causeOf(thrown);
  if (typeof error?.code === 'number') log(`uncaught error ${error.code}: ${textOf(error)}`);
  else stopAt(error);
}

/** @param {unknown} error */
export function stopAt(error) {
  if (error instanceof Error) stop(describe(error), placeOf(error));
  else stop(`it threw ${inspect(error)}`);
}

/**
 * Looks into the error of `Promise.any`: at a mistake if it holds one, or else at all its codes together.
 * @param {any} error
 * @returns {any}
 */
export function causeOf(error) {
  if (!(error instanceof AggregateError) || error.message || 'code' in error) return error;
  const errors = error.errors.map(causeOf);
  const mistake = errors.findIndex((it) => typeof it?.code !== 'number');
  if (mistake >= 0) return errors[mistake];
  const text = errors.map(textOf).join('; ') || 'Promise.any got no promises';
  if (!settings.isStrict || errors.length === 0) return Object.assign(error, { message: text });
  const { code } = errors[0];
  return new RpcError(errors.every((it) => it.code === code) ? code : CRASH, text);
}

/**
 * A built-in that misses its callback says `not a function`, as if it were none itself.
 * @param {Error} error
 */
export function describe({ name, message, stack }) {
  const builtIn = message === 'not a function' && /^ *at (\S+) \(native\)/.exec(`${stack}`)?.[1];
  return `${name}: ${builtIn ? `${builtIn}(…) needs a function as its argument` : message}`;
}

/** @param {Record<string, unknown>} error */
export function textOf(error) {
  return String(error.text ?? error.message ?? 'no reason given');
}

/** @type {(expectation: string, value: unknown) => TypeError} */
export const misuse = (expectation, value) => new TypeError(`${expectation}, but got ${inspect(value, 80, 1)}`);

/**
 * Freezes a part of the interface, and stops the node at a misspelt member or a forgotten call. The
 * `catch` of a retry would hide an exception.
 * @template {object} T
 * @param {string} name
 * @param {T} members
 * @returns {Readonly<T>}
 */
export function sealed(name, members) {
  const others = new Proxy({}, {
    get(plain, key) {
      // `await` and JSON ask every object for these two.
      if (typeof key === 'symbol' || key in plain || key === 'then' || key === 'toJSON') return Reflect.get(plain, key);
      return stop(`${name} has no '${key}', only ${Object.keys(members).join(', ')}`);
    },
  });
  for (const [key, member] of Object.entries(members)) {
    if (typeof member === 'function') member.toString = () => stop(`${name}.${key} is a function; call it with ()`);
  }
  return Object.freeze(Object.setPrototypeOf(members, others));
}
