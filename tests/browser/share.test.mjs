// Sharing a run by link, frame and file, and opening runs.

import { buffer as bytes, text as read } from 'node:stream/consumers';
import { FRAME_PATH } from './site.mjs';
import { assert, journey, more, ready, test } from './support.mjs';

const button = (app, name) => app().getByRole('button', { name, exact: true });
const state = (app) => app().locator('#app').evaluate(({ dataset }) => ({ ...dataset }));

/** A paused run with an action of the user. */
async function openWithCrash({ open, app, page }) {
  await open({ hash: '#/g/raft-first-election&t=0.21s' });
  await more(app);
  await button(app, 'Crash the leader').click();
  await app().locator('#app[data-status=paused]').waitFor();
  const { step } = await state(app);
  await page.keyboard.press('.');
  await app().locator(`#app[data-step="${Number(step) + 1}"]`).waitFor();
  return state(app);
}

const shared = (app) => app().locator('#share-link').inputValue();

journey('a copied link shows another user the same moment',
  { permissions: ['clipboard-read', 'clipboard-write'] }, async (fixture) => {
    const { app, page, fresh } = fixture;
    const seen = await openWithCrash(fixture);
    await button(app, 'Share').click();
    assert.match(await app().locator('#share-said').innerText(), /^The link has \d+ characters: it fits/);
    await button(app, 'Copy').click();
    await app().getByText('Copied.').waitFor();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    assert.equal(link, await shared(app));
    const friend = await fresh();
    await friend.page.goto(link);
    await ready(friend.page);
    const there = await state(friend.app);
    assert.deepEqual([there.digest, there.step, there.time], [seen.digest, seen.step, seen.time]);
    assert.equal(there.status, 'paused');
    // From the start, the link leads to the same run, ready to play.
    await app().getByRole('radio', { name: 'from the start' }).check();
    assert.ok(!(await shared(app)).includes('&t='));
    await friend.open({ hash: new URL(await shared(app)).hash });
    assert.equal((await state(friend.app)).step, '0');
    await friend.page.evaluate(() => document.activeElement.blur());
    for (let step = 0; step < Number(seen.step); step += 1) await friend.page.keyboard.press('.');
    await friend.app().locator(`#app[data-step="${seen.step}"]`).waitFor();
    assert.equal((await state(friend.app)).digest, seen.digest);
  });

test('without clipboard access, the text is selected and a hint appears',
  async ({ open, app, page }) => {
    await page.addInitScript(() => {
      navigator.clipboard.writeText = () => Promise.reject(new Error('forbidden'));
    });
    await open({ hash: '#/g/raft-split-vote' });
    await button(app, 'Share').click();
    await button(app, 'Copy').click();
    await app().getByText(/The text is selected: press Ctrl\+C/).waitFor();
    const selected = await app().locator('#share-link').evaluate((area) =>
      area === document.activeElement && area.value.slice(area.selectionStart, area.selectionEnd));
    assert.equal(selected, await shared(app));
    // The scenario is unchanged, so its name is enough.
    assert.match(selected, /#\/g\/raft-split-vote$/);
  });

test('every snippet opens, in the frame that it describes', async (fixture) => {
  const { app, page, fresh, server } = fixture;
  const seen = await openWithCrash(fixture);
  await button(app, 'Share').click();
  const other = await fresh();
  const what = app().getByLabel('Link or embed');
  for (const [kind, tell] of [
    ['Embed in a page or a course (HTML)', /^<iframe src="([^"]+)" title="Electing the first leader \(interactive\)" width="100%" height="480" style="width:100%;height:480px;border:0" loading="lazy"/],
    ['Embed in reveal.js', /^<iframe data-src="([^"]+)" title="/],
    ['Embed in a notebook (HTML)', /^%%html\n<iframe src="([^"]+)" title="/],
    ['Embed in Docusaurus (MDX)', /^<iframe src="([^"]+)" title="[^"]+" width="100%" height="480" style=\{\{width: '100%', height: 480, border: 0\}\}/],
    ['Embed by address, for Notion and others', /^(http.+)$/],
    ['Link in Markdown', /^\[Electing the first leader\]\((.+)\)$/],
    ['Link, for a message', /^(http.+)$/],
  ]) {
    await what.selectOption(kind);
    const framed = !kind.startsWith('Link');
    // By default, frames begin at the start.
    const now = app().getByRole('radio', { name: 'from this moment' });
    if (framed && kind.startsWith('Embed in a page')) {
      assert.equal(await now.isChecked(), false);
      await now.check();
    }
    assert.equal(await app().getByLabel('Theme').count(), framed ? 1 : 0);
    if (framed) {
      await app().getByLabel('Theme').selectOption('dark');
      await app().getByRole('combobox', { name: 'Controls' }).selectOption('none');
    }
    const text = await shared(app);
    const url = text.match(tell)?.[1].replaceAll('&amp;', '&');
    assert.ok(url, text);
    await other.page.goto('about:blank');
    if (kind.startsWith('Embed in a page')) {
      // Pasted into another page, as an author does.
      await other.page.goto(`${server.origin}${FRAME_PATH}?src=about:blank&sandbox=allow-scripts`);
      await other.page.evaluate((html) => { document.body.innerHTML = html; }, text);
      const frame = other.page.frameLocator('iframe');
      await frame.locator(`#app[data-digest="${seen.digest}"]`).waitFor();
      assert.equal(await frame.locator('.transport').count(), 0);
      assert.equal(await frame.locator('html').getAttribute('data-theme'), 'dark');
      continue;
    }
    await other.page.goto(url);
    await other.page.locator(`#app[data-digest="${seen.digest}"]`).waitFor();
    assert.equal(await other.page.locator('.top').count(), framed ? 0 : 1);
  }
  await page.keyboard.press('Escape');
});

