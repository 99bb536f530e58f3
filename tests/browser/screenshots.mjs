// Takes the same screenshots of the page in `dist/` each time. A program, not a test.
//
//   cargo xtask screenshots                  builds the page, then this
//   node tests/browser/screenshots.mjs       target/screenshots/*.png
//   node tests/browser/screenshots.mjs dark  only those with `dark` in the name
//
// Every picture shows a scenario of the library at a moment that its link names. Runs are the same
// everywhere, so the pictures differ only by the fonts of the machine.

import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { launch, project, rememberDetails, serve } from './site.mjs';

const directory = join(project, 'target/screenshots');
const wanted = process.argv.slice(2);

/** A leader, two clients, and a write on its way to the followers. */
const WRITING = '#/g/raft-minority-leader&t=515ms';
/** A partition with two sides. */
const RIFT = '#/g/raft-minority-leader&t=830ms';
/** Two protocols whose leaders have just crashed. */
const PAIR = '#/g/raft-beside-multi-paxos&t=1.35s';
/** A server joins a ring, and keys are on their way to it. */
const RING = '#/g/consistent-hashing-join&t=1.05s';
async function toRing(page) {
  await tab(page, 'Inspect');
  await page.locator('[data-panel="ring"]').first().evaluate((ring) => ring.scrollIntoView({ block: 'nearest' }));
}
const DESK = { width: 1440, height: 900 };

