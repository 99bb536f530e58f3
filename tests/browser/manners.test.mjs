// A lesson leaves its host page alone, works offline, and explains itself to an old browser.

import { readFileSync, rmSync, writeFileSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { hearOut, nextStep } from './beats.mjs';
import { copyOfPage, publish } from './site.mjs';
import { assert, dist, ready, serve, test, waitUntilStored } from './support.mjs';

const LESSON = 'lessons/who-is-in-charge/';

/** Opens an article with a search field at its top and a frame far below. Returns the frame. */
async function openArticle({ page, server }, address, width) {
  const body = `<!doctype html><title>A course</title><link rel="icon" href="data:,"><input autofocus>
    <div style="height:2000px"></div>
    <iframe src="${server.root}${address}" width="${width}" height="480"></iframe><div style="height:2000px"></div>`;
  await page.route('**/article', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${server.root}article`);
  const frame = page.frames().at(-1);
  await frame.locator('#lesson-step').waitFor({ state: 'attached' });
  await frame.locator('html[data-boot=ready]').waitFor({ state: 'attached' });
  return frame;
}

const hostState = (page) => page.evaluate(() => [document.activeElement.tagName, scrollY]);

for (const [query, width] of [['', 1_100], ['?embed=1', 720], ['?embed=1', 390]]) {
  test(`a lesson${query} in a frame of ${width} px neither takes the focus nor scrolls its host`,
    { clock: { frameMs: 0 } }, async (fixture) => {
      const { page } = fixture;
      const frame = await openArticle(fixture, LESSON + query, width);
      assert.deepEqual(await hostState(page), ['INPUT', 0]);

      // The whole frame is in view. The next step and its result scroll only within it.
      await page.evaluate(() => scrollTo(0, 1_900));
      for (let step = 0; step < 3; step += 1) await nextStep(frame);
      await hearOut(frame);
      await frame.locator('.predict .choice').first().waitFor();
      assert.equal(await frame.evaluate(() => document.activeElement.id), 'lesson-step');
      // Playwright would scroll the host to reach these buttons.
      await frame.locator('.predict .choice').first().dispatchEvent('click');
      await frame.getByRole('button', { name: 'Show the result now' }).dispatchEvent('click');
      await frame.waitForFunction(() => {
        const result = document.querySelector('.predict [role=status] strong')?.closest('[role=status]');
        return result && result.getBoundingClientRect().bottom <= innerHeight;
      });
      assert.deepEqual(await hostState(page), ['IFRAME', 1_900]);
    });
}

test('visited lessons work without the host, also after a new build', { serviceWorkers: 'allow' },
  async ({ page, expectProblem }) => {
    expectProblem(/asked another origin|ERR_CONNECTION_REFUSED|Failed to load resource/);
    const directory = copyOfPage();
    rmSync(join(directory, 'lessons'));
    cpSync(join(dist, 'lessons'), join(directory, 'lessons'), { recursive: true });
    const server = await serve({ directory, base: '/a/b/' });
    const lessons = [LESSON, 'lessons/nobody-on-call/'];
    try {
      // The first lesson installs the worker, and the second one passes through it.
      for (const lesson of lessons) {
        await page.goto(`${server.root}${lesson}?theme=dark`);
        await waitUntilStored(page, { url: server.root + lesson });
      }
      const program = publish(directory);
      for (const file of lessons.map((lesson) => join(directory, lesson, 'index.html'))) {
        writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/interleave-[0-9a-f]{8,}/g, program));
      }
      await page.goto(`${server.root}?autoplay=0#/`);
      for (const lesson of lessons) await waitUntilStored(page, { url: server.root + lesson, program });
    } finally {
      await server.close();
    }

    for (const [lesson, protocol] of [[`${lessons[0]}index.html`, 'raft'], [lessons[1], 'mvcc']]) {
      await page.goto(server.root + lesson);
      await ready(page);
      await page.waitForFunction((id) => interleave.text().includes(`\n${id} `), protocol);
    }
  });

test('a browser without light-dark() names the versions that work, and keeps the text of a lesson',
  async ({ page, server }) => {
    // To an old browser, the function is as unknown as one with any other name.
    await page.route(`**/${LESSON}`, async (route) => {
      const body = (await (await route.fetch()).text()).replaceAll('light-dark(', 'unknown(');
      await route.fulfill({ contentType: 'text/html', body });
    });
    await page.goto(server.root + LESSON);
    assert.match(await page.getByRole('alert').innerText(), /too old.*Chrome or Edge 123, Firefox 121, Safari 17\.5/s);
    assert.ok(await page.locator('.lesson-text').isVisible());
    const colours = await page.locator('#boot-old').evaluate((card) => {
      const { color, backgroundColor } = getComputedStyle(card);
      return [color, backgroundColor];
    });
    assert.deepEqual(colours, ['rgb(26, 28, 31)', 'rgb(255, 255, 255)'], 'dark text on white');
    assert.equal(await page.evaluate(() => typeof globalThis.interleave), 'undefined', 'the program has not started');
  });

test('a picture of a Chinese scenario has its title as its name, and the whole caption', async ({ open, page }) => {
  const caption = '领导者把日志复制到多数节点之后才提交写入。'.repeat(5);
  await open({ hash: `#/text/${encodeURIComponent(`interleave 1\ntitle "写入 成功"\nraft\nsay 0s "${caption}"\n`)}` });
  await page.evaluate(() => {
    globalThis.painted = [];
    const { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function record(text, x, ...rest) {
      if (this.canvas.width === 1_920) globalThis.painted.push({ text, right: x + this.measureText(text).width });
      fillText.call(this, text, x, ...rest);
    };
  });
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save as PNG' }).click()]);
  assert.equal(download.suggestedFilename(), '写入-成功.png');
  const lines = (await page.evaluate(() => globalThis.painted)).filter(({ text }) => text && caption.includes(text));
  assert.equal(lines.map(({ text }) => text).join(''), caption);
  assert.ok(lines.every(({ right }) => right <= 960), JSON.stringify(lines));
});

test('a link whose # became %23 opens through the page for missing files', { base: '/a/b/' },
  async ({ page, server, expectProblem }) => {
    expectProblem(/404/);
    await page.route(/%23/, (route) => route.fulfill({ status: 404, path: join(dist, '404.html') }));
    await page.goto(`${server.root}%23/g/ping-first&t=1s`, { waitUntil: 'commit' });
    await page.waitForFunction(() => /^ping /m.test(globalThis.interleave?.text() ?? ''));
  });
