// Packs the downloads of a release, for `cargo xtask package`.
//
//   node xtask/package.mjs site DIST FOLDER         the site as a zip file, and the single file
//   node xtask/package.mjs program FILE FOLDER      the command line as a zip file

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { zipSync } from 'fflate';
import { filesIn } from '../npm/files.mjs';

/** The system whose attributes the entries of a zip file have. */
const UNIX = 3;
const READABLE = 0o100644;
const EXECUTABLE = 0o100755;

/** A scenario whose nodes run JavaScript. */
const WITH_CODE = 'crates/user_code/src/examples/echo.scenario';

const [part, source, folder] = process.argv.slice(2);
const { version } = JSON.parse(readFileSync('package.json', 'utf8'));

/**
 * @param {Uint8Array} bytes
 * @param {number} [mode]
 * @returns {import('fflate').ZippableFile}
 */
const entry = (bytes, mode = READABLE) => [bytes, { os: UNIX, attrs: mode << 16 }];

/**
 * @param {string} name
 * @param {Uint8Array} bytes
 */
function write(name, bytes) {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, name), bytes);
  console.log(`${join(folder, name)}: ${(bytes.length / 1e6).toFixed(1)} MB`);
}

function packSite() {
  const files = filesIn(source).map((file) => [file, entry(readFileSync(join(source, file)))]);
  write(`interleave-site-${version}.zip`, zipSync(Object.fromEntries(files)));
  write(`interleave-${version}.html`, readFileSync(join(source, 'interleave.html')));
}

function packProgram() {
  checkInterpreter();
  const target = execFileSync('rustc', ['--print', 'host-tuple'], { encoding: 'utf8' }).trim();
  const licences = execFileSync(process.execPath, ['xtask/licences.mjs', target], { maxBuffer: 2 ** 26 });
  write(`interleave-${version}-${target}.zip`, zipSync({
    [basename(source)]: entry(readFileSync(source), EXECUTABLE),
    'licences.txt': entry(licences),
  }));
}

/** Fails unless the program runs JavaScript where it can find no package of npm. */
function checkInterpreter() {
  const empty = mkdtempSync(join(tmpdir(), 'interleave-'));
  try {
    const env = { HOME: empty, USERPROFILE: empty };
    execFileSync(resolve(source), ['run', '-'], { cwd: empty, env, input: readFileSync(WITH_CODE) });
  } finally {
    rmSync(empty, { recursive: true });
  }
}

if (part === 'site') packSite();
else packProgram();
