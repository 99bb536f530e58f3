// Puts similar functions of a program next to each other, because gzip finds only repetitions within 32 KB.
//
// The next function is always the one that shares most of its byte sequences with the latest ones.
// Binaryen moves the functions: this script only names them in the new order.

import { readFileSync, writeFileSync } from 'node:fs';
import binaryen from 'binaryen';
import { leb128 } from './parts.mjs';

/** The length of the sequences that are compared. */
const LENGTH = 6;
/** A sequence in more functions than this is near in any order. */
const COMMON = 60;
/** The latest functions are those within this many bytes. */
const WINDOW = 16_000;
/** Added to the length of each function, so that a tiny one does not win with a single sequence. */
const HANDICAP = 60;

const CODE_SECTION = 10;

/** @param {string} path An optimized Wasm file, which has no names. */
export function orderFunctions(path) {
  const program = readFileSync(path);
  const imports = WebAssembly.Module.imports(new WebAssembly.Module(program));
  const first = imports.filter(({ kind }) => kind === 'function').length;
  const module = binaryen.readBinary(Buffer.concat([program, nameSection(first, ranks(bodies(program)))]));
  module.runPasses(['reorder-functions-by-name']);
  // Reading has added locals, which these settings remove again.
  binaryen.setOptimizeLevel(2);
  binaryen.setShrinkLevel(2);
  binaryen.setGenerateStackIR(true);
  binaryen.setOptimizeStackIR(true);
  writeFileSync(path, module.emitBinary());
  module.dispose();
}

/**
 * Returns the new place of each function.
 * @param {Buffer[]} functions
 * @returns {number[]}
 */
function ranks(functions) {
  const sequences = sharedSequences(functions);
  const scores = new Float64Array(functions.length);
  const count = (/** @type {number} */ index, /** @type {1 | -1} */ by) => {
    for (const sequence of sequences[index]) {
      const wasNear = sequence.near > 0;
      sequence.near += by;
      if (wasNear === sequence.near > 0) continue;
      for (const user of sequence.users) scores[user] += by / (functions[user].length + HANDICAP);
    }
  };
  const [places, latest] = /** @type {number[][]} */ ([[], []]);
  for (let place = 0, bytes = 0; place < functions.length; place += 1) {
    const next = scores.indexOf(scores.reduce((one, other) => Math.max(one, other)));
    [places[next], scores[next]] = [place, -Infinity];
    count(next, 1);
    latest.push(next);
    bytes += functions[next].length;
    while (bytes - functions[latest[0]].length > WINDOW) {
      bytes -= functions[latest[0]].length;
      count(latest[0], -1);
      latest.shift();
    }
  }
  return places;
}

/** @typedef {{ users: number[], near: number }} Sequence Its functions, and how many of them are among the latest. */

/**
 * Returns the sequences that each function shares with a few others.
 * @param {Buffer[]} functions
 * @returns {Sequence[][]}
 */
function sharedSequences(functions) {
  /** @type {Map<number, Sequence>} */
  const known = new Map();
  const all = functions.map((body, index) => {
    const own = [];
    for (let at = 0; at + LENGTH <= body.length; at += 1) {
      const bytes = body.readUIntBE(at, LENGTH);
      const sequence = known.get(bytes) ?? { users: [], near: 0 };
      if (sequence.users.at(-1) === index) continue;
      sequence.users.push(index);
      known.set(bytes, sequence);
      own.push(sequence);
    }
    return own;
  });
  return all.map((own) => own.filter(({ users }) => users.length > 1 && users.length <= COMMON));
}

/**
 * @param {Buffer} program
 * @returns {Buffer[]} The code of each function.
 */
function bodies(program) {
  let at = 8;
  const number = () => {
    for (let value = 0, shift = 0; ; shift += 7) {
      value |= (program[at] & 0x7f) << shift;
      if (program[at++] < 0x80) return value;
    }
  };
  const take = (/** @type {number} */ length) => program.subarray(at, (at += length));
  while (program[at++] !== CODE_SECTION) {
    take(number());
    if (at >= program.length) return [];
  }
  number();
  return Array.from({ length: number() }, () => take(number()));
}

/**
 * Returns a section that names each function after its place.
 * @param {number} first The index of the first function that is not imported.
 * @param {number[]} places
 * @returns {Buffer}
 */
function nameSection(first, places) {
  const sized = (/** @type {Buffer[]} */ parts) => [leb128(Buffer.concat(parts).length), ...parts];
  const name = (/** @type {number} */ place) => sized([Buffer.from(`f${String(place).padStart(6, '0')}`)]);
  const names = places.flatMap((place, index) => [leb128(first + index), ...name(place)]);
  const content = [Buffer.from('\x04name\x01'), ...sized([leb128(places.length), ...names])];
  return Buffer.concat([Buffer.from([0]), ...sized(content)]);
}
