// Stops a strict node where a forgotten `()` or `await` would silently give `undefined`, 0 or true.

import { stop } from './errors.js';
import { settings } from './host.js';

/**
 * Lets `node.peers.length` and the like stop the node.
 * @type {(name: string, call: Function) => void}
 */
export function requireBrackets(name, call) {
  const refuse = () => stop(`${name} is a function; call it with ()`);
  const others = new Proxy(Function.prototype, {
    get(plain, key) {
      const isOfList = typeof key === 'symbol' ? key === Symbol.iterator : key === 'length' || !(key in plain);
      return isOfList && key !== 'then' ? refuse() : Reflect.get(plain, key);
    },
    // That is `for (… in node.peers)`.
    ownKeys(plain) {
      refuse();
      return Reflect.ownKeys(plain);
    },
  });
  Reflect.deleteProperty(call, 'length');
  Object.setPrototypeOf(call, others);
}

/** Lets the usual fields of an answer stop the node when they are read from a promise. */
export function requireAwait() {
  for (const key of ['type', 'body', 'value']) {
    Object.defineProperty(Promise.prototype, key, {
      get: () => stop(`a promise has no \`${key}\`; put \`await\` before the call that returns it`),
      set(value) {
        Object.defineProperty(this, key, { value, writable: true, enumerable: true, configurable: true });
      },
      configurable: true,
    });
  }
}

/** @param {unknown} holds The first argument of `console.assert`. A node may also ask whether a callback exists. */
export function checkCondition(holds) {
  if (typeof holds !== 'function' || !(settings.isObserver || settings.assertsArrow)) return;
  stop('console.assert needs a condition, but got a function, which counts as true');
}
