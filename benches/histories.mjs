// Measures how the time and the memory of `interleave history` and `interleave import` grow with the
// size of a file. It needs GNU time.
//
//   cargo build --release && node benches/histories.mjs [--program FILE] [--baseline FILE] [--only-baseline]
//
// The baseline is another build of the command line, to compare the time for hard histories. Most of
// them are in the folder that INTERLEAVE_DATA names; see tests/data/README.md.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';

const CLIENTS = 10;
/** The keys in use at any time, and the writes after which a new key replaces one. */
const ACTIVE_KEYS = 10;
const WRITES_PER_KEY = 32;
/** The calls to each key of a store of many registers. */
const CALLS_PER_KEY = 200;
/** Short runs are repeated until they have taken this many seconds, because the clock counts in 10 ms. */
const LEAST_SECONDS = 2;
/** How often two programs take turns in a comparison. The median counts. */
const TURNS = 3;

/**
 * @typedef {(bound: number) => number} Random
 * @typedef {number | string | null | unknown[]} Edn
 * @typedef {{ f: string, value: Edn, perform: () => [type: string, value: Edn] }} Call
 * @typedef {{ seconds: number, megabytes: number, verdict: string }} Result
 */

/** @returns {Random} The same numbers each time. */
function seededRandom() {
  let state = 1;
  return (bound) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % bound;
  };
}

/**
 * @param {unknown} value
 * @returns {string}
 */
const edn = (value) => (Array.isArray(value) ? `[${value.map(edn).join(' ')}]` : String(value ?? 'nil'));

/**
 * Returns the calls of Elle's workloads: up to four steps on lists or on registers.
 * @param {Random} below
 * @param {':append' | ':w'} write
 * @returns {() => Call}
 */
function transactions(below, write) {
  /** @type {Map<number, Edn>} */
  const store = new Map();
  const active = Array.from({ length: ACTIVE_KEYS }, (_, key) => ({ key, writes: 0 }));
  let keys = ACTIVE_KEYS;

  /** @returns {[string, number, number | null]} */
  const step = () => {
    const place = below(ACTIVE_KEYS);
    const { key, writes } = active[place];
    if (below(2) === 0) return [':r', key, null];
    active[place] = writes + 1 < WRITES_PER_KEY ? { key, writes: writes + 1 } : { key: keys++, writes: 0 };
    return [write, key, writes + 1];
  };
  /** @type {(step: [string, number, number | null]) => Edn} */
  const perform = ([kind, key, value]) => {
    const old = store.get(key) ?? null;
    if (kind === ':r') return [kind, key, old];
    store.set(key, kind === ':w' ? value : [...(Array.isArray(old) ? old : []), value]);
    return [kind, key, value];
  };
  return () => {
    const steps = Array.from({ length: 1 + below(4) }, step);
    return { f: 'txn', value: steps, perform: () => ['ok', steps.map(perform)] };
  };
}

/**
 * Returns reads, writes and compare-and-sets on one key after the other.
 * @param {Random} below
 * @returns {() => Call}
 */
function registers(below) {
  /** @type {Map<number, number>} */
  const store = new Map();
  let calls = 0;
  return () => {
    const [key, old, value] = [Math.floor(calls++ / CALLS_PER_KEY), below(5), below(5)];
    const f = ['read', 'write', 'cas'][below(3)];
    if (f === 'read') return { f, value: [key, null], perform: () => ['ok', [key, store.get(key) ?? null]] };
    const asked = [key, f === 'cas' ? [old, value] : value];
    /** @type {Call['perform']} */
    const perform = () => {
      if (f === 'cas' && store.get(key) !== old) return ['fail', asked];
      store.set(key, value);
      return ['ok', asked];
    };
    return { f, value: asked, perform };
  };
}

/**
 * Returns the history of a correct store: each call takes effect at some moment before its answer.
 * @param {number} count
 * @param {(below: Random) => () => Call} workload
 * @returns {string}
 */
