// Reads what the guards of the earlier releases promise.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Returns the text of all guards, with the name `check` for every function.
 * @param {string} folder
 */
export function readGuards(folder) {
  const files = readdirSync(folder).filter((name) => name.startsWith('release_'));
  return files.map((name) => readFileSync(join(folder, name), 'utf8')).join('').replace(/fn check\d+/g, 'fn check');
}

/**
 * Returns the paths that the guards import, without the name of the crate.
 * @param {string} guards
 */
export function releasedPaths(guards) {
  const imports = [...guards.matchAll(/use interleave::([\w:]*)\{(.*?) as _\};/g)];
  return new Set(imports.flatMap(([, module, names]) => names.split(' as _, ').map((name) => module + name)));
}
