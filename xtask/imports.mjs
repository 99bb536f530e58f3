// Makes the names of the functions that the program imports from its script compress better.
//
// wasm-bindgen ends each name in a hash, which both files repeat and gzip cannot shorten. A number of the
// same length tells the names apart as well, and leaves every offset in the program as it is.

import { readFileSync, writeFileSync } from 'node:fs';

const HASH = /(?<=__wbg_\w+_)[\da-f]{16}/g;

/**
 * Replaces the hashes in a program and in its script.
 * @param {string} program The path of the Wasm file.
 * @param {string} script The path of its script.
 */
export function numberImports(program, script) {
  /** @type {Map<string, string>} */
  const numbers = new Map();
  for (const path of [program, script]) {
    const numbered = readFileSync(path, 'latin1').replaceAll(HASH, (hash) => {
      const number = numbers.get(hash) ?? String(numbers.size).padStart(hash.length, '0');
      numbers.set(hash, number);
      return number;
    });
    writeFileSync(path, numbered, 'latin1');
  }
}
