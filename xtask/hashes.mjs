// The hashes of a built site's inline scripts, for the content security policy of a host.

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const INLINE_SCRIPT = /<script(?![^>]*\s(?:src=|type="application\/json"))[^>]*>([\s\S]*?)<\/script>/g;

/**
 * Returns each hash once. The single file `interleave.html` is a download, so it has none.
 * @param {string} directory
 * @returns {string[]}
 */
export function scriptHashes(directory) {
  const files = readdirSync(directory, { recursive: true, encoding: 'utf8' });
  const pages = files.filter((file) => file.endsWith('.html') && file !== 'interleave.html');
  const scripts = pages.flatMap((page) => [...readFileSync(join(directory, page), 'utf8').matchAll(INLINE_SCRIPT)]);
  const hashes = scripts.map(([, script]) => `'sha256-${createHash('sha256').update(script).digest('base64')}'`);
  return [...new Set(hashes)];
}