journey('a picture is saved, and leads back to its run', async (fixture) => {
  const { app, page, fresh } = fixture;
  const seen = await openWithCrash(fixture);
  await button(app, 'Share').click();
  const friend = await fresh();
  for (const [name, type] of [['Save as SVG', 'image/svg+xml'], ['Save as PNG', 'image/png']]) {
    const [download] = await Promise.all([page.waitForEvent('download'), button(app, name).click()]);
    assert.match(download.suggestedFilename(), /^electing-the-first-leader\.(svg|png)$/);
    const file = await bytes(await download.createReadStream());
    if (type === 'image/png') {
      // 960×600 at twice the size.
      assert.deepEqual([file.readUInt32BE(16), file.readUInt32BE(20)], [1920, 1200]);
    } else {
      assert.match(file.toString(), /Electing the first leader/);
    }
    await friend.open({ hash: '#/g/ping-first' });
    await button(friend.app, 'Share').click();
    const [chooser] = await Promise.all([
      friend.page.waitForEvent('filechooser'),
      button(friend.app, 'Open a file…').click(),
    ]);
    await chooser.setFiles({ name: 'picture', mimeType: type, buffer: file });
    await friend.page.locator(`#app[data-digest="${seen.digest}"]`).waitFor();
    assert.equal((await state(friend.app)).step, seen.step);
  }
});

