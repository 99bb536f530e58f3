// Compares the builds and tests of HEAD with those of an earlier commit, and the speed of the two kernels.
// It says which budgets are kept.
// It needs an idle Linux machine. Run `cargo xtask build` once before, so that the tools are installed.
//
//   node benches/builds.mjs [--baseline COMMIT] [--only lines,install,kernel,serve,engine,page,test,ci,all] [--suite SECONDS]
//
// Each measurement starts in a fresh clone, with the crates and npm packages already downloaded.
// `test` also runs the baseline's `cargo xtask test`, unless `--suite` gives its elapsed time from an
// earlier run on this machine. `ci` and `all` run only for HEAD.

import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs, promisify } from 'node:util';

const PORT = 8089;
const SEEDS = 500;

/**
 * @typedef {{ text: string, isKept: (head: number, baseline: number) => boolean }} Budget
 * @satisfies {Record<string, Budget>}
 */
const BUDGETS = {
  lines: { text: '≤ 347,700', isKept: (head) => head <= 347_700 },
  kernel: { text: '≥ 0.95 ×', isKept: (head, baseline) => head >= 0.95 * baseline },
  serve: { text: '≤ 0.7 ×', isKept: (head, baseline) => head <= 0.7 * baseline },
  test: { text: '≤ 0.5 ×', isKept: (head, baseline) => head <= 0.5 * baseline },
  ci: { text: '≤ 40 min', isKept: (head) => head <= 40 * 60 },
};

/**
 * @typedef {{ commit: string, installed: string }} Version `installed` is the root for `cargo install`.
 * @typedef {(clone: string, version: Version) => Promise<void>} Build
 */

/** @type {Record<string, Build>} */
const BUILDS = {
  install: (clone, { installed }) => cargo(clone, 'install', '--locked', '--path', '.', '--root', installed),
  page: (clone) => cargo(clone, 'xtask', 'build'),
  serve: (clone) => whileServing(clone, async () => {}),
};

/** @type {Record<string, string[]>} */
const SUITES = {
  test: ['cargo', 'xtask', 'test'],
  ci: ['bash', '.ci/run'],
  all: ['cargo', 'xtask', 'test', '--all'],
};

const { values: options } = parseArgs({
  options: {
    baseline: { type: 'string', default: '4de98575' },
    only: { type: 'string', default: 'lines,install,kernel,serve,engine' },
    suite: { type: 'string' },
  },
});
const parts = options.only.split(',');
const unknown = parts.find((part) => ![...Object.keys(BUILDS), ...Object.keys(SUITES), 'lines', 'kernel', 'engine'].includes(part));
if (unknown) throw new Error(`--only: unknown part \`${unknown}\``);
if (parts.includes('kernel') && !parts.slice(0, parts.indexOf('kernel')).includes('install')) {
  throw new Error('--only: `kernel` needs `install` before it');
}

const folder = mkdtempSync(join(tmpdir(), 'interleave-builds-'));
const versions = [options.baseline, 'HEAD'].map((name, index) => ({
  commit: output('git', 'rev-parse', '--short=8', name).trim(),
  installed: join(folder, `installed-${index}`),
}));
const suiteSeconds = Number(options.suite ?? 0);
if (!(suiteSeconds >= 0)) throw new Error(`--suite: \`${options.suite}\` is no number of seconds`);
try {
  console.log(`| what | ${versions.map(({ commit }) => commit).join(' | ')} | ratio | budget | result |\n|---|--:|--:|--:|--:|---|`);
  for (const part of parts) {
    if (part === 'lines') row('lines of Rust', versions.map(linesOfRust), 0, 'lines', BUDGETS.lines);
    else if (part === 'kernel') await compareKernels();
    else if (part === 'engine') await compareEngineEdits();
    else if (part in SUITES) await compareSuites(part);
    else await compareBuilds(part);
  }
} finally {
  rmSync(folder, { recursive: true });
}

/** @param {string} part */
async function compareBuilds(part) {
  /** @type {Cost[]} */
  const costs = [];
  /** @type {number[]} */
  const rebuilds = [];
  for (const version of versions) {
    await inClone(version, async (clone) => {
      costs.push(await costOf(() => BUILDS[part](clone, version)));
      if (part === 'serve') rebuilds.push(await whileServing(clone, (home) => edit(clone, home)));
    });
  }
  row(`${part}: processor`, costs.map(({ processor }) => processor), 0, 's');
  row(`${part}: elapsed`, costs.map(({ elapsed }) => elapsed), 0, 's', part === 'serve' ? BUDGETS.serve : undefined);
  row(`${part}: largest compiler process`, costs.map(({ bytes }) => bytes / 1e9), 2, 'GB');
  if (rebuilds.length) row('serve, after an edit: elapsed', rebuilds, 0, 's');
}

