// Serves the page as a host does, and starts a browser, for tests and programs.

import {
  cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync, symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { basename, delimiter, extname, join, normalize, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { chromium } from 'playwright-core';
import { lag } from './lag.mjs';

export const project = resolve(fileURLToPath(import.meta.url), '../../..');
export const dist = resolve(process.env.INTERLEAVE_DIST ?? join(project, 'dist'));

/** Every scenario of the library: its id and its text. */
export function library() {
  const folder = join(project, 'crates/scenario/library');
  const files = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith('.scenario'));
  return files.map((name) => [basename(name, '.scenario'), readFileSync(join(folder, name), 'utf8')]);
}

/** Scenarios with code, each with a name: the sample runs, and one for each hostile program. */
export function runsWithCode() {
  const files = (kind) => {
    const folder = join(project, 'tests/data/code', kind);
    return readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]);
  };
  const around = (code) => `interleave 1\nown_echo\nat 0.1s c1 echo a\n${code.replaceAll(/^/gm, '| ')}`;
  return [...files('runs'), ...files('hostile').map(([name, code]) => [name, around(code)])];
}

/**
 * Returns a folder with another project's files, as tests/data/README.md describes them, or `undefined` if
 * the test is to be skipped.
 */
export function published(name) {
  const given = process.env.INTERLEAVE_DATA;
  if (given === undefined) return undefined;
  const folder = resolve(project, given);
  if (!existsSync(folder)) {
    throw new Error(`INTERLEAVE_DATA names ${folder}, which is not a folder`);
  }
  const path = join(folder, name);
  return existsSync(path) ? path : undefined;
}

/** Returns a temporary copy of the page, for a test that publishes another version of it. */
export function copyOfPage() {
  const directory = mkdtempSync(join(tmpdir(), 'interleave-'));
  process.on('exit', () => rmSync(directory, { recursive: true }));
  // Links are much faster than copies of the many files that no test changes.
  for (const entry of readdirSync(dist, { withFileTypes: true })) {
    const [from, to] = [join(dist, entry.name), join(directory, entry.name)];
    if (entry.isDirectory()) symlinkSync(from, to, 'junction');
    else cpSync(from, to);
  }
  return directory;
}

/** Publishes the next version into such a copy: the same program under another name. Returns the name. */
export function publish(directory) {
  const program = readdirSync(directory).find((name) => name.startsWith('interleave-'));
  const renamed = program.replace('interleave-', 'interleave-f');
  renameSync(join(directory, program), join(directory, renamed));
  for (const name of ['index.html', 'sw.js']) {
    const file = join(directory, name);
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(program, renamed));
  }
  return renamed;
}

// The headless shell is first: it opens a page with about half the work of a full browser.
const BROWSERS = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'chrome',
];
const BROWSER_FLAGS = [
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // As in a full browser, a sandboxed frame gets its own process.
  '--site-per-process',
  // No host name but this machine's resolves, so no request can reach another host.
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
  '--no-proxy-server',
];
const TYPES = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.ico': 'image/x-icon',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.md': 'text/markdown; charset=utf-8',
  '.mjs': 'text/javascript; charset=utf-8',
  '.png': 'image/png',
  '.scenario': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
};

/**
 * Serves `dist/` below `base`, on a port that the system chooses; with `compress` by gzip, which
 * every host has, each file compressed once. Then `sent()` returns the number of bytes so far.
 * A test may put further files into the map `added`, as `{ type, body }` by their path.
 */
export async function serve({ base = '/', headers = {}, types = {}, directory = dist, compress } = {}) {
  const packed = new Map();
  if (!existsSync(join(directory, 'index.html'))) {
    throw new Error(`${directory} holds no page: run \`cargo xtask build\` first`);
  }
  const [requests, added] = [[], new Map()];
  let sent = 0;
  const server = createServer(async (request, response) => {
    const path = decodeURIComponent(new URL(request.url, 'http://server').pathname);
    requests.push(path);
    if (lag.downloadMs) await sleep(lag.downloadMs);
    // As public static hosts do: in a sandboxed frame the page's own modules come from an opaque
    // origin, and a browser takes them only if the host lets every origin read.
    const common = { 'access-control-allow-origin': '*', 'cache-control': 'no-cache', ...headers };
    if (path === FRAME_PATH) return answer(response, 200, 'text/html', framePage(request.url));
    if (added.has(path)) return answer(response, 200, added.get(path).type, added.get(path).body);
    const file = path.startsWith(base) ? normalize(path.slice(base.length - 1)) : undefined;
    const found = file && fileIn(directory, file);
    if (!found) return answer(response, 404, 'text/plain', `nothing at ${path}`, common);
    const type = { ...TYPES, ...types }[extname(found)] ?? 'application/octet-stream';
    if (!compress) return answer(response, 200, type, readFileSync(found), common);
    if (!packed.has(found)) packed.set(found, gzipSync(readFileSync(found)));
    sent += packed.get(found).length;
    const encoded = { ...common, 'content-encoding': 'gzip' };
    answer(response, 200, type, packed.get(found), encoded);
  });
  await new Promise((done) => server.listen(0, '127.0.0.1', done));
  const origin = `http://127.0.0.1:${server.address().port}`;
  const close = () => {
    server.closeAllConnections();
    return new Promise((done) => server.close(done));
  };
  return { origin, root: origin + base, requests, added, sent: () => sent, close };
}

export const FRAME_PATH = '/__frame';

/** A page that embeds ours in a frame and records its messages. */
function framePage(url) {
  const { searchParams } = new URL(url, 'http://server');
  const escape = (text) => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
  return `<!doctype html><title>A host</title><link rel="icon" href="data:,">
    <script>
      received = [];
      addEventListener('message', (event) => received.push(event.data));
      send = (message) => document.querySelector('iframe').contentWindow.postMessage(message, '*');
    </script>
    <style>body{margin:0} iframe{border:0;width:100%;height:100vh;display:block}</style>
    <iframe title="Interleave" sandbox="${escape(searchParams.get('sandbox'))}"
      src="${escape(searchParams.get('src'))}"></iframe>`;
}

function fileIn(directory, path) {
  const file = join(directory, path.endsWith('/') ? `${path}index.html` : path);
  return file.startsWith(directory) && existsSync(file) && statSync(file).isFile() ? file : undefined;
}

function answer(response, status, type, body, headers = {}) {
  response.writeHead(status, { 'content-type': type, ...headers });
  response.end(body);
}

/** Starts a browser with these additional flags. */
export function launch(flags = []) {
  return chromium.launch({ executablePath: browserPath(), args: [...BROWSER_FLAGS, ...flags], slowMo: lag.actionMs });
}

function browserPath() {
  const named = process.env.INTERLEAVE_BROWSER;
  if (named) return named;
  const found = onPath(BROWSERS);
  if (found) return found;
  throw new Error('no Chromium or Chrome on the PATH; INTERLEAVE_BROWSER may name one');
}

/** Returns the path of the first of these programs that is on the PATH. */
export function onPath(names) {
  const directories = (process.env.PATH ?? '').split(delimiter);
  return names.flatMap((name) => directories.map((directory) => join(directory, name))).find((path) => existsSync(path));
}

/** Opens *Details*, if it runs in the page before the page's own scripts. */
export function rememberDetails() {
  try {
    localStorage.setItem('interleave-details', '1');
  } catch {
    // A sandboxed frame has no storage.
  }
}