test('a file holds the run, and is opened by choosing and by dropping it', async (fixture) => {
  const { app, page, fresh } = fixture;
  const seen = await openWithCrash(fixture);
  await button(app, 'Share').click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    app().getByRole('link', { name: 'Download the scenario' }).click(),
  ]);
  assert.equal(download.suggestedFilename(), 'electing-the-first-leader.scenario');
  const text = await read(await download.createReadStream());
  assert.match(text, /^interleave 1\n[\s\S]*crash leader/);

  const friend = await fresh();
  await friend.open({ hash: '#/g/ping-first' });
  const arrive = async () => {
    await friend.page.locator('#app[data-step="0"]').waitFor();
    for (let step = 0; step < Number(seen.step); step += 1) await friend.page.keyboard.press('.');
    assert.equal((await state(friend.app)).digest, seen.digest);
  };
  await button(friend.app, 'Share').click();
  const [chooser] = await Promise.all([
    friend.page.waitForEvent('filechooser'),
    button(friend.app, 'Open a file…').click(),
  ]);
  await chooser.setFiles({ name: 'a.scenario', mimeType: 'text/plain', buffer: Buffer.from(text) });
  await friend.page.waitForFunction(() => /Electing the first leader/.test(document.title));
  await arrive();

  const drop = async (content, name) => {
    const files = await friend.page.evaluateHandle(([text, called]) => {
      const given = new DataTransfer();
      given.items.add(new File([text], called));
      return given;
    }, [content, name]);
    await friend.page.dispatchEvent('#stage', 'dragover', { dataTransfer: files });
    await friend.page.dispatchEvent('#stage', 'drop', { dataTransfer: files });
  };
  await friend.open({ hash: '#/g/ping-first' });
  await drop(text, 'b.scenario');
  await friend.page.waitForFunction(() => /Electing the first leader/.test(document.title));
  await arrive();

  await drop(`interleave 1\n${'#'.repeat(70_000)}`, 'large.scenario');
  await friend.app().locator('.notice', { hasText: 'large.scenario is too large' }).waitFor();
  await drop('interleave 1\nraft nodes=3\nat 1s crsh n1\n', 'wrong.scenario');
  assert.match(await friend.app().getByRole('dialog').innerText(), /line 3.*crash/s);
  await friend.page.keyboard.press('Escape');
  await friend.app().getByRole('dialog').waitFor({ state: 'detached' });
  await drop('\u0000\u0001\ufffd binary', 'picture.png');
  assert.match(await friend.app().getByRole('dialog').innerText(), /line 1/);
});

journey('the library is searched, filtered and walked by keyboard', async ({ open, app, page }) => {
  await open({ query: 'motion=reduce' });
  await button(app, 'Scenarios').click();
  const rows = app().locator('.library button');
  await rows.first().waitFor();
  const all = await rows.count();
  assert.ok(all >= 20);
  assert.match(await app().locator('[data-protocol=raft]').innerText(), /Consensus[\s\S]*Ongaro/);
  await app().getByLabel('Search').fill('figure');
  await app().getByText(/^\d scenarios\.$/).waitFor();
  const found = await rows.evaluateAll((all) => all.map((row) => `${row.dataset.scenario} ${row.innerText}`));
  for (const text of found) assert.match(text, /figure/i);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  assert.equal(await page.evaluate(() => document.activeElement.id), 'library-search');
  await app().getByLabel('Search').fill('no such thing anywhere');
  await app().getByText('No scenario matches.').waitFor();
  await app().getByLabel('Search').fill('');
  await app().getByLabel('Protocol').selectOption('Ping');
  assert.ok((await rows.count()) < all);
  await app().getByLabel('Search').focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('End');
  const last = await rows.last().locator('.title').innerText();
  await page.keyboard.press('Enter');
  await app().getByRole('dialog').waitFor({ state: 'detached' });
  assert.ok(last.startsWith((await page.title()).split(' · ')[0]), last);
});

test('every protocol has an empty scenario with a random seed', async ({ open, app, page }) => {
  await open({ query: 'motion=reduce' });
  const seeds = new Set();
  await button(app, 'Scenarios').click();
  await app().locator('[data-protocol]').first().waitFor();
  const protocols = await app().locator('[data-protocol]').evaluateAll((list) =>
    list.map((section) => section.getAttribute('aria-label')));
  assert.ok(protocols.length >= 2);
  await page.keyboard.press('Escape');
  for (const title of [...protocols, protocols[0]]) {
    await button(app, 'Scenarios').click();
    // A search by role is slow in the whole library.
    const section = () => app().locator(`[data-protocol][aria-label="${title}"]`);
    await button(section, `Empty scenario of ${title}`).click();
    await app().getByRole('dialog').waitFor({ state: 'detached' });
    await app().getByRole('heading', { level: 1, name: title, exact: true }).waitFor();
    const text = await page.evaluate(() => globalThis.interleave.text());
    seeds.add(text.match(/seed (\d+)/)[1]);
    if (title === 'Load balancing') assert.match(text, /^at \S+ load \d+\/s$/m);
    const ran = await page.evaluate((given) => globalThis.interleave.digest(given), text);
    assert.match(ran, /^\d+ \d+ /, title);
  }
  assert.ok(seeds.size > 1, [...seeds].join());
});