/** @param {string} part */
async function compareSuites(part) {
  const seconds = (/** @type {Version} */ version) =>
    inClone(version, async (clone) => (await costOf(() => run(clone, SUITES[part]))).elapsed);
  const what = `\`${SUITES[part].join(' ')}\`: elapsed`;
  if (part === 'test') {
    row(what, [suiteSeconds || (await seconds(versions[0])), await seconds(versions[1])], 0, 's', BUDGETS.test);
  } else {
    const head = await seconds(versions[1]);
    console.log(`| ${what} | | ${head.toFixed(0)} s | | ${verdict(part === 'ci' ? BUDGETS.ci : undefined, head, NaN)} |`);
  }
}

/**
 * @param {Version} version
 * @returns {number} The lines of all Rust files, tests included.
 */
function linesOfRust({ commit }) {
  const counts = output('git', 'grep', '--count', '-h', '', commit, '--', ':/*.rs').trim().split('\n');
  return counts.reduce((sum, count) => sum + Number(count), 0);
}

/** Times the build of Raft's unit tests after an edit of a handler. */
async function compareEngineEdits() {
  const times = [];
  for (const version of versions) {
    times.push(await inClone(version, async (clone) => {
      const isWorkspace = existsSync(join(clone, 'crates'));
      const file = join(clone, isWorkspace ? 'crates/protocols/consensus/src' : 'src/protocols/consensus', 'raft/election.rs');
      const build = () => cargo(clone, 'test', '--no-run', '--lib', `--package=interleave${isWorkspace ? '-consensus' : ''}`);
      await build();
      const source = readFileSync(file, 'utf8');
      const edited = source.replace(/fn on_request_vote\b[^{]*\{/, '$& std::hint::black_box(());');
      if (edited === source) throw new Error(`${file} has no handler to change`);
      writeFileSync(file, edited);
      return (await costOf(build)).elapsed;
    }));
  }
  row('unit tests of Raft, after an edit: elapsed', times, 0, 's');
}

/**
 * @template T
 * @param {Version} version
 * @param {(clone: string) => Promise<T>} work
 * @returns {Promise<T>}
 */
async function inClone(version, work) {
  const clone = join(folder, 'clone');
  output('git', 'clone', '--quiet', '--no-checkout', '.', clone);
  output('git', '-C', clone, 'checkout', '--quiet', version.commit);
  const result = await work(clone);
  rmSync(clone, { recursive: true });
  return result;
}

/**
 * @typedef {{ processor: number, elapsed: number, bytes: number }} Cost Seconds, and the most memory of one compiler.
 * @param {() => Promise<void>} work
 * @returns {Promise<Cost>}
 */
async function costOf(work) {
  const [before, start] = [processorSeconds(), performance.now()];
  let bytes = 0;
  const watch = setInterval(() => (bytes = Math.max(bytes, compilerBytes())), 500);
  await work().finally(() => clearInterval(watch));
  return { processor: processorSeconds() - before, elapsed: (performance.now() - start) / 1_000, bytes };
}

/** @returns {number} The most resident memory that any running compiler has had. */
function compilerBytes() {
  let most = 0;
  for (const id of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
    try {
      const found = /^Name:\s+rustc$[^]*^VmHWM:\s+(\d+) kB/m.exec(readFileSync(`/proc/${id}/status`, 'utf8'));
      most = Math.max(most, Number(found?.[1] ?? 0) * 1024);
    } catch {
      // The process has just ended.
    }
  }
  return most;
}

async function compareKernels() {
  // The system counts a thread's time in ticks of some milliseconds, so a measurement must be long.
  const benches = await together('bench', '--json', '--events', '1000000');
  /** @type {{ load: string, mode: string, events_per_second: number }[][]} */
  const both = benches.map(({ stdout }) => JSON.parse(stdout).rates);
  for (const [index, { load, mode }] of both[0].entries()) {
    const figures = both.map((rates) => rates[index].events_per_second / 1e6);
    row(`Raft, ${load}, ${mode}`, figures, 2, 'M events/s', mode === 'properties' ? BUDGETS.kernel : undefined);
  }
  const campaigns = await together('fuzz', 'all', '--seeds', `${SEEDS}`);
  const seconds = campaigns.map(({ stderr }) => Number(stderr.trimEnd().split('\n').at(-1)));
  row('fuzzing every protocol', seconds.map((time) => SEEDS / time), 1, 'seeds/s');
}

/**
 * Runs both programs at once on one core, so that they take turns and the machine disturbs both alike.
 * @param {string[]} words
 * @returns {Promise<{ stdout: string, stderr: string }[]>} The last line of `stderr` is the user time in seconds.
 */
function together(...words) {
  const script = 'TIMEFORMAT=%U; time taskset --cpu-list 0 "$@"';
  const start = (/** @type {Version} */ { installed }) =>
    promisify(execFile)('bash', ['-c', script, 'bash', join(installed, 'bin/interleave'), ...words]);
  return Promise.all(versions.map(start));
}

/**
 * Runs `cargo xtask serve` until it answers with the home page, and then until `work` is done.
 * @template T
 * @param {string} clone
 * @param {(home: string) => Promise<T>} work
 * @returns {Promise<T>}
 */
async function whileServing(clone, work) {
  const server = spawn('cargo', ['xtask', 'serve', '--port', `${PORT}`], { cwd: clone, stdio: ['ignore', 2, 2] });
  const ended = once(server, 'exit');
  let home;
  while (!(home = await homePage())) {
    if (server.exitCode !== null) throw new Error('cargo xtask serve has failed');
    await sleep(1_000);
  }
  try {
    return await work(home);
  } finally {
    server.kill('SIGINT');
    await ended;
  }
}

/**
 * Changes a sentence of the page.
 * @param {string} clone
 * @param {string} home The home page, which names the program by its hash.
 * @returns {Promise<number>} The seconds until another program is served.
 */
async function edit(clone, home) {
  const file = join(clone, 'src/ui/mod.rs');
  const source = readFileSync(file, 'utf8');
  if (!source.includes('Could not')) throw new Error(`${file} has no sentence to change`);
  const start = performance.now();
  writeFileSync(file, source.replace('Could not', 'Cannot'));
  while (((await homePage()) || home) === home) await sleep(500);
  return (performance.now() - start) / 1_000;
}

/** @returns {Promise<string>} Empty if the server does not answer with it. */
function homePage() {
  return fetch(`http://127.0.0.1:${PORT}/`).then((response) => (response.ok ? response.text() : '')).catch(() => '');
}

/**
 * @param {string} clone
 * @param {string[]} words
 */
function cargo(clone, ...words) {
  return run(clone, ['cargo', ...words]);
}

/**
 * @param {string} clone
 * @param {string[]} line A program and its arguments.
 */
async function run(clone, line) {
  const [status] = await once(spawn(line[0], line.slice(1), { cwd: clone, stdio: ['ignore', 2, 2] }), 'exit');
  if (status !== 0) throw new Error(`${line.join(' ')} has failed`);
}

/** @returns {number} The user and system time of all ended child processes, with their children. */
function processorSeconds() {
  // The fields after the program's name begin with the third; `cutime` and `cstime` are the 16th and 17th.
  const fields = readFileSync('/proc/self/stat', 'utf8').replace(/^.*\) /s, '').split(' ');
  return (Number(fields[13]) + Number(fields[14])) / Number(output('getconf', 'CLK_TCK'));
}

/**
 * @param {string} program
 * @param {string[]} words
 * @returns {string}
 */
function output(program, ...words) {
  return execFileSync(program, words, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
}

/**
 * @param {string} what
 * @param {number[]} figures Those of the baseline and of HEAD.
 * @param {number} digits
 * @param {string} unit
 * @param {Budget} [budget]
 */
function row(what, figures, digits, unit, budget) {
  if (!figures.every(Number.isFinite)) throw new Error(`${what}: could not read a measurement`);
  const cells = figures.map((figure) => `${figure.toFixed(digits)} ${unit}`);
  console.log(`| ${what} | ${cells.join(' | ')} | ${(figures[1] / figures[0]).toFixed(2)} | ${verdict(budget, figures[1], figures[0])} |`);
}

/**
 * @param {Budget | undefined} budget
 * @param {number} head
 * @param {number} baseline
 * @returns {string} The last two cells of a row.
 */
function verdict(budget, head, baseline) {
  return budget ? `${budget.text} | ${budget.isKept(head, baseline) ? 'kept' : '**missed**'}` : '|';
}
