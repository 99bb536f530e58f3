// Draws docs/pictures/crates.svg from the manifests: the crates in layers, with their dependencies.
//
//   node xtask/crates.mjs           writes the picture
//   node xtask/crates.mjs --check   fails if the picture is stale
//
// The picture omits build dependencies, the allocator, and each arrow that a longer path implies.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';

const ROOT = new URL('..', import.meta.url);
const PICTURE = 'docs/pictures/crates.svg';

const TOP = 'interleave';
/** The box for all families of protocols. */
const FAMILIES = 'protocols/*';

/** The title of each layer, by the crate in its first row. */
const LAYERS = new Map([
  [TOP, 'Front ends'],
  ['lesson', 'Uses of a run'],
  ['scenario', 'Scenarios and traces'],
  ['catalog', 'Protocols'],
  ['sim', 'Foundation'],
]);

/**
 * The distance of a box from the middle, in columns. The crates that are not listed are in the middle.
 * @type {Record<string, number>}
 */
const COLUMNS = {
  analysis: -0.6,
  exercise: 0.6,
  diagram: 2.3,
  [FAMILIES]: -0.6,
  user_code: 0.6,
  sql: -1.3,
  sandbox: 1.3,
  blocks: -0.6,
  design: 0.6,
};

// Sizes in pixels.
const WIDTH = 720;
const MIDDLE = 390;
const COLUMN = 112;
const ROW = 48;
const BOX = { width: 104, height: 26 };

/** @typedef {Map<string, string[]>} Graph The crates that each crate uses. */
/** @typedef {{ x: number, y: number }} Point */
/** @typedef {{ kind: string | null, path?: string }} Dependency */

/**
 * Returns the name of the box for a crate's folder, or for its manifest.
 * @param {string} path Relative to the workspace.
 */
function boxOf(path) {
  const [first, second] = path.split(/[/\\]/).slice(1);
  if (first === 'crates') return second === 'protocols' ? FAMILIES : second;
  return first === 'Cargo.toml' ? TOP : path;
}

/** @returns {Graph} */
function readGraph() {
  const command = ['metadata', '--no-deps', '--format-version=1'];
  /** @type {{ workspace_root: string, packages: { manifest_path: string, dependencies: Dependency[] }[] }} */
  const metadata = JSON.parse(execFileSync('cargo', command, { cwd: ROOT, encoding: 'utf8' }));
  const box = (/** @type {string} */ path) => boxOf(path.slice(metadata.workspace_root.length));

  /** @type {Graph} */
  const graph = new Map();
  for (const { manifest_path, dependencies } of metadata.packages) {
    const name = box(manifest_path);
    const used = dependencies.flatMap(({ kind, path }) => (path && !kind ? [box(path)] : []));
    graph.set(name, [...new Set([...(graph.get(name) ?? []), ...used])].filter((it) => it !== 'allocator').sort());
  }
  return graph;
}

/**
 * Returns the row of each crate that the top crate needs: one below its lowest user.
 * @param {Graph} graph
 */
function rowsOf(graph) {
  /** @type {Map<string, number>} */
  const rows = new Map();
  /** @type {(name: string, row: number) => void} */
  const lower = (name, row) => {
    if ((rows.get(name) ?? -1) >= row) return;
    rows.set(name, row);
    graph.get(name)?.forEach((used) => lower(used, row + 1));
  };
  lower(TOP, 0);
  return rows;
}

/**
 * Returns the dependencies of a crate that it does not also reach through another one.
 * @param {Graph} graph
 * @param {string} name
 */
function directUses(graph, name) {
  const used = graph.get(name) ?? [];
  const implied = new Set(used.flatMap((it) => graph.get(it) ?? []));
  // The loop also visits what it adds.
  for (const it of implied) graph.get(it)?.forEach((further) => implied.add(further));
  return used.filter((it) => !implied.has(it));
}

/**
 * Returns the path of an arrow. A long one goes around the boxes in the middle, with a right angle.
 * @param {Point} from
 * @param {Point} to
 */
function route(from, to) {
  const side = Math.sign(from.x - to.x);
  const [across, down] = [(side * BOX.width) / 2, BOX.height / 2];
  if (side !== 0 && to.y - from.y > ROW) return `M${from.x} ${from.y + down}V${to.y}H${to.x + across}`;
  if (Math.abs(from.x - to.x) > COLUMN) return `M${from.x - across} ${from.y}H${to.x}V${to.y - down}`;
  return `M${from.x - across / 2} ${from.y + down}L${to.x + across / 2} ${to.y - down}`;
}

/**
 * @param {Point} from
 * @param {Point} to
 */
function arrow(from, to) {
  return `<path d="${route(from, to)}" fill="none" stroke="#57606a" stroke-width="1.3" marker-end="url(#tip)"/>`;
}

/**
 * @param {string} name
 * @param {Point} centre
 */
function box(name, { x, y }) {
  const place = `x="${x - BOX.width / 2}" y="${y - BOX.height / 2}"`;
  return (
    `<rect ${place} width="${BOX.width}" height="${BOX.height}" rx="5" fill="#fff" stroke="#24292f"/>` +
    `<text x="${x}" y="${y + 5}" text-anchor="middle">${name}</text>`
  );
}

/**
 * Returns a band with a title for each layer.
 * @param {Map<string, number>} rows
 * @param {number} height
 */
function bands(rows, height) {
  const tops = [...LAYERS.keys()].map((name) => (rows.get(name) ?? 0) * ROW);
  return [...LAYERS.values()].map((title, nth) => {
    const [top, bottom] = [tops[nth] + 3, (tops[nth + 1] ?? height) - 3];
    return (
      `<rect x="3" y="${top}" width="${WIDTH - 6}" height="${bottom - top}" rx="6" fill="#eef2f7"/>` +
      `<text x="18" y="${top + 26}" font-weight="bold">${title}</text>`
    );
  });
}

/** @param {Graph} graph */
function draw(graph) {
  const rows = rowsOf(graph);
  const names = [...rows.keys()].sort();
  const centre = (/** @type {string} */ name) => ({
    x: Math.round(MIDDLE + (COLUMNS[name] ?? 0) * COLUMN),
    y: ((rows.get(name) ?? 0) + 0.5) * ROW,
  });
  for (const name of names) {
    const { x, y } = centre(name);
    const other = names.find((it) => it !== name && centre(it).y === y && Math.abs(centre(it).x - x) < BOX.width);
    if (other) throw new Error(`${name} covers ${other}; change COLUMNS in xtask/crates.mjs`);
  }

  const height = (Math.max(...rows.values()) + 1) * ROW;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}"` +
      ' font-family="system-ui, sans-serif" font-size="15" fill="#24292f">',
    '<marker id="tip" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="6" markerHeight="6" orient="auto">' +
      '<path d="M0 0L8 4L0 8z" fill="#57606a"/></marker>',
    `<rect width="${WIDTH}" height="${height}" fill="#fff"/>`,
    ...bands(rows, height),
    ...names.flatMap((name) => directUses(graph, name).map((used) => arrow(centre(name), centre(used)))),
    ...names.map((name) => box(name, centre(name))),
    '</svg>\n',
  ].join('\n');
}

const { check } = parseArgs({ options: { check: { type: 'boolean' } } }).values;
const [file, picture] = [new URL(PICTURE, ROOT), draw(readGraph())];
if (!check) {
  writeFileSync(file, picture);
} else if (!existsSync(file) || readFileSync(file, 'utf8') !== picture) {
  console.error(`${PICTURE} is stale; run \`cargo xtask pictures\``);
  process.exitCode = 1;
}
