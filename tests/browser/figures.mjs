// An article on another site with eight figures, for the benchmark and the test of their budget.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serve } from './site.mjs';

/** Their budget, in bytes with gzip. */
export const FIGURES_MAX = 1_750_000;

const EMBEDDED = ['raft-first-election', 'raft-split-vote', 'raft-figure-8', 'paxos-duel',
  'raft-beside-multi-paxos', 'clocks-smaller-not-earlier', 'consistent-hashing-mod-n', 'mvcc-write-skew'];

/** Reads the article from top to bottom. Returns the number of bytes that its figures have downloaded. */
export async function readFigures(page) {
  const server = await serve({ compress: true, headers: { 'cache-control': 'max-age=600' } });
  const directory = mkdtempSync(join(tmpdir(), 'interleave-'));
  const figure = (id) =>
    `<p><iframe src="${server.root}?embed=1#/g/${id}" width="720" height="480" loading="lazy"></iframe>`;
  writeFileSync(join(directory, 'index.html'), EMBEDDED.map(figure).join('\n'));
  const article = await serve({ directory });
  try {
    await page.goto(article.root, { timeout: 120_000 });
    for (const frame of await page.locator('iframe').all()) {
      await frame.scrollIntoViewIfNeeded();
      await frame.contentFrame().locator('#app[data-status=paused]:not([data-loading])').waitFor({ timeout: 120_000 });
    }
    return server.sent();
  } finally {
    await Promise.all([server.close(), article.close()]);
    rmSync(directory, { recursive: true });
  }
}
