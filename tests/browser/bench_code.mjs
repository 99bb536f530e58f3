// Measures the user's own code for bench.mjs: its speed, a refutation, and how hostile code holds up the page.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { project } from './site.mjs';

const read = (path) => readFileSync(join(project, path), 'utf8');
const probe = (name) => read(`tests/data/code/hostile/${name}.js`);

const GOSSIP = read('benches/gossip.scenario');
const NAIVE = read('crates/user_code/src/examples/broadcast.scenario').replace('nodes=3', 'nodes=5');
const EMPTY = 'interleave 1\nown_echo nodes=5 clients=1\nat 0.1s c1 echo a\nuntil 2s\n| //\n';

export const HOSTILE = {
  'an endless loop': probe('loop'),
  'a memory bomb': probe('memory-buffers'),
  'deep recursion': probe('recursion'),
  'a message storm': "node.on('echo', (req) => node.peers().forEach((peer) => node.send(peer, req.body)));",
  tampering: probe('tamper-node'),
  'half the fuel in every event': "node.on('echo', () => {}); setInterval(() => { for (let i = 0; i < 2e5; i++); }, 60);",
  'an endless loop in `node.show`': "node.on('echo', () => {}); node.show(() => { for (;;); }); setInterval(() => {}, 60);",
};

async function seconds(work) {
  const begin = performance.now();
  await work();
  return (performance.now() - begin) / 1e3;
}

/** Handler calls a second in a page and on the command line: the medians of five seeds, without loading. */
export async function callRates(page, program) {
  const native = (input) => JSON.parse(execFileSync(program, ['run', '-', '--json'], { input, stdio: 'pipe' }));
  const inPage = (text) => page.evaluate((given) => interleave.digest(given), text);
  await inPage(NAIVE);
  const start = await seconds(() => native(NAIVE));
  const rates = [[], []];
  for (const seed of [1, 2, 3, 4, 5]) {
    const text = `${GOSSIP}seed ${seed}\n`;
    const trace = execFileSync(program, ['run', '-', '--trace'], { input: text, stdio: 'pipe', encoding: 'utf8', maxBuffer: 1e8 });
    const calls = trace.match(/ n\d+ gets /g).length;
    rates[0].push(calls / (await seconds(() => inPage(text))));
    rates[1].push(calls / ((await seconds(() => native(text))) - start));
  }
  return rates.map((five) => five.sort((a, b) => a - b)[2]);
}

async function openEditor(page, root, text) {
  await page.goto(`${root}?autoplay=0#/text/${encodeURIComponent(text)}`);
  await page.click('#code-text');
}

/** The seconds from the press of the button until a shrunk failure of a naive broadcast is on the stage. */
export async function refutation(page, root) {
  await openEditor(page, root, NAIVE);
  return seconds(async () => {
    await page.getByRole('button', { name: 'Try to break it' }).click();
    await page.waitForFunction(() => document.getElementById('code-verdict')?.textContent.includes('It is on the stage'), null, { polling: 50 });
  });
}

/** The seconds from the press of the button until the course's solution has survived the last task on Raft. */
export async function lastRaftTask(page, root) {
  const lesson = read('crates/lesson/lessons/code/challenge-build-raft.md');
  const step = lesson.match(/^## .*/gm).indexOf('## Apply each request once') + 1;
  await page.goto(`${root}lessons/challenge-build-raft/?step=${step}`);
  await page.click('#code-text');
  await page.keyboard.press('ControlOrMeta+a');
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, lesson.split('```js solution\n').at(-1).split('```')[0]);
  return seconds(async () => {
    await page.getByRole('button', { name: 'Try to break it' }).click();
    await page.locator('#lesson-result', { hasText: 'Done.' }).waitFor({ timeout: 300_000 });
  });
}

/** The longest gap between two ticks of a timer, in ms, during the first seconds of a run of some code. */
export async function longestPause(page, root, code) {
  await openEditor(page, root, EMPTY);
  await page.keyboard.insertText(`\n${code}`);
  await page.evaluate(() => {
    let last = performance.now();
    globalThis.pause = 0;
    setInterval(() => ([globalThis.pause, last] = [Math.max(globalThis.pause, performance.now() - last), performance.now()]));
  });
  await page.click('#code-run');
  await page.waitForTimeout(4_000);
  return page.evaluate(() => globalThis.pause);
}
