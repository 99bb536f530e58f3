// Figures in an article on another site: several screens of text with eight runs, made by embed.js.
// The figures show their moment, do not disturb the reader, and follow the theme of the text.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ignoreTimers, LIMITS, waitForFrames } from './clock.mjs';
import { copyOfPage } from './site.mjs';
import { assert, eventually, test } from './support.mjs';

const SCENARIO = `interleave 1
title "Three servers elect a leader"
raft nodes=3
seed 7
until 2s
say 0s "Each server waits for a random time."
say 400ms "One of them leads."
say 1s "It keeps the others quiet."`;
const LINKS = ['raft-first-election', 'raft-split-vote', 'paxos-duel', 'raft-beside-multi-paxos',
  'ping-first', 'raft-flaw-vote-not-persisted'];
const paragraph = '<p>Servers that keep one log have to agree on its order. '.repeat(12);
const block = (text) => `<pre><code class="language-interleave">${text}</code></pre>`;
const ARTICLE = `<!doctype html><html lang="en"><meta charset="utf-8"><title>An article</title>
  <link rel="icon" href="data:,"><meta name="viewport" content="width=device-width">
  <style>body { max-width: 720px; margin: auto } img { width: 100% }</style>
  <h1>Agreement</h1>${paragraph}
  ${block(SCENARIO)}${paragraph}
  ${LINKS.map((id) => block(`#/g/${id}`) + paragraph).join('')}
  <a href="HOST#/g/raft-first-election"><img src="data:," alt="An election"></a>${paragraph}
  <script type="module" src="embed.js"></script>`;

const directory = copyOfPage();
writeFileSync(join(directory, 'article.html'), ARTICLE);

/** Visits the article and waits for its first figure. */
async function read({ page, server }, number = 0) {
  await page.route('**/article.html', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replace('HOST', server.root) });
  });
  await page.goto(`${server.root}article.html`);
  const element = page.locator('iframe').nth(number);
  await element.scrollIntoViewIfNeeded();
  const frame = element.contentFrame();
  await frame.locator('#app[data-status=paused]').waitFor();
  // Its height is final after it has been sent to the article.
  await page.waitForFunction((at) => document.querySelectorAll('iframe')[at].style.height !== '480px', number);
  return { element, frame };
}
const scrolled = (page) => page.evaluate(() => scrollY);
const WIDE = { directory, viewport: { width: 900, height: 700 } };

test('eight figures show their title and poster, and request no frames', WIDE,
  async (fixture) => {
    const { page } = fixture;
    await read(fixture);
    assert.equal(await page.locator('iframe').count(), 8);
    assert.equal(await page.locator('pre:visible, img:visible').count(), 0);
    const frames = [];
    for (const figure of await page.locator('iframe').all()) {
      await figure.scrollIntoViewIfNeeded();
      const app = figure.contentFrame().locator('#app[data-status=paused]');
      await app.waitFor();
      // The poster of a scenario that opens with a question is that question.
      const caption = await figure.contentFrame().locator('#narration').innerText();
      assert.equal(await app.getAttribute('data-time') === '0', caption.includes('?'), caption);
      assert.ok((await figure.contentFrame().getByRole('heading', { level: 1 }).innerText()).length > 3);
      await figure.contentFrame().getByRole('button', { name: 'Play' }).waitFor();
      frames.push(await (await figure.elementHandle()).contentFrame());
    }
    assert.equal(await page.locator('iframe').first().getAttribute('title'),
      'Three servers elect a leader (interactive)');
    const painted = () => Promise.all(frames.map((frame) => frame.evaluate(() => interleave.frames())));
    await eventually(async () => {
      const before = await painted();
      await page.waitForTimeout(1_000);
      assert.deepEqual(await painted(), before);
    });
  });

test('playing begins at the start', { ...WIDE, clock: { holdCaptions: true } }, async (fixture) => {
  const { frame } = await read(fixture);
  const late = Number(await frame.locator('#app').getAttribute('data-time'));
  assert.equal(late, 400_000);
  await frame.getByRole('button', { name: 'Play' }).click();
  await frame.getByText('Each server waits for a random time.').waitFor();
  assert.ok(Number(await frame.locator('#app').getAttribute('data-time')) < late);
  await frame.getByRole('button', { name: 'Next' }).waitFor();
});

test('the wheel scrolls the article, also over a figure that was clicked', WIDE, async (fixture) => {
  const { page } = fixture;
  const { frame } = await read(fixture);
  const node = frame.locator('#focus-n2');
  await node.click();
  const picture = frame.locator('#stage > svg > g');
  const before = await picture.getAttribute('transform');
  const from = await scrolled(page);
  await page.mouse.wheel(0, 200);
  await page.waitForFunction((y) => scrollY > y + 100, from);
  assert.equal(await picture.getAttribute('transform'), before);
});

test('PageDown scrolls the article, and Escape gives the focus back', WIDE, async (fixture) => {
  const { page } = fixture;
  const { frame } = await read(fixture);
  const focused = () => page.evaluate(() => document.activeElement.tagName);
  await page.evaluate(() => {
    globalThis.pressed = [];
    addEventListener('keydown', ({ key }) => pressed.push(key));
  });
  await frame.locator('#focus-n2').click();
  await frame.getByRole('menu').waitFor();
  await page.keyboard.press('Escape');
  await frame.getByRole('menu').waitFor({ state: 'detached' });
  assert.equal(await focused(), 'IFRAME', 'the first one closes the actions');
  await page.keyboard.press('Escape');
  await frame.locator('#focus-n2[aria-pressed=false]').waitFor();
  assert.equal(await focused(), 'IFRAME', 'the second one clears the selection');
  await page.keyboard.press('Escape');
  await page.waitForFunction(() => document.activeElement.tagName === 'BODY');
  await frame.locator('#focus-n2').click();
  const from = await scrolled(page);
  await page.keyboard.press('PageDown');
  await page.waitForFunction((y) => scrollY > y + 100, from);
  // A figure handles the keys that it uses. Other keys reach the article.
  await frame.locator('#focus-n1').focus();
  await page.keyboard.press('.');
  await page.keyboard.press('y');
  await page.waitForFunction(() => pressed.includes('y'));
  assert.deepEqual(await page.evaluate(() => pressed), ['Escape', 'PageDown', 'y']);
});

test('a swipe scrolls the article, and a long press drags a node',
  { directory, viewport: { width: 390, height: 700 }, hasTouch: true }, async (fixture) => {
    const { page, context } = fixture;
    // A ring, because nodes in rows cannot be moved freely.
    const { frame } = await read(fixture, 1 + LINKS.indexOf('ping-first'));
    const node = frame.locator('#focus-n2');
    const client = await context.newCDPSession(page);
    const center = async () => {
      const box = await node.boundingBox();
      return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    };
    const touch = (type, points) => client.send('Input.dispatchTouchEvent', { type, touchPoints: points });
    const [from, swipe] = [await scrolled(page), await center()];
    const move = (part) => touch('touchMove', [{ x: swipe.x, y: swipe.y - 12 * part }]);
    await ignoreTimers(frame, [LIMITS.longPress]);
    await touch('touchStart', [swipe]);
    for (let part = 2; part <= 10; part += 1) await move(part);
    await touch('touchEnd', []);
    await page.waitForFunction((y) => scrollY > y + 60, from);
    // The article continues to scroll for a while.
    await eventually(async () => {
      const position = await scrolled(page);
      await waitForFrames(page, 20);
      assert.equal(await scrolled(page), position);
    });
    // A fast swipe takes the node out of sight.
    await page.evaluate((y) => scrollTo(0, y), from);
    await waitForFrames(page, 20);

    const [start, there] = [await center(), await scrolled(page)];
    await ignoreTimers(frame, []);
    await touch('touchStart', [start]);
    await frame.getByRole('menu').waitFor();
    for (let part = 1; part <= 4; part += 1) {
      await touch('touchMove', [{ x: start.x - 10 * part, y: start.y + 6 * part }]);
    }
    await touch('touchEnd', []);
    await eventually(async () => {
      const end = await center();
      assert.ok(Math.abs(end.x - start.x + 40) < 8 && Math.abs(end.y - start.y - 24) < 8, JSON.stringify({ start, end }));
    });
    assert.equal(await scrolled(page), there);
  });

test('a figure keeps its height while it plays', { ...WIDE, clock: { holdCaptions: true } }, async (fixture) => {
  const { page } = fixture;
  const { element, frame } = await read(fixture);
  const height = () => element.evaluate((figure) => figure.style.height);
  const before = await height();
  await frame.getByRole('button', { name: 'Play' }).click();
  for (let caption = 0; caption < 3; caption += 1) {
    await frame.locator('#next').click();
    await waitForFrames(page, 10);
    assert.equal(await height(), before);
  }
});

test('a script in the article controls a figure', WIDE, async (fixture) => {
  const { page } = fixture;
  const { frame } = await read(fixture);
  await page.evaluate(async () => {
    const { Figure } = await import('./embed.js?manual');
    globalThis.figure = new Figure(document.querySelector('iframe'));
    globalThis.heard = [];
    figure.addEventListener('condition', ({ detail }) => heard.push([detail.condition, detail.holds]));
    await figure.seek({ caption: 2 });
  });
  const call = (body) => page.evaluate(`(async () => { return ${body}; })()`);
  assert.deepEqual(await call("figure.watch('count leader = 1', 'count leader = 0')"), [true, false]);
  const state = await call("figure.get('state')");
  assert.deepEqual([state.simTimeUs, state.caption, state.captions], [400_000, 2, 3]);
  await call("figure.highlight({ what: 'n1', note: 'a server' }, { what: 'n1-n2' })");
  await frame.getByRole('list', { name: 'Notes' }).getByText('a server').waitFor();
  assert.equal(await frame.locator('.marked').count(), 2);
  await call("figure.act('crash leader')");
  await page.waitForFunction(() => heard.length === 2);
  assert.deepEqual(await page.evaluate(() => heard),
    [['count leader = 1', false], ['count leader = 0', true]]);
  await call('figure.seek({ simTime: 1.5 })');
  assert.equal((await call("figure.get('state')")).simTimeUs, 1_500_000);
  for (const [wrong, code] of [
    ["figure.act('crsh n1')", 'bad-action'],
    ["figure.watch('count laeder = 1')", 'bad-value'],
    ['figure.seek({ caption: 9 })', 'bad-value'],
    ['figure.seek({ step: 1, simTime: 1 })', 'bad-value'],
    ["figure.highlight({ what: 'n99' })", 'bad-value'],
  ]) {
    assert.equal(await call(`${wrong}.catch((error) => error.code)`), code, wrong);
  }
});
