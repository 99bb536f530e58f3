// Prints the size of a first visit, uncompressed and as a browser downloads it (gzip), and the hashes
// of the site's inline scripts for the content security policy of a host.
// Usage: node xtask/sizes.mjs DIRECTORY
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { scriptHashes } from './hashes.mjs';
import { isLater } from './later.mjs';

const directory = process.argv[2] ?? 'dist';

const rows = readdirSync(directory, { recursive: true })
  .map((file) => join(directory, file))
  .filter((path) => statSync(path).isFile() && !isLater(path))
  .map((path) => {
    const bytes = readFileSync(path);
    return { path, bytes: bytes.length, gzip: gzipSync(bytes).length };
  })
  .sort((a, b) => b.gzip - a.gzip);

const sum = (key) => rows.reduce((total, file) => total + file[key], 0);
rows.push({ path: 'first visit', bytes: sum('bytes'), gzip: sum('gzip') });
console.log(`${'bytes'.padStart(10)}${'gzip'.padStart(10)}`);
for (const { path, bytes, gzip } of rows) {
  console.log(`${String(bytes).padStart(10)}${String(gzip).padStart(10)}  ${path}`);
}

console.log(scriptHashes(directory).join('\n'));
