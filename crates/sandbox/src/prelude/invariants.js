// A node's part in invariants: it names them, and tells the observer how its shown values change.

import { diff, isSame } from './changes.js';
import { misuse, stop, stopAt } from './errors.js';
import { emit, settings } from './host.js';
import { hasOpened } from './messages.js';
import { readShown } from './show.js';
import { stringify } from './values.js';

/** @typedef {(nodes: any[], memory: any) => unknown} Invariant */

/** @type {Set<string>} */
const named = new Set();
/** @type {unknown[]} The mirror of the values that the observer has. Empty if it has none. */
let mirrors = [];

/** @type {(name: string, check: Invariant) => void} */
export function invariant(name, check) {
  const [title, source] = [titleOf(name, check), String(check)];
  if (source.includes('[native code]')) stop('node.invariant needs a function that is written out in the code');
  if (check.length > 0 && !settings.hasShow) stop('an invariant sees only what nodes show, but the code has no node.show');
  if (named.has(title + source)) return;
  named.add(title + source);
  emit('invariant', title, source);
}

/**
 * Checks the arguments of `node.invariant`, and returns the name as one line.
 * @type {(name: string, check: Invariant) => string}
 */
export function titleOf(name, check) {
  if (typeof name !== 'string' || !name) throw misuse("node.invariant needs a name such as 'one leader' first", name);
  if (Object.prototype.toString.call(check) !== '[object Function]') {
    throw misuse('node.invariant needs a plain function after the name, without `async`', check);
  }
  return name.replace(/\s+/g, ' ');
}

/** The host calls this after each event of a run with invariants. */
export function report() {
  let patch;
  settings.isReporting = true;
  try {
    patch = changes();
  } catch (error) {
    // To go on would leave the node out of every check. But the top level may still reach a declaration.
    if (hasOpened() || !`${error}`.endsWith('is not initialized')) stopAt(error);
    mirrors = [];
    patch = [0];
  }
  settings.isReporting = false;
  if (patch) emit('values', stringify(patch), '');
}

/** A node that cannot show anything yet is left out, so that no invariant trips over its missing values. */
function changes() {
  const values = readShown();
  if (isSame(values, mirrors[0])) return 0;
  const isReady = hasOpened() || Object.keys(values).length > 0;
  return diff(isReady ? [values] : [], mirrors, []);
}
