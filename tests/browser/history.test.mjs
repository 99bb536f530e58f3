// Opening another run keeps the user's work in the browser's history.

import { assert, eventually, test } from './support.mjs';

const RAFT = '#/g/raft-first-election&t=1s';
const showsPing = (page) => page.waitForFunction(() => /^ping /m.test(interleave.text()));
const script = (page) => page.locator('#script-text');

/** Drops a picture that contains a link onto the page. */
const dropPicture = (page, link) => page.evaluate((svg) => {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([svg], 'run.svg', { type: 'image/svg+xml' }));
  document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
}, `<svg><metadata id="interleave">${link}</metadata></svg>`);

test('a draft stays with its scenario', async ({ open, page }) => {
  const draft = 'interleave 1\nraft unfinished';
  await open({ hash: RAFT });
  await page.getByRole('tab', { name: 'Script' }).click();
  await script(page).fill(draft);
  await page.waitForFunction((text) => history.state?.[1] === text, draft);
  await page.getByRole('button', { name: 'Scenarios' }).click();
  await page.locator('[data-scenario=ping-first]').click();
  await page.waitForURL(/ping-first/);
  assert.match(await script(page).inputValue(), /^ping /m);
  await page.goBack();
  await eventually(async () => assert.equal(await script(page).inputValue(), draft));
});

test('Back leaves a dropped picture, also after its link was repaired', async ({ open, page }) => {
  await open({ hash: RAFT });
  await dropPicture(page, '#/g/ping-firs');
  await page.getByLabel('Scenario text').fill('#/g/ping-first');
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await page.waitForURL(/ping-first/);
  await page.goBack();
  assert.match(page.url(), /raft-first-election/);
});

test('a picture dropped onto the home page leaves its address alone', async ({ open, page }) => {
  await open({ query: 'autoplay=0', hash: '' });
  const address = () => page.evaluate(() => [location.href, history.length]);
  const before = await address();
  await dropPicture(page, '#/g/ping-first');
  await showsPing(page);
  assert.deepEqual(await address(), before);
});

test('Back returns from the laboratory to the home page', async ({ open, page }) => {
  await open({ query: 'autoplay=0', hash: '' });
  await page.evaluate(() => { location.hash = '#/g/ping-first'; });
  await page.locator('html[data-place=lab][data-boot=ready]').waitFor();
  await page.evaluate(() => history.back());
  await page.locator('.hero-text').waitFor();
  assert.equal(new URL(page.url()).hash, '');
});

test('the run stays in the address after a jump to an element', async ({ open, page }) => {
  await open({ hash: RAFT });
  await page.evaluate(() => { location.hash = '#root'; });
  await eventually(async () => assert.match(await page.evaluate(() => location.hash), /raft-first-election/));
});