test('an author sees the frame before copying it', async (fixture) => {
  const { app, open } = fixture;
  await open({ hash: '#/g/raft-first-election&t=0.5s' });
  await button(app, 'Share').click();
  await app().getByLabel('Link or embed').selectOption('Embed in a page or a course (HTML)');
  await app().getByLabel('Picture before it plays').selectOption('this moment');
  await app().getByLabel('Action button').fill('Crash the leader: crash leader');
  await app().getByLabel('Size').selectOption('phone');
  await button(app, 'Preview').click();
  const element = app().locator('.preview iframe');
  const preview = element.contentFrame();
  await preview.getByRole('button', { name: 'Crash the leader' }).waitFor();
  assert.equal(await preview.locator('#app').getAttribute('data-time'), '500000');
  assert.equal((await element.boundingBox()).width, 360);
  assert.match(await shared(app), /poster=500ms&amp;try=Crash%20the%20leader%3A%20crash%20leader#/);
  await app().getByLabel('Readers').selectOption('only watch');
  await preview.getByRole('button', { name: 'Crash the leader' }).waitFor({ state: 'detached' });
  assert.match(await shared(app), /&amp;edit=0&amp;poster=500ms#/);
  await app().getByLabel('Link or embed').selectOption('Embed as a code block, with embed.js');
  assert.match(await shared(app), /^```interleave\ninterleave 1\n[\s\S]+\n```$/);
});

test('a frame can stay with a version that the host keeps', async ({ app, open }) => {
  await open({ hash: '#/g/raft-first-election' });
  // `cargo xtask release` marks the document like this.
  await app().locator('html').evaluate((root) => { root.dataset.release = 'v/1.2.0/'; });
  await button(app, 'Share').click();
  await app().getByLabel('Link or embed').selectOption('Embed by address, for Notion and others');
  const newest = await shared(app);
  await app().getByLabel('Version').selectOption('this one, which never changes');
  assert.equal(await shared(app), newest.replace('/?', '/v/1.2.0/?'));
  await app().getByLabel('Link or embed').selectOption('Link, for a message');
  assert.ok(!(await shared(app)).includes('/v/'), 'a message leads to the newest version');
});

test('a link to this computer gets a warning, and takes a public address', async ({ open, page, server }) => {
  await open({ hash: '#/g/ping-first' });
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const [field, warning] = [page.getByLabel('Public address of the site'), page.locator('.address [role=status]')];
  await warning.getByText('this computer').waitFor();
  await field.fill('my site');
  await warning.getByText('not used').waitFor();
  await field.fill('uni.example/lab');
  await warning.waitFor({ state: 'hidden' });
  assert.match(await page.locator('#share-link').inputValue(), /^https:\/\/uni.example\/lab\/#\/g\/ping-first/);

  await page.getByLabel('Link or embed').selectOption('Embed in a page or a course (HTML)');
  await page.locator('#preview').click();
  assert.ok((await page.locator('.preview iframe').getAttribute('src')).startsWith(`${server.root}?embed=1#`));

  await open({ hash: '#/write' });
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  assert.match(await page.locator('#lesson-link').inputValue(), /^https:\/\/uni.example\/lab\/#\/l\//);
});

test('the run is saved as an animation, which opens it again', async ({ open, page }) => {
  await open({ hash: `#/text/${encodeURIComponent('interleave 1\ntitle "Moving"\nping nodes=2\nuntil 150ms\n')}` });
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const [file] = await Promise.all([page.waitForEvent('download'), page.locator('#save-gif').click()]);
  const buffer = Buffer.concat(await (await file.createReadStream()).toArray());
  const frames = await page.evaluate(async (bytes) => {
    const decoder = new ImageDecoder({ type: 'image/gif', data: Uint8Array.from(bytes) });
    await decoder.tracks.ready;
    return decoder.tracks.selectedTrack.frameCount;
  }, [...buffer]);
  assert.ok(frames > 10, `${frames} frames`);

  await open({ hash: '#/g/raft-first-election' });
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.setInputFiles('#open-file', { name: file.suggestedFilename(), mimeType: 'image/gif', buffer });
  await page.waitForFunction(() => document.title.startsWith('Moving'));
});
