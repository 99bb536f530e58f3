// Bundles the search of the home page with its libraries.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';

const bundle = (/** @type {import('esbuild').BuildOptions} */ options) =>
  buildSync({ entryPoints: ['src/site/search/field.js'], bundle: true, minify: true, target: 'es2023', ...options });

/**
 * Writes `search.js`.
 * @param {string} directory The built page.
 */
export function writeSearch(directory) {
  bundle({ outfile: join(directory, 'search.js') });
}

/**
 * Returns the npm packages that the bundle contains, each with the text of its licence.
 * @returns {{ name: string, version: string, license: string, notice: string }[]}
 */
export function searchPackages() {
  const inputs = Object.keys(bundle({ write: false, metafile: true }).metafile?.inputs ?? {});
  const folders = new Set(inputs.flatMap((input) => input.match(/^.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
  return [...folders].sort().map((folder) => {
    const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
    if (!file) throw new Error(`${name} (${license}) has no licence file in ${folder}`);
    return { name, version, license, notice: readFileSync(join(folder, file), 'utf8').trim() };
  });
}
