// Makes the home page and the pages of lessons, systems and scenarios for a built page, by running
// the page's own program. `src/ui/site.rs` is the other side.

import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { deserialize, serialize } from 'node:v8';

/** What the pages are made from, besides `index.html`. */
const SOURCES = ['Cargo.lock', 'Cargo.toml', 'build.rs', 'crates', 'docs', 'src'];
/** The laboratory's own code, of which the pages contain nothing. */
const UI = join('src', 'ui');

/**
 * @typedef {object} Site
 * @property {string} program The name of the program's folder, which the pages contain.
 * @property {number} pages Their number.
 * @property {Map<string, Uint8Array>} files
 */

/**
 * @param {string} page The built page.
 * @param {string} program The name of the folder of its program.
 * @returns {Promise<Site>}
 */
export async function makeSite(page, program) {
  // Node.js fetches no files.
  globalThis.fetch = async (url) =>
    new Response(readFileSync(/** @type {URL} */ (url)), { headers: { 'content-type': 'application/wasm' } });

  const files = new Map();
  const read = (/** @type {string} */ name) => readFileSync(join(page, name), 'utf8');
  const write = (/** @type {string} */ name, /** @type {Uint8Array} */ bytes) => files.set(name, bytes);
  const { initSync } = await import(pathToFileURL(join(page, program, 'interleave.js')).href);
  const pages = await new Promise((resolve, reject) => {
    Object.assign(globalThis, { interleaveBuild: { read, write, resolve, reject } });
    initSync({ module: readFileSync(join(page, program, 'interleave_bg.wasm')) });
  });
  return { program, pages, files };
}

/**
 * Returns the site of the last build if only `src/ui` has changed since, and otherwise makes it. Making it
 * takes longer than compiling such a change.
 * @param {{ root: string, cache: string, template: string, begunMs: number }} build The project's folder,
 *   the file that keeps the site, `index.html` without the program's name, and when this build began.
 * @param {() => Promise<Site>} make
 * @returns {Promise<Site>}
 */
export async function cachedSite({ root, cache, template, begunMs }, make) {
  const last = existsSync(cache) ? deserialize(readFileSync(cache)) : undefined;
  if (last?.template === template && !SOURCES.some((path) => hasChanged(root, path, last.begunMs))) return last.site;

  const site = await make();
  // An interrupted build must not leave half a file.
  writeFileSync(`${cache}.new`, serialize({ template, begunMs, site }));
  renameSync(`${cache}.new`, cache);
  return site;
}

/**
 * @param {string} root
 * @param {string} path A file, or a folder, whose own time tells of a deleted file.
 * @param {number} sinceMs
 * @returns {boolean}
 */
function hasChanged(root, path, sinceMs) {
  if (path === UI) return false;
  const status = statSync(join(root, path), { throwIfNoEntry: false });
  if (!status || status.mtimeMs >= sinceMs) return true;
  if (!status.isDirectory()) return false;
  return readdirSync(join(root, path)).some((name) => hasChanged(root, join(path, name), sinceMs));
}

/**
 * @param {Site} site
 * @param {string} page The built page.
 * @param {string} program The name of the folder of its program.
 */
export function writeSite(site, page, program) {
  for (const [name, bytes] of site.files) {
    const isPage = name.endsWith('.html');
    mkdirSync(dirname(join(page, name)), { recursive: true });
    writeFileSync(join(page, name), isPage ? Buffer.from(bytes).toString().replaceAll(site.program, program) : bytes);
  }
}
