// Completes the page that Trunk has built. Trunk runs this as its `post_build` hook.
//
// Trunk's program is one file. In a release build the engines and all else that `part!` marks get
// files of their own here. The service worker gets the list of all files.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeEditor, writeScripts } from './bundles.mjs';
import { numberImports } from './imports.mjs';
import { minified, packParts, UNPUBLISHED } from './parts.mjs';
import { cachedSite, makeSite, writeSite } from './site.mjs';
import { sourceAddress } from './source.mjs';
import { writeStyles } from './styles.mjs';

const page = process.env.TRUNK_STAGING_DIR;
const release = process.env.TRUNK_PROFILE === 'release';
const target = join(process.env.CARGO_TARGET_DIR ?? 'target', 'wasm32-unknown-unknown');
const compiled = join(target, 'page', 'interleave.wasm');

const run = (program, ...options) =>
  execFileSync(program, options, { stdio: ['ignore', 'inherit', 'pipe'] });
const edit = (file, change) =>
  writeFileSync(join(page, file), change(readFileSync(join(page, file), 'utf8')));

// The folder `interleave-HASH` replaces `interleave-HASH.js` and `interleave-HASH_bg.wasm`.
const name = readdirSync(page).find((file) => file.endsWith('_bg.wasm')).replace('_bg.wasm', '');
const folder = join(page, name);
mkdirSync(folder);
for (const end of ['.js', '_bg.wasm']) renameSync(folder + end, join(folder, `interleave${end}`));
edit('index.html', (html) => html.replaceAll(name, `${name}/interleave`));

edit('index.html', (html) => html.replace('./style.css', `./${writeStyles(page, 'index.css', 'style')}`));
edit('index.html', (html) => html.replace('./pages.css', `./${writeStyles(page, 'pages.css', 'pages')}`));
edit('index.html', (html) => html.replace('./editor.js', `./${writeEditor(page)}`));

if (release) {
  const main = join(folder, 'interleave.wasm');
  run('wasm-split-cli', compiled, folder, '--out-name=interleave');
  run('wasm-bindgen', main, `--out-dir=${folder}`, '--target=web', '--no-typescript', '--keep-lld-exports');
  rmSync(main);
  run('node', 'xtask/optimize.mjs', folder);
  packParts(folder);
  edit(`${name}/interleave.js`, minified);
  numberImports(join(folder, 'interleave_bg.wasm'), join(folder, 'interleave.js'));
  const stripped = (/** @type {string} */ script) => script.replaceAll(/^ *(\/\/.*|\/\*[^]*?\*\/)\n|^ +/gm, '');
  edit('index.html', (html) => html.replaceAll(/<script>[^]*?<\/script>/g, stripped));
}

// The worker's list contains neither the document and the worker itself nor files that only other
// pages load.
const OTHERS = ['index.html', '404.html', 'sw.js', 'embed.js', 'embed.d.ts'];
const unpublished = join(folder, `split_${UNPUBLISHED}.wasm`);
const files = readdirSync(page, { recursive: true })
  .filter((file) => statSync(join(page, file)).isFile() && !OTHERS.includes(file) && join(page, file) !== unpublished)
  .map((file) => file.replaceAll('\\', '/'));
edit('sw.js', (worker) => worker.replace('FILES = []', `FILES = ${JSON.stringify(files.sort())}`));

// After the worker's list, so that only their readers load them. Only the README shows an animation.
writeScripts(page);
cpSync('docs/pictures', join(page, 'docs/pictures'), { recursive: true, filter: (file) => !file.endsWith('.gif') });

execFileSync('node', ['xtask/copy.mjs', page], { stdio: 'inherit' });

const source = sourceAddress(process.env);
if (source) edit('index.html', (html) => html.replace('</head>', () => `<meta name="source" content="${source}">\n</head>`));

// The home page, and a page for each lesson and scenario. Only the command line can draw the pixels of
// link previews, which a page with an address has.
const { INTERLEAVE_URL: url, RUSTFLAGS, ...env } = process.env;
if (url) {
  const site = ['run', '--quiet', '--locked', '--release', '--bin', 'interleave', '--', 'site', page, '--url', url];
  execFileSync('cargo', site, { stdio: ['ignore', 'inherit', 'inherit'], env });
} else {
  const make = () => makeSite(page, name);
  const template = readFileSync(join(page, 'index.html'), 'utf8').replaceAll(name, '');
  // Trunk creates the folder before it compiles, so an edit during the build counts as a change.
  const build = { root: '.', cache: join(target, 'site.cache'), template, begunMs: statSync(page).birthtimeMs };
  const site = await (release ? make() : cachedSite(build, make));
  writeSite(site, page, name);
  console.log(`${site.pages} pages`);
}
rmSync(unpublished, { force: true });
