// A link to each of the five main subjects, for the benchmark and the test of their budget.

import { serve } from './site.mjs';

/** What such a link may download until its run plays, in bytes with gzip. */
export const LINK_MAX = 1_250_000;

export const SUBJECT_LINKS = {
  Raft: '#/g/raft-first-election',
  Paxos: '#/g/paxos-duel',
  'logical clocks': '#/g/clocks-smaller-not-earlier',
  'consistent hashing': '#/g/consistent-hashing-mod-n',
  MVCC: '#/g/mvcc-write-skew',
};

/** Runs in the page, and notes when its run begins to play. */
function watchPlaying() {
  new MutationObserver(() => {
    if (document.querySelector('#app[data-status=playing]')) globalThis.playsAt ??= performance.now();
  }).observe(document, { subtree: true, childList: true, attributes: true });
}

/**
 * Runs in the page. Once all else has arrived, the laboratory fetches its dialogs and panels ahead of
 * their use. So this counts all that was requested before them, or that arrived before the run played.
 */
function countBytes() {
  const files = ['navigation', 'resource'].flatMap((type) => performance.getEntriesByType(type));
  const ahead = files.find(({ name }) => name.endsWith('split_panels.wasm'))?.startTime ?? Infinity;
  const needed = files.filter(({ startTime, responseEnd }) => startTime < ahead || responseEnd <= globalThis.playsAt);
  return needed.reduce((bytes, file) => bytes + file.encodedBodySize, 0);
}

/** Opens a link as a new visitor. Returns the number of bytes that the page downloads until its run plays. */
export async function bytesUntilPlaying(browser, link) {
  const server = await serve({ compress: true });
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  try {
    await page.addInitScript(watchPlaying);
    await page.goto(`${server.root}?autoplay=1${link}`, { waitUntil: 'commit' });
    const isComplete = () => globalThis.playsAt && !document.querySelector('[data-loading]');
    await page.waitForFunction(isComplete, undefined, { timeout: 120_000 });
    return await page.evaluate(countBytes);
  } finally {
    await page.close();
    await server.close();
  }
}
