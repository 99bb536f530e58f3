// Errors with one of Maelstrom's codes belong to a protocol. All others are mistakes in the code.

import { emit, settings } from './host.js';
import { inspect, log } from './inspect.js';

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
 * @param {any} error
 */
export function uncaught(error) {
  if (typeof error?.code === 'number') log(`uncaught error ${error.code}: ${textOf(error)}`);
  else if (error instanceof Error) stop(`${error.name}: ${error.message}`, placeOf(error));
  else stop(`it threw ${inspect(error)}`);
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
