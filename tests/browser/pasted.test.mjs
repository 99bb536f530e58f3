// Links and texts as they arrive: in the address, in a dropped file, and pasted into a field.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, project, ready, test } from './support.mjs';

/** @param {string} name */
const sample = (name) => readFileSync(join(project, 'tests/pasted', name), 'utf8');

const TEXT = sample('folder/b.scenario');
/** The fragment of a link to that text. */
const FRAGMENT = new URL(sample('link-punctuation.txt').trim()).hash.replace(/\.$/, '');
const PAUSED = { hash: '#/g/raft-first-election&t=0.21s' };

/** @param {import('playwright-core').Page} page */
const showsOneWrite = (page) => page.waitForFunction(() => /One write/.test(document.title));

/**
 * Drops a file onto the page.
 * @param {import('playwright-core').Page} page
 * @param {string} name
 * @param {Buffer} content
 */
function drop(page, name, content) {
  return page.evaluate(([called, bytes]) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([new Uint8Array(bytes)], called));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, [name, [...content]]);
}

test('an address opens with what a mail program has added to it', async ({ open, app, page }) => {
  const wrapped = `${FRAGMENT.slice(0, 40)} > ${FRAGMENT.slice(40)}`;
  for (const hash of [`${FRAGMENT}&t=1s).`, `${wrapped}&amp;t=1s>`, `${FRAGMENT}%26t%3D1s&utm_source=mail`]) {
    await open({ hash });
    await showsOneWrite(page);
    assert.equal(await app().locator('#app').getAttribute('data-time'), '1000000', hash);
  }
});

test('a time after the end opens at the end', async ({ open, app }) => {
  await open({ hash: `${FRAGMENT}&t=60s` });
  assert.equal(await app().locator('#app').getAttribute('data-time'), '3000000');
  await open({ hash: '#/g/mvcc-write-skew&t=1s' });
  assert.equal(await app().getByRole('dialog').count(), 0);
  assert.notEqual(await app().locator('#app').getAttribute('data-step'), '0');
});

test('a link to a lesson opens its page, and Back does not return to the link', { base: '/a/b/' },
  async ({ open, page, server }) => {
    const lesson = `${server.root}lessons/who-is-in-charge/`;
    await open({ hash: '#/lesson/who-is-in-charge.', wait: false });
    await page.waitForURL(lesson);
    await page.locator('#lesson-step').waitFor();

    await open(PAUSED);
    await page.evaluate(() => { location.hash = '#/lesson/who-is-in-charge'; });
    await page.waitForURL(lesson);
    await ready(page);
    await page.goBack();
    await page.waitForURL(/#\/g\/raft-first-election/);
  });

test('a link to an unknown lesson says so', async ({ open, app, expectProblem }) => {
  expectProblem(/404/);
  await open({ hash: '#/lesson/no-such' });
  assert.match(await app().getByRole('dialog').innerText(), /the lesson .?no-such.? is not available/);
});

test('a dropped file may be UTF-16, have any line ends, or hold a link', async ({ open, page }) => {
  const files = {
    'marked.scenario': Buffer.from(`\ufeff${TEXT}`, 'utf16le'),
    'big-endian.scenario': Buffer.from(TEXT, 'utf16le').swap16(),
    'cr.scenario': Buffer.from(sample('cr.scenario')),
    'fence.txt': Buffer.from(sample('fence.scenario')),
    'link.txt': Buffer.from(sample('link-wrapped.txt')),
  };
  for (const [name, content] of Object.entries(files)) {
    await open(PAUSED);
    await drop(page, name, content);
    await showsOneWrite(page);
  }
});

test('a dropped file in another encoding is refused with its position', async ({ open, app, page }) => {
  await open(PAUSED);
  await drop(page, 'old.scenario', Buffer.from(TEXT.replace('One', 'Café'), 'latin1'));
  await app().locator('.notice', { hasText: 'line 2, column 11: this is not UTF-8 text' }).waitFor();
});

test('the repair dialog shows all errors, and takes a pasted link or text', async ({ open, app, page }) => {
  const typed = sample('nbsp.scenario').replace('"One write"', '“One write”').replace('until 3s', 'Until 3 s');
  for (const pasted of [sample('link-encoded.txt'), typed, `# From https://example.org/#/g/ping-first\n${TEXT}`]) {
    await open(PAUSED);
    await drop(page, 'wrong.scenario', Buffer.from(sample('three-errors.scenario')));
    await app().locator('#mend-text').waitFor();
    assert.equal(await app().getByRole('dialog').locator('.faults li').count(), 3);
    await app().locator('#mend-text').fill(pasted);
    await app().getByRole('button', { name: 'Open', exact: true }).click();
    await showsOneWrite(page);
  }
});

test('Share states the size limit of a file', async ({ open, app }) => {
  await open(PAUSED);
  await app().getByRole('button', { name: 'Share', exact: true }).click();
  assert.match(await app().getByRole('dialog').innerText(), /A scenario has at most 64 KiB and 2000 actions/);
});