const shots = [
  { name: 'light', hash: WRITING },
  { name: 'dark', hash: WRITING, colorScheme: 'dark' },
  { name: 'contrast', hash: RIFT, query: '?palette=contrast' },
  { name: 'contrast-dark', hash: RIFT, query: '?palette=contrast&theme=dark' },
  { name: 'forced-colours', hash: RIFT, forcedColors: 'active' },
  { name: 'grey', hash: RIFT, act: (page) => page.addStyleTag({ content: 'html { filter: grayscale(1) }' }) },
  { name: 'phone-375', hash: WRITING, viewport: { width: 375, height: 760 }, hasTouch: true },
  { name: 'phone-320', hash: WRITING, viewport: { width: 320, height: 640 }, hasTouch: true },
  { name: 'tablet-820', hash: WRITING, viewport: { width: 820, height: 1180 }, hasTouch: true },
  { name: '4k', hash: WRITING, viewport: { width: 3840, height: 2160 } },
  { name: 'embed', hash: WRITING, query: '?embed=1', viewport: { width: 800, height: 480 } },
  { name: 'embed-dark', hash: WRITING, query: '?embed=1&theme=dark', viewport: { width: 800, height: 480 } },
  { name: 'poster', hash: '', reducedMotion: 'reduce' },
  { name: 'partition', hash: '#/g/raft-minority-leader&t=830ms' },
  { name: 'healed', hash: '#/g/raft-minority-leader&t=2.21s' },
  { name: 'crashed-leader', hash: '#/g/raft-leader-crash-before-commit&t=560ms' },
  { name: 'split-vote', hash: '#/g/raft-split-vote&t=160ms' },
  { name: 'figure-7', hash: '#/g/raft-figure-7&t=60ms' },
  { name: 'violated', hash: '#/g/raft-flaw-vote-not-persisted&t=500ms' },
  { name: 'mend', hash: '#/g/raft-frist-election' },
  { name: 'inspector-node', hash: WRITING, act: (page) => select(page, '#node-n1') },
  { name: 'inspector-phone', hash: WRITING, viewport: { width: 375, height: 760 }, hasTouch: true,
    act: (page) => select(page, '#node-n1') },
  { name: 'inspector-message', hash: WRITING, act: (page) => page.keyboard.press('m') },
  { name: 'inspector-link', hash: WRITING, act: (page) => page.keyboard.press('l') },
  { name: 'row', hash: RIFT, query: '?layout=row' },
  { name: 'tiers', hash: RIFT, query: '?layout=tiers' },
  { name: 'script', hash: RIFT, act: (page) => tab(page, 'Script') },
  { name: 'events', hash: RIFT, act: (page) => tab(page, 'Events') },
  { name: 'why', hash: RIFT, act: (page) => page.keyboard.press('q') },
  { name: 'properties', hash: '#/g/raft-flaw-vote-not-persisted&t=500ms', act: (page) => tab(page, 'Properties') },
  { name: 'ladder', hash: '#/g/paxos-chosen-unknown&t=200ms' },
  { name: 'ladder-phone', hash: '#/g/paxos-duel&t=1s', viewport: { width: 375, height: 1400 }, hasTouch: true },
  { name: 'two-chosen', hash: '#/g/paxos-flaw-promise-forgotten&t=150ms', colorScheme: 'dark' },
  { name: 'gap', hash: '#/g/multi-paxos-gap&t=760ms' },
  { name: 'pair', hash: PAIR },
  { name: 'pair-dark', hash: PAIR, colorScheme: 'dark' },
  { name: 'pair-contrast', hash: PAIR, query: '?palette=contrast' },
  { name: 'pair-phone', hash: PAIR, viewport: { width: 375, height: 1500 }, hasTouch: true },
  { name: 'pair-tablet', hash: PAIR, viewport: { width: 820, height: 1180 }, hasTouch: true },
  { name: 'pair-embed', hash: PAIR, query: '?embed=1', viewport: { width: 800, height: 480 } },
  { name: 'diagram', hash: RIFT, act: diagram },
  { name: 'diagram-dark', hash: RIFT, colorScheme: 'dark', act: diagram },
  { name: 'diagram-forced', hash: RIFT, forcedColors: 'active', act: diagram },
  { name: 'diagram-lit', hash: RIFT, act: lit },
  { name: 'diagram-lit-dark', hash: RIFT, colorScheme: 'dark', act: lit },
  { name: 'diagram-compared', hash: RIFT, act: compared },
  { name: 'diagram-text', hash: RIFT, act: async (page) => {
    await lit(page);
    await page.getByRole('button', { name: 'As text' }).click();
  } },
  { name: 'diagram-phone', hash: RIFT, viewport: { width: 375, height: 1400 }, hasTouch: true, act: lit },
  { name: 'diagram-embed', hash: RIFT, query: '?embed=1&panels=timeline,diagram',
    viewport: { width: 800, height: 560 } },
  { name: 'ring', hash: RING, act: toRing },
  { name: 'ring-dark', hash: RING, colorScheme: 'dark', act: toRing },
  { name: 'ring-phone', hash: RING, viewport: { width: 375, height: 900 }, hasTouch: true, act: toRing },
  { name: 'ring-large', hash: '#/g/consistent-hashing-large&t=1.1s', act: toRing },
  { name: 'ring-rivals', hash: '#/g/consistent-hashing-mod-n&t=1.1s', act: toRing },
  { name: 'ring-rivals-phone', hash: '#/g/consistent-hashing-mod-n&t=1.1s', viewport: { width: 375, height: 900 },
    hasTouch: true, act: toRing },
  { name: 'clients', hash: '#/g/raft-minority-leader&t=3.4s', act: (page) => tab(page, 'Clients') },
  { name: 'clients-broken', hash: '#/g/raft-flaw-apply-twice&t=1.4s', act: (page) => tab(page, 'Clients') },
  { name: 'run', hash: WRITING, act: (page) => page.keyboard.press('s') },
  { name: 'act', hash: WRITING, act: (page) => page.keyboard.press('a') },
  { name: 'share', hash: WRITING, act: (page) => page.locator('#share').click() },
  { name: 'library', hash: WRITING, act: (page) => page.locator('#library').click() },
  { name: 'log-open', hash: WRITING, act: openLog },
  { name: 'log-open-dark', hash: WRITING, colorScheme: 'dark', act: openLog },
  { name: 'log-open-phone', hash: WRITING, viewport: { width: 375, height: 760 }, hasTouch: true, act: openLog },
  { name: 'log-shown', hash: WRITING, act: recorded },
  { name: 'log-shown-phone', hash: WRITING, viewport: { width: 375, height: 1100 }, hasTouch: true, act: recorded },
  { name: 'help', hash: WRITING, act: (page) => page.locator('#help').click() },
  ...moments().flatMap(({ id, hash }) => [
    { name: `embed-${id}`, hash, query: '?embed=1', viewport: { width: 720, height: 480 } },
    { name: `embed-dark-${id}`, hash, query: '?embed=1&theme=dark', viewport: { width: 720, height: 480 } },
    { name: `phone-${id}`, hash, query: '?embed=1', viewport: { width: 390, height: 600 }, hasTouch: true },
    { name: `page-phone-${id}`, hash, viewport: { width: 390, height: 844 }, hasTouch: true },
    { name: `desk-${id}`, hash },
    { name: `desk-dark-${id}`, hash, colorScheme: 'dark' },
  ]),
];

