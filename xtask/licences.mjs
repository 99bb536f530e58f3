// Writes `licences.txt`, the notices of everything that the page contains. Trunk runs this as a hook.
// Given a native target, it prints those of the command line instead.

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { bundledPackages } from './bundles.mjs';

const [native] = process.argv.slice(2);
const BUILD = native ? [`--filter-platform=${native}`, '--features=wasmtime'] : ['--filter-platform=wasm32-unknown-unknown'];
const METADATA = ['metadata', '--locked', '--format-version=1', ...BUILD];

const { packages, resolve } = JSON.parse(execFileSync('cargo', METADATA, { maxBuffer: 2 ** 28 }));
const crates = new Map(packages.map((crate) => [crate.id, crate]));
const dependencies = new Map(resolve.nodes.map(({ id, deps }) => [id, deps]));

/** Adds a crate and the crates that are linked with it: no macros, no build or test dependencies. */
function collect(id, found = new Set()) {
  const isMacro = crates.get(id).targets.some((target) => target.kind.includes('proc-macro'));
  if (isMacro || found.has(id)) return found;
  found.add(id);
  const linked = dependencies.get(id).filter((to) => to.dep_kinds.some(({ kind }) => kind === null));
  for (const { pkg } of linked) collect(pkg, found);
  return found;
}

/** The texts in the folder of a crate whose licence is not, or not only, a choice of Apache-2.0. */
function notices({ name, license, manifest_path: manifest }) {
  // The exception of Wasmtime's licence only waives conditions.
  if (license.replace(' WITH LLVM-exception', '').split(/ OR | ?\/ ?/).includes('Apache-2.0')) return [];
  const folder = dirname(manifest);
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice)/i.test(file));
  if (!files.length) throw new Error(`${name} (${license}) has no licence file in ${folder}`);
  return files.map((file) => `${name}\n\n${readFileSync(join(folder, file), 'utf8').trim()}`);
}

/** The interpreter of JavaScript. Its package has only its own notice; what it is built from has the same terms. */
function interpreter() {
  const read = (file) => readFileSync(join('node_modules/quickjs-wasi', file), 'utf8').trim();
  const { name, version, license } = JSON.parse(read('package.json'));
  const notice = read('LICENSE');
  const heldBy = (...holders) => notice.replace(/^Copyright .*/m, holders.map((holder) => `Copyright (c) ${holder}`).join('\n'));
  const authors = ['2017-2026 Fabrice Bellard', '2017-2024 Charlie Gordon', '2023-2026 Ben Noordhuis', '2023-2026 Saúl Ibarra Corretgé'];
  return [
    { name, version, license, notice },
    { name: 'QuickJS-NG', version: '0.18.0', license, notice: heldBy(...authors) },
    { name: 'musl', version: 'in wasi-libc', license, notice: heldBy('2005-2020 Rich Felker, et al.') },
  ];
}

const own = packages.find((crate) => crate.name === 'interleave').id;
const linked = [...collect(own)].map((id) => crates.get(id)).sort((a, b) => a.name.localeCompare(b.name));
const scripts = [...(native ? [] : bundledPackages()), ...interpreter()];
const texts = [
  'Interleave contains the following software and typeface. Where a licence can be chosen, Apache-2.0\n' +
    'applies; its text comes first. The other licences follow.',
  [
    ...[...linked, ...scripts].map(({ name, version, license }) => `${name} ${version}: ${license}`),
    'The Rust standard library: MIT OR Apache-2.0',
    'Inter, a typeface by Rasmus Andersson: OFL-1.1',
  ].join('\n'),
  readFileSync('LICENSE-APACHE', 'utf8').trimEnd(),
  ...linked.flatMap(notices),
  ...scripts.map(({ name, notice }) => `${name}\n\n${notice}`),
  `Inter\n\n${readFileSync('crates/draw/fonts/OFL.txt', 'utf8').trim()}`,
];
const rule = `\n\n${'-'.repeat(80)}\n\n`;
if (native) console.log(texts.join(rule));
else writeFileSync(join(process.env.TRUNK_STAGING_DIR, 'licences.txt'), `${texts.join(rule)}\n`);
