// Optimizes every Wasm file of a folder for size. Usage: node xtask/optimize.mjs DIRECTORY
//
// A native `wasm-opt` on the PATH does that twice as fast as the npm package, which is the fallback.
// Both get the same settings:
//
// - Two rounds of `-Oz`. The second removes what the first has made unnecessary.
// - The first KiB of memory counts as unused, so that additions become offsets of loads. It is the far end of the stack.
// - The control flow is rebuilt first. That saves up to half a per cent.
// - No inlining of large functions, and no `local-cse`. Both save bytes, but the result compresses worse.
// - Functions in the order of their names. Instances of a generic function compress better next to each other.

import { execFile, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import binaryen from 'binaryen';
import { orderFunctions } from './order.mjs';

/** The oldest native version with which the page was tested. */
const OLDEST = 121;
const INLINE_MAX = 20;
const SKIPPED_PASS = 'local-cse';
const FIRST_PASSES = ['flatten', 'rereloop'];
const LAST_PASSES = ['reorder-functions-by-name', 'strip-producers'];
/** In a smaller file, gzip finds the repetitions in any order. */
const GZIP_WINDOW = 32_768;

const folder = process.argv[2];
const files = readdirSync(folder).filter((name) => name.endsWith('.wasm')).map((name) => join(folder, name));
await (nativeVersion() >= OLDEST ? optimizeNatively(files) : optimizeInNode(files));
files.filter((file) => statSync(file).size > GZIP_WINDOW).forEach(orderFunctions);

/** @returns {number} 0 if there is no `wasm-opt`. */
function nativeVersion() {
  const { stdout } = spawnSync('wasm-opt', ['--version'], { encoding: 'utf8' });
  return Number(stdout?.match(/version (\d+)/)?.[1] ?? 0);
}

/**
 * Runs a process on each core, for the largest files first.
 * @param {string[]} files
 */
async function optimizeNatively(files) {
  const options = [
    '--low-memory-unused',
    '-Oz',
    '-Oz',
    `--one-caller-inline-max-function-size=${INLINE_MAX}`,
    `--skip-pass=${SKIPPED_PASS}`,
    ...LAST_PASSES.map((pass) => `--${pass}`),
  ];
  const env = { ...process.env, BINARYEN_CORES: '1' };
  const sizes = new Map(files.map((file) => [file, statSync(file).size]));
  const waiting = files.toSorted((one, other) => Number(sizes.get(other)) - Number(sizes.get(one))).values();
  const work = async () => {
    for (const file of waiting) {
      const first = FIRST_PASSES.map((pass) => `--${pass}`);
      await promisify(execFile)('wasm-opt', [...first, ...options, file, '-o', file], { env });
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
}

/**
 * Uses the package as a library, because its command takes seconds to start for each file.
 * @param {string[]} files
 */
async function optimizeInNode(files) {
  binaryen.setOptimizeLevel(2);
  binaryen.setShrinkLevel(2);
  binaryen.setLowMemoryUnused(true);
  binaryen.setOneCallerInlineMaxSize(INLINE_MAX);
  binaryen.addPassToSkip(SKIPPED_PASS);
  for (const file of files) {
    const module = binaryen.readBinary(readFileSync(file));
    module.runPasses(FIRST_PASSES);
    module.optimize();
    module.optimize();
    module.runPasses(LAST_PASSES);
    writeFileSync(file, module.emitBinary());
    module.dispose();
  }
}
