// Copies the site into a folder that may hold other people's files.
//
// A record in the folder has the hash of each copied file. A later copy replaces or removes only files
// that still have their hash. If anything else is in the way, it changes nothing.
//
// MkDocs, Jekyll and their like take every Markdown file below their sources for a page of their own.
// The site works without the lessons' Markdown, so a copy has it only on request. Once it is published,
// pages may link to it, so an update keeps it.

import { createHash } from 'node:crypto';
import {
  existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, rmdirSync, rmSync, statSync, writeFileSync,
} from 'node:fs';
import { join, posix } from 'node:path';
import { filesIn } from './files.mjs';

const RECORD = '.interleave-site.json';
/** The maximum number of files that an error names. */
const NAMED = 8;
/** The state of a path that is a link or a folder, or that lies below a link or a file. */
const FOREIGN = 'foreign';

/**
 * Copies the site, or updates an earlier copy.
 * @param {string} site The folder of the built site.
 * @param {string} folder
 * @param {{ markdown?: boolean }} [options] Whether to copy the Markdown files too; by default, as before.
 * @returns {{ written: number, removed: number }} The numbers of files.
 */
export function copy(site, folder, { markdown } = {}) {
  if (existsSync(folder) && !statSync(folder).isDirectory()) throw new Error(`${folder} is not a folder`);
  const before = readRecord(folder);
  const isOurs = (/** @type {string} */ file) => stateOf(folder, file) === before.get(file);
  const hadMarkdown = [...before.keys()].some((file) => file.endsWith('.md') && isOurs(file));
  // Markdown that was not asked for gives way to the owner's own.
  const isKept = (/** @type {string} */ file) => hadMarkdown && isOurs(file);
  const files = filesIn(site).filter((file) => !file.endsWith('.md') || (markdown ?? isKept(file)));
  const after = new Map(files.map((file) => [file, hash(join(site, file))]));

  const changed = [...after.keys()].filter((file) => stateOf(folder, file) !== after.get(file));
  refuse(folder, changed.filter((file) => stateOf(folder, file) !== undefined && !isOurs(file)));
  const stale = [...before.keys()].filter((file) => !after.has(file) && isOurs(file));

  for (const file of changed) {
    mkdirSync(join(folder, posix.dirname(file)), { recursive: true });
    writeFileSync(join(folder, file), readFileSync(join(site, file)));
  }
  for (const file of stale) remove(folder, file);
  writeFileSync(join(folder, RECORD), `${JSON.stringify({ sha256: Object.fromEntries(after) }, null, 1)}\n`);
  return { written: changed.length, removed: stale.length };
}

/**
 * Fails if files are in the way.
 * @param {string} folder
 * @param {string[]} files
 */
function refuse(folder, files) {
  if (files.length === 0) return;
  const lines = files.slice(0, NAMED).map((file) => join(folder, file));
  if (files.length > NAMED) lines.push(`and ${files.length - NAMED} more`);
  throw new Error(
    `nothing was copied, because files that you wrote or changed are in the way of these:\n  ${lines.join('\n  ')}\n` +
      `Move them away, or give the site a folder of its own, such as ${join(folder, 'lab')}`,
  );
}

/**
 * Returns the hashes of the files of an earlier copy.
 * @param {string} folder
 * @returns {Map<string, string>}
 */
function readRecord(folder) {
  const state = stateOf(folder, RECORD);
  if (state === undefined) return new Map();
  if (state === FOREIGN) refuse(folder, [RECORD]);
  const path = join(folder, RECORD);
  try {
    const entries = Object.entries(JSON.parse(readFileSync(path, 'utf8')).sha256);
    const isValid = entries.every(([file, sum]) => !file.split(/[/\\]/).includes('..') && /^[0-9a-f]{64}$/.test(sum));
    if (!isValid) throw new Error('it lists something that is no file of a copy');
    return new Map(entries);
  } catch (error) {
    throw new Error(`${path} is damaged: ${/** @type {Error} */ (error).message}. Restore it, or copy into a new folder`, { cause: error });
  }
}

/**
 * Returns the hash of a file, `FOREIGN`, or undefined if the path is free. Links are not followed.
 * @param {string} folder
 * @param {string} file
 * @returns {string | undefined}
 */
function stateOf(folder, file) {
  const parts = file.split('/');
  let path = folder;
  for (const [place, part] of parts.entries()) {
    path = join(path, part);
    const found = lstatSync(path, { throwIfNoEntry: false });
    if (!found) return undefined;
    if (!(place === parts.length - 1 ? found.isFile() : found.isDirectory())) return FOREIGN;
  }
  return hash(path);
}

/** @param {string} path */
function hash(path) {
  return createHash('sha256').update(readFileSync(path)).digest('hex');
}

/**
 * Removes a file, and the folders that are empty without it.
 * @param {string} folder
 * @param {string} file
 */
function remove(folder, file) {
  rmSync(join(folder, file));
  let parent = posix.dirname(file);
  while (parent !== '.' && readdirSync(join(folder, parent)).length === 0) {
    rmdirSync(join(folder, parent));
    parent = posix.dirname(parent);
  }
}
