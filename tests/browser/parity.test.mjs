// The same text gives the same run: the command line and the page agree on the number of events,
// the virtual time and the digest, for every scenario of the library and for random ones.

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { output, program } from './command_line.mjs';
import { assert, dist, project, test } from './support.mjs';
import { library, runsWithCode } from './site.mjs';

/** The result of the command line for a text, in the format of `window.interleave.digest`. */
async function nativeDigest(interleave, text) {
  const { steps, time_us, digest } = JSON.parse(await output(interleave, ['run', '-', '--json'], text));
  return `${steps} ${time_us} ${digest}`;
}

/** A small random generator with a seed, so that the random texts are the same each time. */
function seededRandom(seed) {
  let state = seed;
  return (bound) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % bound;
  };
}

/** A random text with faults of every kind. Times increase, as the format requires. */
function randomScenario(number) {
  const below = seededRandom(1_000 + number);
  const nodes = 3 + 2 * below(3);
  const node = () => `n${1 + below(nodes)}`;
  const other = (than) => {
    const place = Number(than.slice(1));
    return `n${((place + below(nodes - 1)) % nodes) + 1}`;
  };
  const delays = ['5ms..20ms', '5ms+exp(12ms)', '1ms..90ms'];
  const lines = [
    'interleave 1',
    `title "Made up, number ${number}"`,
    `raft nodes=${nodes} clients=2`,
    `seed ${below(1_000_000)}`,
    `network delay=${delays[below(3)]} loss=${below(10)}% duplicate=${below(10)}%`,
  ];
  const actions = [
    () => `c${1 + below(2)} put ${'xyz'[below(3)]} ${below(100)}`,
    () => `c${1 + below(2)} get ${'xyz'[below(3)]}`,
    () => `crash ${node()}`,
    () => 'restart all',
    () => `pause ${node()} for ${10 + below(400)}ms`,
    () => 'heal',
    () => `partition n1 n2 | ${Array.from({ length: nodes - 2 }, (_, k) => `n${k + 3}`).join(' ')}`,
    () => `clock ${node()} drift=+${below(400)}ppm`,
    () => {
      const from = node();
      return `link ${from} > ${other(from)} delay=${below(200)}ms loss=${below(60)}%`;
    },
  ];
  for (let at = 100; at < 3_000; at += 50 + below(150)) {
    lines.push(`at ${at}ms ${actions[below(actions.length)]()}`);
  }
  return [...lines, 'until 3s', ''].join('\n');
}

test('the page and the command line agree on every run', { timeout: 600_000 }, async ({ open, page }) => {
  const interleave = await program();
  const texts = [...library(), ...runsWithCode()];
  assert.ok(texts.length >= 12, `${texts.length} scenarios in the library`);
  for (let number = 0; number < 50; number += 1) {
    texts.push([`made up ${number}`, randomScenario(number)]);
  }
  await open({ query: 'autoplay=0' });
  for (const [name, text] of texts) {
    const here = await nativeDigest(interleave, text);
    assert.match(here, /^\d+ \d+ [0-9a-f]{16}$/, name);
    const there = await page.evaluate((given) => globalThis.interleave.digest(given), text);
    assert.equal(there, here, `${name}:\n${text}`);
  }
});

// The build runs the page's program for this, and the command line only for a page with an address.
test('the page and the command line write the same static pages', async ({ t }) => {
  const folder = mkdtempSync(join(tmpdir(), 'interleave-site-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const marks = ['head', 'before the stage', 'after the stage'].map((mark) => `<!-- site: ${mark} -->`);
  const source = readFileSync(join(dist, 'index.html'), 'utf8').match(/<meta name="source".*/) ?? [];
  writeFileSync(join(folder, 'index.html'), [...marks, ...source].join('\n'));
  await output(await program(), ['site', folder], '');

  // This template has no program, which the home page and the lessons need, and no style sheet.
  const written = readdirSync(folder, { recursive: true });
  const files = written.filter((file) => /\.\w+$/.test(file) && !/^(lessons.*)?index\.html$/.test(file));
  const read = (root, file) => readFileSync(join(root, file), 'utf8').replace(/(^<link rel="stylesheet".*\n)+/m, '\n');
  assert.ok(files.length > library().length, `${files.length} files`);
  assert.deepEqual(files.filter((file) => read(folder, file) !== read(dist, file)), []);
});
