// Writes the laboratory as one file, `interleave.html`, which works from a disk and without a network.
// Usage: node xtask/copy.mjs DIRECTORY, on a page that Trunk has built.
//
// A browser loads no modules and no files from a disk. So the program's modules become `data:`
// addresses in an import map, and everything else that the page fetches is in the document, compressed.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { UNPUBLISHED } from './parts.mjs';

const directory = process.argv[2] ?? 'dist';
const read = (name) => readFileSync(join(directory, name), 'utf8');
const folder = readdirSync(directory).find((name) => name.startsWith('interleave-'));

const dataUrl = (script) => `data:text/javascript;base64,${Buffer.from(script).toString('base64')}`;

const MODULES = { './interleave.js': 'interleave', './__wasm_split.js': 'interleave/parts' };
const imports = {};
for (const [file, name] of Object.entries(MODULES)) {
  // A development build has no loader of parts.
  if (!existsSync(join(directory, folder, file))) continue;
  let script = read(join(folder, file));
  for (const [path, other] of Object.entries(MODULES)) {
    // In the program's imports the old name stays, because the compiled program refers to it.
    script = script.replaceAll(new RegExp(`from ?"${path}"`, 'g'), `from "${other}"`);
  }
  script = script.replaceAll(/new URL\(([^,()]+), ?import\.meta\.url\)/g, '($1)');
  imports[name] = dataUrl(script);
}

const files = {};
const keep = (name, path) => {
  files[name] = gzipSync(readFileSync(join(directory, path))).toString('base64');
};
for (const file of readdirSync(join(directory, folder))) {
  if (file.endsWith('.wasm') && file !== `split_${UNPUBLISHED}.wasm`) keep(file, join(folder, file));
}
keep('licences.txt', 'licences.txt');

/** Runs in the document before anything else. */
function answerFromDocument(files) {
  const load = async (name) => {
    const bytes = Uint8Array.from(atob(files[name]), (letter) => letter.charCodeAt(0));
    const plain = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
    const type = name.endsWith('.wasm') ? 'application/wasm' : 'text/plain;charset=utf-8';
    return new Response(plain, { headers: { 'content-type': type } });
  };
  const { fetch } = globalThis;
  globalThis.fetch = (what, ...rest) => {
    const name = String(what).split('/').at(-1);
    return name in files ? load(name) : fetch(what, ...rest);
  };
  addEventListener('click', async (event) => {
    const link = event.target.closest?.('a[href="licences.txt"]');
    if (!link) return;
    event.preventDefault();
    location.assign(URL.createObjectURL(await (await load('licences.txt')).blob()));
  });
}

const inline = (text) => text.replaceAll('</script', '<\\/script');
const font = (name) => `data:font/woff2;base64,${readFileSync(join(directory, 'fonts', name)).toString('base64')}`;
const style = (name) => read(name).replaceAll(/fonts\/([\w-]+\.woff2)/g, (_, file) => font(file));

// Links to other pages of the site would lead nowhere.
const before = `<style>.needs-site { display: none !important }</style>
<script type="importmap">${JSON.stringify({ imports })}</script>
<script>(${inline(answerFromDocument.toString())})(${JSON.stringify(files)});</script>`;
const html = read('index.html')
  .replace('<html lang="en"', '<html lang="en" data-place="lab" data-alone="1"')
  .replace(/<link rel="stylesheet" href="\.\/(style-[^"]+)"\s*\/?>/, (_, name) => `<style>${style(name)}</style>`)
  // The other style sheet is for pages without the program.
  .replaceAll(/<link rel="(?:modulepreload|preload|stylesheet)"[^>]*>/g, '')
  .replace(/import\(new URL\('[^']+interleave\.js', document\.baseURI\)\.href\)/, "import('interleave')")
  .replace(/'[^']+interleave_bg\.wasm'/, "'interleave_bg.wasm'")
  .replace(/\.\/editor-\w+\.js/, (name) => dataUrl(read(name)))
  // A function, because `$&` in the scripts would have a meaning otherwise.
  // Browsers look for the encoding only at the beginning of a document.
  .replace(/<meta charset[^>]*>/, (charset) => `${charset}\n${before}`);
writeFileSync(join(directory, 'interleave.html'), html);