function history(count, workload) {
  const below = seededRandom();
  const nextCall = workload(below);
  /** @type {Map<number, { call: Call, end?: [string, Edn] }>} */
  const open = new Map();
  /** @type {string[]} */
  const lines = [];

  for (let begun = 0; begun < count || open.size > 0;) {
    const process = below(CLIENTS);
    /** @type {(f: string, event: [string, Edn]) => void} */
    const record = (f, [type, value]) => {
      const index = lines.length;
      lines.push(`{:index ${index}, :time ${index * 731_001}, :type :${type}, :process ${process}, :f :${f}, :value ${edn(value)}}\n`);
    };
    const state = open.get(process);
    if (state?.end) {
      record(state.call.f, state.end);
      open.delete(process);
    } else if (state) {
      state.end = state.call.perform();
    } else if (begun < count) {
      const call = nextCall();
      record(call.f, ['invoke', call.value]);
      open.set(process, { call });
      begun += 1;
    }
  }
  return lines.join('');
}

/**
 * Returns a log in which each event sends a message or receives one.
 * @param {number} count
 * @returns {string}
 */
function log(count) {
  const below = seededRandom();
  const hosts = Array.from({ length: CLIENTS }, () => ({
    clock: Array.from({ length: CLIENTS }, () => 0),
    inbox: /** @type {number[][]} */ ([]),
  }));
  const event = () => {
    const me = below(CLIENTS);
    const { clock, inbox } = hosts[me];
    const message = below(5) < 3 ? inbox.shift() : undefined;
    message?.forEach((known, host) => { clock[host] = Math.max(clock[host], known); });
    clock[me] += 1;
    if (!message) hosts[(me + 1 + below(CLIENTS - 1)) % CLIENTS].inbox.push([...clock]);
    const entries = Object.fromEntries(clock.map((known, host) => [`h${host}`, known]));
    return `h${me} ${JSON.stringify(entries)}\n${message ? 'receives' : 'sends'}\n`;
  };
  return Array.from({ length: count }, event).join('');
}

/**
 * Runs a command. Returns its mean processor time, on all cores together, and its peak memory.
 * @param {string[]} command
 * @param {number} [repeats]
 * @returns {Result}
 */
