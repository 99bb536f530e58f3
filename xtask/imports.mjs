// Makes the names of the functions that the program imports from its script compress better.
//
// Both files have each name, which ends in a hash that gzip cannot shorten. A number of the same length
// tells the functions apart as well, and leaves every offset in the program as it is.

import { readFileSync, writeFileSync } from 'node:fs';

const NAME = /(?<=__wbg_)\w+_[\da-f]{16}/g;

/**
 * Replaces the names in a program and in its script.
 * @param {string} program The path of the Wasm file.
 * @param {string} script The path of its script.
 */
export function numberImports(program, script) {
  /** @type {Map<string, string>} */
  const numbers = new Map();
  for (const path of [program, script]) {
    const numbered = readFileSync(path, 'latin1').replaceAll(NAME, (name) => {
      const number = numbers.get(name) ?? String(numbers.size).padStart(name.length, '0');
      numbers.set(name, number);
      return number;
    });
    writeFileSync(path, numbered, 'latin1');
  }
}
