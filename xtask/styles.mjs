// Joins the style sheets of static/css into files of the built page.

import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';

/** @param {string} name */
const read = (name) => readFileSync(new URL(`../static/css/${name}`, import.meta.url), 'utf8');

/**
 * Writes a style sheet without comments and white space, under a name that changes with its contents.
 * @param {string} directory The built page.
 * @param {string} index The file that imports the others.
 * @param {string} prefix The start of the name.
 * @returns {string} The name of the file.
 */
export function writeStyles(directory, index, prefix) {
  const joined = read(index).replaceAll(/^@import '([\w-]+\.css)';$/gm, (_, name) => read(name));
  const sheet = transformSync(joined, { loader: 'css', minifyWhitespace: true, charset: 'utf8' }).code;
  const name = `${prefix}-${createHash('sha256').update(sheet).digest('hex').slice(0, 16)}.css`;
  writeFileSync(join(directory, name), sheet);
  return name;
}
