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

/** Opens a link as a new visitor. Returns the number of bytes that the page has downloaded when its run plays. */
export async function bytesUntilPlaying(browser, link) {
  const server = await serve({ compress: true });
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  try {
    await page.goto(`${server.root}?autoplay=1${link}`, { waitUntil: 'commit' });
    const plays = () => document.querySelector('#app[data-status=playing]') && !document.querySelector('[data-loading]');
    await page.waitForFunction(plays, undefined, { timeout: 120_000 });
    return server.sent();
  } finally {
    await page.close();
    await server.close();
  }
}