const tab = (page, name) => page.getByRole('tab', { name: new RegExp(`^${name}`) }).click();
const select = (page, selector) => page.locator(selector).first().click({ force: true });


async function diagram(page) {
  await page.keyboard.press('g');
  await page.locator('#lanes').waitFor();
}

/** The diagram with the cones of an event. */
async function lit(page) {
  await diagram(page);
  await page.locator('#lanes').focus();
  for (const key of ['ArrowLeft', 'ArrowUp', 'ArrowLeft']) await page.keyboard.press(key);
}

async function compared(page) {
  await lit(page);
  await page.keyboard.press('Enter');
  for (const key of ['ArrowDown', 'ArrowLeft']) await page.keyboard.press(key);
}

/** The dialog for logs, with one that has a fault. */
async function openLog(page) {
  await page.locator('#library').click();
  await page.locator('#open-log').click();
  const log = readFileSync(join(project, 'crates/analysis/src/formats/recorded/late-replica.log'), 'utf8');
  await page.locator('#log-text').fill(log.replace('{"alice":1}', '{"alice":2}'));
  await page.locator('.found .faults').waitFor();
}

/** The log of the library in the space-time diagram. */
async function recorded(page) {
  await page.locator('#library').click();
  await page.getByRole('button', { name: /A replica that is late/ }).click();
  await page.locator('.spacetime').waitFor();
}

/** The moment of each protocol that the golden pictures show, and one of two runs side by side. */
function moments() {
  const source = readFileSync(join(project, 'tests/native/pictures.rs'), 'utf8');
  const lines = source.matchAll(/^ {4}\("(\w+)", "([\w-]+)", ([\d_]+)\),$/gm);
  return [...lines].map(([, id, name, at]) => ({ id, hash: `#/g/${name}&t=${at.replaceAll('_', '')}ms` }));
}

/** Waits until the page has drawn its last frame and requests no other. */
async function settled(page) {
  await page.waitForSelector('html[data-boot=ready]', { state: 'attached' });
  await page.waitForSelector('#app[data-status=paused]:not([data-loading])');
  await page.evaluate(() => document.fonts.ready);
  await page.waitForFunction(() => new Promise((done) => {
    const before = globalThis.interleave.frames();
    const frame = (left) => requestAnimationFrame(() => {
      if (left > 0) frame(left - 1);
      else done(globalThis.interleave.frames() === before);
    });
    frame(6);
  }));
}

async function take(browser, server, shot) {
  const { name, hash, query = '', act, viewport = DESK, ...more } = shot;
  const context = await browser.newContext({ viewport, ...more });
  await context.addInitScript(rememberDetails);
  const page = await context.newPage();
  const problems = [];
  page.on('pageerror', (error) => problems.push(String(error)));
  await page.goto(server.root + query + hash);
  await settled(page);
  if (act) {
    await act(page);
    await settled(page);
  }
  const path = join(directory, `${name}.png`);
  await page.screenshot({ path, animations: 'disabled', caret: 'hide' });
  await context.close();
  if (problems.length) throw new Error(`${name}: ${problems.join('\n')}`);
  console.log(`target/screenshots/${name}.png`);
}

mkdirSync(directory, { recursive: true });
const server = await serve();
const browser = await launch();
try {
  for (const shot of shots) {
    if (wanted.length && !wanted.some((part) => shot.name.includes(part))) continue;
    await take(browser, server, shot);
  }
} finally {
  await browser.close();
  await server.close();
}
