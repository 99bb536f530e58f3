// Presenting: full screen, large type, and the keys of a clicker.

import { FRAME_PATH } from './site.mjs';
import { assert, eventually, ready, test } from './support.mjs';

const TALK = 'interleave 1\nping nodes=3\nsay 0s "First."\nsay 150ms "Second."\nsay 350ms "Third."\nuntil 350ms\n';
const hash = `#/text/${encodeURIComponent(TALK)}`;
const QUICK = { clock: { frameMs: 100 } };

const button = (app, name) => app().getByRole('button', { name, exact: true });
const shows = (app, caption) => app().locator('#narration p').getByText(caption).waitFor();

test('a clicker goes by caption, in full screen and large type', QUICK, async ({ open, app, page, axe }) => {
  await open({ hash });
  await button(app, 'Present').click();
  await page.waitForFunction(() => document.fullscreenElement);
  assert.equal(await app().locator('.top, .side').count(), 0);
  const size = await app().locator('#narration p').evaluate((p) => parseFloat(getComputedStyle(p).fontSize));
  assert.ok(size >= 22, `${size} px`);
  for (const [key, caption] of [
    ['PageDown', 'Second.'], ['ArrowRight', 'Third.'], ['ArrowLeft', 'Second.'], ['PageUp', 'First.'],
  ]) {
    await page.keyboard.press(key);
    await shows(app, caption);
  }
  assert.deepEqual(await axe(), []);
  await page.evaluate(() => document.exitFullscreen());
  await app().locator('.side').waitFor();
  await app().locator('#present:focus').waitFor();
  await page.keyboard.press('ArrowRight');
  await app().locator('#app[data-step="1"]').waitFor();
});

test('in a lesson the keys go by sentence, and then by step', async ({ open, app, page }) => {
  await open({ path: 'lessons/who-is-in-charge/', hash: '' });
  await button(app, 'Present').click();
  const pages = [
    ['PageDown', '.beat:has-text("no leader yet")'],
    ['ArrowDown', '.beat:has-text("election timeout")'],
    ['PageDown', '.question:has-text("start an election first")'],
    ['PageDown', 'h2:text-is("The first election")'],
    ['PageUp', 'h2:text-is("All servers wait")'],
  ];
  for (const [key, selector] of pages) {
    await page.keyboard.press(key);
    await app().locator(`.lesson ${selector}`).waitFor();
  }
  await button(app, 'Stop presenting').click();
  await app().locator('html:not([data-presenting])').waitFor();
});

/** Shows a snippet as reveal.js does: it loads the frame, announces the slide, and takes requests. */
function showSlide(snippet) {
  globalThis.requests = [];
  addEventListener('message', ({ data }) => typeof data === 'string' && globalThis.requests.push(JSON.parse(data).method));
  document.body.innerHTML = snippet;
  const frame = document.querySelector('iframe');
  frame.onload = () => frame.contentWindow.postMessage('slide:start', '*');
  frame.src = frame.dataset.src;
}

test('the snippet for reveal.js takes the keys, and hands them back at either end', QUICK,
  async ({ open, app, page, server }) => {
    await open({ hash });
    await button(app, 'Share').click();
    await app().getByLabel('Link or embed').selectOption('Embed in reveal.js');
    const snippet = await app().locator('#share-link').inputValue();
    await page.goto(`${server.origin}${FRAME_PATH}?src=about:blank&sandbox=allow-scripts`);
    await page.evaluate(showSlide, snippet);
    const slide = () => page.frameLocator('iframe');
    await ready(await eventually(() => page.frame({ url: /present=1/ }) ?? assert.fail('no frame')));
    const focusIs = (tag) => page.waitForFunction((name) => document.activeElement.tagName === name, tag);
    const asked = (...all) => eventually(async () => assert.deepEqual(await page.evaluate(() => globalThis.requests), all));

    await focusIs('IFRAME');
    await page.keyboard.press('PageUp');
    await asked('prev');
    await focusIs('BODY');

    await page.evaluate(() => frames[0].postMessage('slide:start', '*'));
    await focusIs('IFRAME');
    for (const caption of ['Second.', 'Third.']) {
      await page.keyboard.press('PageDown');
      await shows(slide, caption);
    }
    await asked('prev');
    await page.keyboard.press('PageDown');
    await asked('prev', 'next');
    await focusIs('BODY');
  });
