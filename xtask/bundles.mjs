// Bundles the scripts of the site's pages, and the editor of code.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { buildSync } from 'esbuild';

const SEARCH = 'src/site/search/field.js';
const EDITOR = 'src/ui/code/editor/main.js';

const bundle = (/** @type {import('esbuild').BuildOptions} */ options) =>
  buildSync({ bundle: true, minify: true, target: 'es2023', ...options, metafile: true });

/**
 * Writes `search.js` and `pages.js`.
 * @param {string} directory The built page.
 */
export function writeScripts(directory) {
  bundle({ entryPoints: [SEARCH], outfile: join(directory, 'search.js') });
  bundle({ entryPoints: ['src/site/pages.js'], outfile: join(directory, 'pages.js'), format: 'esm' });
}

/**
 * Writes the editor, under a name that changes with its contents.
 * @param {string} directory The built page.
 * @returns {string} The name of the file.
 */
export function writeEditor(directory) {
  const { metafile } = bundle({ entryPoints: [EDITOR], outdir: directory, entryNames: 'editor-[hash]' });
  return basename(Object.keys(metafile.outputs)[0]);
}

/**
 * Returns the npm packages that the bundles contain, each with the text of its licence.
 * @returns {{ name: string, version: string, license: string, notice: string }[]}
 */
export function bundledPackages() {
  const inputs = [SEARCH, EDITOR].flatMap((entry) => Object.keys(bundle({ entryPoints: [entry], write: false }).metafile.inputs));
  const folders = new Set(inputs.flatMap((input) => input.match(/^.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
  return [...folders].sort().map((folder) => {
    const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
    if (!file) throw new Error(`${name} (${license}) has no licence file in ${folder}`);
    return { name, version, license, notice: readFileSync(join(folder, file), 'utf8').trim() };
  });
}
