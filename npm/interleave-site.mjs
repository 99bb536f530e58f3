#!/usr/bin/env node
// The command of the npm package: serves the built site, or copies it into a folder.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { copy } from './copy.mjs';
import { HOST, serve } from './serve.mjs';

const PACKAGE = fileURLToPath(new URL('..', import.meta.url));
const SITE = join(PACKAGE, 'dist');
const PORT = 8080;
const MAX_PORT = 65_535;

const HELP = `Interleave: a laboratory for distributed systems, as a static site.

interleave-site serve [--port ${PORT}]
    Serves the site to this computer only. Port 0 means any free port.
interleave-site copy FOLDER [--markdown | --no-markdown]
    Copies the site into a folder, or updates an earlier copy. Your own files stay as they are.
    --markdown adds the lessons' source files, which MkDocs and Jekyll would take for pages.
    An update keeps them, until --no-markdown removes them.

Example:
  interleave-site copy course/lab

Exit: 0 success; 1 the port or the folder cannot be used; 2 invalid arguments.`;

const OPTIONS = /** @type {const} */ ({
  port: { type: 'string' },
  markdown: { type: 'boolean' },
  'no-markdown': { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
  version: { type: 'boolean', short: 'V' },
});

class UsageError extends Error {}

/** @param {string[]} args */
async function main(args) {
  const { values, positionals: [command, ...words] } = read(args);
  const { version } = JSON.parse(readFileSync(join(PACKAGE, 'package.json'), 'utf8'));
  if (values.help || command === 'help') return console.log(HELP);
  if (values.version) return console.log(`interleave-site ${version}`);
  if (!existsSync(join(SITE, 'index.html'))) {
    throw new Error('this package was made without its site; install the file that `npm pack` writes');
  }

  if (command === 'serve') {
    if (words.length > 0) throw new UsageError(`\`${words[0]}\` is unexpected after \`serve\``);
    if (values.markdown) throw new UsageError('`serve` has no option `--markdown`');
    if (values['no-markdown']) throw new UsageError('`serve` has no option `--no-markdown`');
    const port = await serve(SITE, portOf(values.port ?? String(PORT)));
    console.log(`Interleave is at http://${HOST}:${port}/ (Ctrl+C ends it)`);
  } else if (command === 'copy') {
    if (words.length !== 1 || !words[0]) throw new UsageError('`copy` needs one folder');
    if (values.port !== undefined) throw new UsageError('`copy` has no option `--port`');
    if (values.markdown && values['no-markdown']) throw new UsageError('`--markdown` and `--no-markdown` exclude each other');
    const { written, removed } = copy(SITE, words[0], { markdown: values['no-markdown'] ? false : values.markdown });
    console.log(`Interleave ${version} is in ${words[0]}: ${written} files written, ${removed} removed`);
  } else {
    const wrong = command === undefined ? 'a command is missing' : `there is no command \`${command}\``;
    throw new UsageError(`${wrong}; expected \`serve\` or \`copy\``);
  }
}

/** @param {string[]} args */
function read(args) {
  try {
    return parseArgs({ args, options: OPTIONS, allowPositionals: true });
  } catch (error) {
    // The first sentence says what is wrong.
    throw new UsageError(/** @type {Error} */ (error).message.split(/\.\s/)[0]);
  }
}

/** @param {string} word */
function portOf(word) {
  if (/^\d+$/.test(word) && Number(word) <= MAX_PORT) return Number(word);
  throw new UsageError(`--port needs a number from 0 to ${MAX_PORT}, not \`${word}\``);
}

main(process.argv.slice(2)).catch((error) => {
  const isUsage = error instanceof UsageError;
  console.error(`interleave-site: ${error.message}${isUsage ? '; see `interleave-site --help`' : ''}`);
  process.exitCode = isUsage ? 2 : 1;
});
