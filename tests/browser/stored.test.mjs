// What readers stored with release e288a2b7 still opens: pictures, progress in lessons, long texts
// and drafts. The keys and values in this file never change.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, project, ready, test } from './support.mjs';

const TEXT = 'interleave 1\ntitle "One write"\nraft nodes=3 clients=1\nat 0.5s c1 put x 1\nuntil 3s\n';

const STORAGE = {
  'interleave.lesson.who-is-in-charge': '2',
  'interleave.lesson.what-happens-to-my-write': 'done',
  'interleave-kept': '9',
  'interleave-kept-1': `9\n${TEXT}`,
  'interleave-draft': '#/g/raft-first-election\ninterleave 1\nraft\nat 1s crsh n1\n',
};

/** @param {import('playwright-core').BrowserContext} context */
function restoreStorage(context) {
  return context.addInitScript((items) => {
    if (location.protocol === 'about:') return;
    for (const [key, value] of Object.entries(items)) localStorage.setItem(key, value);
  }, STORAGE);
}

for (const [name, mimeType] of [['picture.svg', 'image/svg+xml'], ['picture.png', 'image/png']]) {
  test(`the stored ${name} opens its run at its moment`, async ({ open, app, page }) => {
    await open({ hash: '#/g/ping-first' });
    await app().getByRole('button', { name: 'Share', exact: true }).click();
    const buffer = readFileSync(join(project, 'tests/releases', name));
    await app().locator('#open-file').setInputFiles({ name, mimeType, buffer });
    await page.waitForFunction(() => /One write/.test(document.title));
    await app().locator('#app[data-time="1000000"]').waitFor();
  });
}

test('a lesson continues at the stored step', async ({ context, page, server }) => {
  await restoreStorage(context);
  await page.goto(`${server.root}lessons/who-is-in-charge/`);
  await ready(page);
  await page.locator('#lesson-step').getByRole('heading', { name: 'A vote', exact: true }).waitFor();
});

test('the home page marks the finished lesson', async ({ context, page, server }) => {
  await restoreStorage(context);
  await page.goto(server.root);
  const marked = page.locator('[data-lesson]', { hasText: '· done' });
  await marked.first().waitFor({ state: 'attached' });
  const ids = await marked.evaluateAll((items) => items.map((item) => item.dataset.lesson));
  assert.deepEqual([...new Set(ids)], ['what-happens-to-my-write']);
});

test('a stored text opens by its number', async ({ context, open, page }) => {
  await restoreStorage(context);
  await open({ hash: '#/kept/9' });
  assert.match(await page.title(), /One write/);
});

test('a stored draft returns to the editor', async ({ context, open, page }) => {
  await restoreStorage(context);
  await open({ hash: '#/g/raft-first-election' });
  await page.getByRole('tab', { name: /^Script/ }).click();
  await page.waitForFunction(() => [...document.querySelectorAll('textarea')].some((area) => area.value.includes('crsh n1')));
});
