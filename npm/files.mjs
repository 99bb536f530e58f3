// Lists the files of the built site.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Returns the files in a folder and below it, as relative paths with `/`.
 * @param {string} folder
 * @returns {string[]}
 */
export function filesIn(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (!entry.isDirectory()) return [entry.name];
    return filesIn(join(folder, entry.name)).map((file) => `${entry.name}/${file}`);
  });
}
