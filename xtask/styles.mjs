// Joins the style sheets of static/css into one file of the built page.

import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';

/** @param {string} name */
const read = (name) => readFileSync(new URL(`../static/css/${name}`, import.meta.url), 'utf8');

/**
 * Writes the style sheet without comments and white space, under a name that changes with its contents.
 * @param {string} directory The built page.
 * @returns {string} The name of the file.
 */
export function writeStyles(directory) {
  const joined = read('index.css').replaceAll(/^@import '([\w-]+\.css)';$/gm, (_, name) => read(name));
  const sheet = transformSync(joined, { loader: 'css', minifyWhitespace: true, charset: 'utf8' }).code;
  const name = `style-${createHash('sha256').update(sheet).digest('hex').slice(0, 16)}.css`;
  writeFileSync(join(directory, name), sheet);
  return name;
}
