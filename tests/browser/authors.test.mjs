// What authors rely on: figures on paper, locks, readable lines, and safe code blocks.

import { assert, inspect, more, test } from './support.mjs';

const button = (app, name) => app().getByRole('button', { name, exact: true });
const runText = (page) => page.evaluate(() => globalThis.interleave.text());

/** Waits until the share dialog offers a text with these words, and returns the text. */
async function snippet(page, words) {
  await page.waitForFunction((part) => document.getElementById('share-link').value.includes(part), words);
  return page.locator('#share-link').inputValue();
}

test('the printed page has only the title, the stage and the caption', async ({ open, page }) => {
  await open({ hash: '#/g/raft-figure-8&t=0.17s' });
  await page.emulateMedia({ media: 'print' });
  assert.deepEqual(await page.locator('button:visible, select:visible').allInnerTexts(), []);
  for (const part of ['#app h1', '#node-n5', '#narration']) assert.ok(await page.locator(part).isVisible(), part);
});

test('an action is recorded with a round time and a role', async ({ open, app, page }) => {
  await open({ hash: '#/g/raft-first-election&t=1.234567s' });
  await more(app);
  await button(app, 'Crash the leader').click();
  assert.match(await runText(page), /^at 1\.2\d\d?s +crash leader$/m);
});

test('one click puts the run without its flaw beside it', async ({ open, app, page }) => {
  await open({ hash: '#/g/raft-flaw-quorum-too-small' });
  await inspect(app);
  await button(app, 'Compare with and without the flaw').click();
  await app().locator('.lane-name', { hasText: 'Without the flaw' }).waitFor();
  assert.match(await runText(page), /^first flaw quorum_too_small$/m);
});

test('the builder offers panels, and locks the link below a locked frame', async ({ open, app, page }) => {
  await open({ hash: '#/g/raft-first-election' });
  await button(app, 'Share').click();
  await app().getByLabel('Link or embed').selectOption({ label: 'Embed in a page or a course (HTML)' });
  await app().locator('#share-panels').selectOption({ label: 'clients' });
  await app().locator('#share-3').selectOption({ label: 'only watch' });
  const text = await snippet(page, 'edit=0');
  assert.match(text, /panels=timeline,narration,clients/);
  assert.match(text, /<a href="[^"]*\?edit=0#/);
});

test('a sequence diagram has the captions of its span', async ({ open, app, page }) => {
  await open({ hash: '#/g/raft-figure-8&t=0.17s' });
  await button(app, 'Share').click();
  await app().getByLabel('Link or embed').selectOption({ label: 'Sequence diagram in Markdown (Mermaid)' });
  assert.doesNotMatch(await snippet(page, 'Figure 8 of the Raft paper'), /n5 leads term 5/);
  await app().locator('#share-span').selectOption({ label: 'the last 100 ms' });
  assert.doesNotMatch(await snippet(page, 'n1 becomes leader of term 4'), /Figure 8 of the Raft paper/);
});

test('a locked lesson has no links', async ({ open, page }) => {
  await open({ path: 'lessons/who-is-in-charge/', query: 'edit=0&links=0', hash: '' });
  await page.locator('.lesson-steps button').last().click();
  await page.getByRole('heading', { name: 'What you know now' }).waitFor();
  assert.deepEqual(await page.locator('a[href]:visible').allInnerTexts(), []);
});

test('the label of a button is truncated and cannot change the text direction', async ({ open, page }) => {
  await open({ query: `embed=1&try=%E2%80%AE${'W'.repeat(150)}: crash n1`, hash: '#/g/raft-first-election' });
  assert.match(await page.locator('.verbs button').innerText(), /^\ufffdW{5,30}…$/);
});

test('a code block never frames another site', { base: '/lab/' }, async ({ page, server }) => {
  await page.goto(`${server.root}docs/embedding/`);
  const links = ['https://evil.example/#/g/ping-first', 'https://', `${server.root}../uploads/evil.html`];
  const addresses = await page.evaluate(async ([root, given]) => {
    const { address } = await import(`${root}embed.js?manual`);
    return given.map((link) => address(link));
  }, [server.root, links]);
  assert.deepEqual(addresses.map((address) => address.split('?')[0]), links.map(() => server.root));
  assert.match(addresses[0], /#\/g\/ping-first$/);
});
