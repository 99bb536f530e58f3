// Serves the site to this computer, as a static host would.

import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { filesIn } from './files.mjs';

export const HOST = '127.0.0.1';

const TEXT = 'text/plain; charset=utf-8';
/** @type {Record<string, string>} */
const TYPES = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.md': 'text/markdown; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.ts': TEXT,
  '.txt': TEXT,
  '.wasm': 'application/wasm',
  '.woff2': 'font/woff2',
  '.xml': 'application/xml',
};

/** A sandboxed frame has no origin, and loads its program only if every origin may read it. */
const HEADERS = { 'access-control-allow-origin': '*', 'cache-control': 'no-cache' };

/** @typedef {{ status: number, headers: Record<string, string>, body: string | Buffer }} Answer */

/**
 * Starts the server, and returns its port.
 * @param {string} site The folder of the built site.
 * @param {number} port
 * @returns {Promise<number>}
 */
export async function serve(site, port) {
  // Only these names are ever opened, so no address leads out of the site.
  const files = new Set(filesIn(site));
  const server = createServer(async (request, response) => {
    const { status, headers, body } = await answer(site, files, request).catch((error) => plain(500, error.message));
    response.writeHead(status, { ...HEADERS, ...headers, 'content-length': Buffer.byteLength(body) });
    response.end(body);
  });

  try {
    await once(server.listen(port, HOST), 'listening');
  } catch (error) {
    const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
    const why = code === 'EADDRINUSE' ? 'another program uses it' : message;
    throw new Error(`port ${port} of ${HOST} cannot be used: ${why}. Choose another with --port, or any free one with --port 0`, { cause: error });
  }
  return /** @type {import('node:net').AddressInfo} */ (server.address()).port;
}

/**
 * @param {string} site
 * @param {Set<string>} files
 * @param {import('node:http').IncomingMessage} request
 * @returns {Promise<Answer>}
 */
async function answer(site, files, { method, url = '/' }) {
  if (method !== 'GET' && method !== 'HEAD') return plain(405, 'The site can only be read.', { allow: 'GET, HEAD' });

  // The site's names need no percent-encoding.
  const [path] = url.split('?');
  const name = (path.endsWith('/') ? `${path}index.html` : path).slice(1);
  if (files.has(name)) return file(200, join(site, name));
  // The addresses in a page are relative to its folder.
  if (files.has(`${name}/index.html`)) return plain(301, '', { location: `/${name}/${url.slice(path.length)}` });
  return file(404, join(site, '404.html'));
}

/**
 * @param {number} status
 * @param {string} path
 * @returns {Promise<Answer>}
 */
async function file(status, path) {
  const type = TYPES[extname(path)] ?? 'application/octet-stream';
  return { status, headers: { 'content-type': type }, body: await readFile(path) };
}

/**
 * @param {number} status
 * @param {string} body
 * @param {Record<string, string>} [headers]
 * @returns {Answer}
 */
function plain(status, body, headers) {
  return { status, headers: { 'content-type': TEXT, ...headers }, body };
}
