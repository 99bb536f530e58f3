// The observer: a process beside the nodes, which has their values and checks the invariants.

import { apply, build } from './changes.js';
import { describe, placeOf, stop } from './errors.js';
import { beginCheck, noteFallbacks, noteFields, prototypes, reportLacked } from './evidence.js';
import { emit } from './host.js';
import { inspect, words } from './inspect.js';
import { titleOf } from './invariants.js';
import { self } from './messages.js';
import { checkCondition } from './slips.js';

/** @type {{name: string, check: import('./invariants.js').Invariant, memory: object, hasDecided: boolean}[]} */
const invariants = [];
/** @type {Map<string, any[]>} For each node the mirror of its values, if it has any. */
const mirrors = new Map();
/** The name of the invariant that is being checked. Empty at the top level. */
let current = '';
/** Whether it has called `console.assert` in this check. */
let hasAsserted = false;
/** Whether it has failed in this check. */
let hasFailed = false;
/** @type {Set<string>} The slips that the host has been told of, each with the name of its invariant. */
const slips = new Set();

/** @type {typeof import('./invariants.js').invariant} */
export function keep(name, check) {
  const title = titleOf(name, check);
  noteFallbacks(check);
  invariants.push({ name: title, check, memory: {}, hasDecided: false });
  emit('evidence', 'declared', title);
}

/**
 * Compiles a node's invariant here, where it cannot reach that node's variables.
 * @type {(name: string, place: [source: string, line: number]) => void}
 */
export function adopt(name, [source, line]) {
  const head = `'use strict';${'\n'.repeat(line - 1)}`;
  try {
    keep(name, globalThis.eval(`${head}(${source})`));
  } catch {
    // The source of a method is no expression.
    keep(name, Object.values(globalThis.eval(`${head}({${source}})`))[0]);
  }
}

/** @type {(id: string, patch: import('./changes.js').Patch) => void} */
export function update(id, patch) {
  if (!mirrors.has(id)) mirrors.set(id, []);
  apply(patch, mirrors.get(id) ?? []);
  noteFields(patch);
  checkAll();
}

function checkAll() {
  for (const invariant of invariants) {
    const { name, check, memory } = invariant;
    current = name;
    hasAsserted = hasFailed = false;
    // Each gets copies, so that it may sort them or keep them in its memory.
    const nodes = [];
    for (const id of self.ids) {
      const mirror = mirrors.get(id)?.[0];
      if (!mirror) continue;
      const values = build(mirror, prototypes.object);
      Object.setPrototypeOf(values, null).id = id;
      nodes.push(Object.setPrototypeOf(values, prototypes.node));
    }
    const hasNodes = nodes.length > 0;
    beginCheck(name);
    try {
      const result = check(nodes, memory);
      if (!invariant.hasDecided && hasNodes && (hasAsserted || typeof result === 'boolean')) noteDecision(invariant);
      if (result === false) fail([]);
      if (result === 0 || result === null || result === '' || Number.isNaN(result)) noteSlip('vague');
      if (result && result !== true) stop(`“${name}” must return true, false or nothing, but returns ${inspect(result, 80, 1)}`);
    } catch (error) {
      const hint = error instanceof ReferenceError ? '; an invariant sees only its arguments, so show that value' : '';
      stop(`“${name}” threw ${error instanceof Error ? describe(error) : inspect(error)}${hint}`, placeOf(error));
    }
  }
}

/** @param {(typeof invariants)[number]} invariant It has judged some nodes for the first time. */
function noteDecision(invariant) {
  invariant.hasDecided = true;
  const namesakes = invariants.filter((it) => it.name === invariant.name);
  if (namesakes.every((it) => it.hasDecided)) emit('evidence', 'decided', invariant.name);
}

/** @param {'vague' | 'overlooked-items' | 'no-return' | 'lost-false'} kind What the current invariant has done. */
export function noteSlip(kind) {
  if (slips.has(kind + current)) return;
  slips.add(kind + current);
  emit('evidence', kind, current);
}

/** @type {(holds: unknown, ...values: unknown[]) => void} */
export function assert(holds, ...values) {
  checkCondition(holds);
  // Even an empty list counts as true, and so does a message that stands before its condition.
  hasAsserted ||= !Array.isArray(holds) && !(typeof holds === 'string' && typeof values[0] === 'boolean');
  if (!holds) fail(values);
}

/** @param {unknown[]} values The message. Only the first failure of a check counts. */
function fail(values) {
  if (hasFailed) return;
  hasFailed = true;
  reportLacked();
  emit('assert', current, words(values));
}