function measure(command, repeats = 1) {
  const loop = `for _ in $(seq ${repeats - 1}); do "$@" >/dev/null; done; exec "$@"`;
  const { stdout, stderr, error } = spawnSync('time', ['-f', '%U %S %M', 'sh', '-c', loop, 'sh', ...command], { encoding: 'utf8' });
  if (error) throw new Error(`GNU time is needed: ${error.message}`);
  const [user, system, kilobytes] = stderr.trim().split(/\s+/).slice(-3).map(Number);
  const seconds = user + system;
  if (seconds < LEAST_SECONDS / 4) return measure(command, Math.ceil((repeats * LEAST_SECONDS) / Math.max(seconds, 0.01)));
  return { seconds: seconds / repeats, megabytes: (kilobytes * 1_024) / 1e6, verdict: stdout.split(/[:(\n]/)[0].trim() };
}

/**
 * Returns Porcupine's logs of etcd as one file of histories, of which `history` prints only the verdicts.
 * @param {string[]} files
 * @returns {string}
 */
function joined(files) {
  const event = /(\d+)\s+(:\w+)\s+(:\w+)\s+(.*)/g;
  const one = (/** @type {string} */ file) => {
    const events = [...readFileSync(file, 'utf8').matchAll(event)];
    const maps = events.map(([, process, type, f, value]) => `{:process ${process} :type ${type} :f ${f} :value ${value}}`);
    return `{:history [${maps.join(' ')}]}\n`;
  };
  return files.map(one).join('');
}

/**
 * Prints the processor time of both programs for some files, each in a process of its own.
 * @param {string} name
 * @param {string[]} programs
 * @param {string[]} files
 * @param {string[]} [options]
 */
function compare(name, programs, files, options = []) {
  const each = `program=$1; shift; for file; do "$program" history "$file" ${options.join(' ')}; done`;
  const turns = Array.from({ length: TURNS }, () => programs.map((one) => measure(['sh', '-c', each, 'sh', one, ...files])));
  if (turns.some(([one, other]) => !one.verdict || one.verdict !== other.verdict)) throw new Error(`${name}: the verdicts differ`);
  const [now, before] = programs.map((_, at) => turns.map((turn) => turn[at].seconds).sort((a, b) => a - b)[TURNS >> 1]);
  console.log(`| ${name} | ${(before * 1_000).toFixed(1)} ms | ${(now * 1_000).toFixed(1)} ms | ${(before / now).toFixed(1)} × |`);
}

const { values: { program, baseline, 'only-baseline': onlyBaseline } } = parseArgs({
  options: {
    program: { type: 'string', default: 'target/release/interleave' },
    baseline: { type: 'string' },
    'only-baseline': { type: 'boolean' },
  },
});
const folder = mkdtempSync(join(tmpdir(), 'interleave-'));
process.on('exit', () => rmSync(folder, { recursive: true }));

/** @type {[name: string, command: string, make: (count: number) => string, sizes: number[]][]} */
const WORKLOADS = [
  ['list-append', 'history', (count) => history(count, (below) => transactions(below, ':append')), [1e4, 1e5]],
  ['rw-register', 'history', (count) => history(count, (below) => transactions(below, ':w')), [1e4, 1e5]],
  ['cas, many keys', 'history', (count) => history(count, registers), [1e4, 1e5, 1e6]],
  ['vector clocks', 'import', log, [1e4, 1e5]],
];

if (!onlyBaseline) console.log('| workload | calls or events | result | time | memory | growth of time, memory |\n|---|--:|---|--:|--:|--:|');
for (const [name, command, make, sizes] of onlyBaseline ? [] : WORKLOADS) {
  /** @type {Result | undefined} */
  let smaller;
  for (const size of sizes) {
    const file = join(folder, 'input');
    writeFileSync(file, make(size));
    const result = measure([program, command, file]);
    const { seconds, megabytes, verdict } = result;
    const growth = smaller ? `${(seconds / smaller.seconds).toFixed(1)} ×, ${(megabytes / smaller.megabytes).toFixed(1)} ×` : '';
    console.log(`| ${name} | ${size.toLocaleString('en')} | ${verdict} | ${seconds.toFixed(2)} s | ${megabytes.toFixed(0)} MB | ${growth} |`);
    smaller = result;
  }
}

if (baseline) {
  const programs = [program, baseline];
  console.log('\n| history | baseline | now | as fast |\n|---|--:|--:|--:|');
  compare('two calls, which is the start of the program', programs, ['tests/recordings/failed-cas.edn']);
  for (const name of ['slow-verdict.txt', 'blames-wrong-call.txt', 'stale-read-late.txt']) {
    compare(`\`${name}\``, programs, [join('tests/recordings', name)]);
  }

  const data = process.env.INTERLEAVE_DATA;
  if (!data) throw new Error("INTERLEAVE_DATA must name a folder with Porcupine's histories");
  const [large, etcd] = ['porcupine_large', 'porcupine_etcd'].map((name) => join(data, name));
  if (!existsSync(large) || !existsSync(etcd)) throw new Error(`${data} lacks Porcupine's histories; set INTERLEAVE_DATA`);
  for (const name of ['c50-ok', 'c50-bad']) compare(`\`${name}\``, programs, [join(large, `${name}.txt`)]);
  const logs = readdirSync(etcd).filter((name) => name.endsWith('.log')).map((name) => join(etcd, name));
  const all = join(folder, 'etcd');
  writeFileSync(all, joined(logs));
  compare(`${logs.length} etcd logs in one file: the verdicts`, programs, [all]);
  compare('the same with `--failed-cas mismatch`', programs, [all], ['--failed-cas', 'mismatch']);
  compare(`${logs.length} etcd logs, a process for each`, programs, logs);
}
