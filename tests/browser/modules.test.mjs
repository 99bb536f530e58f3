// WASI modules in the laboratory.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { waitForAddress } from './clock.mjs';
import { button, sees } from './code.mjs';
import { output, program } from './command_line.mjs';
import { build, missing, tested } from './go_nodes.mjs';
import { assert, eventually, test } from './support.mjs';

const options = { skip: missing, timeout: 600_000 };
let found;
const failure = async () => (found ??= tested(await program(), build('go.wasm'), '-w unique-ids --node-count 3 --nemesis crash unique-ids wrong'));
const file = (path) => ({ name: basename(path), mimeType: '', buffer: readFileSync(path) });
const text = (page) => page.evaluate(() => interleave.text());

function drop(page, files) {
  return page.evaluate((all) => {
    const dataTransfer = new DataTransfer();
    for (const [name, bytes] of all) dataTransfer.items.add(new File([Uint8Array.from(atob(bytes), (it) => it.charCodeAt(0))], name));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, files.map(({ name, buffer }) => [name, buffer.toString('base64')]));
}

test('a dropped failure plays, rewinds and branches, with the digests of the command line', options, async ({ open, app, page }) => {
  const { scenario, module, because } = await failure();
  await open({ hash: '#/g/ping-first' });
  await drop(page, [scenario, module].map(file));
  await sees(app, '#stage', 'n0');
  await page.locator('#play').click();
  await sees(app, '#narration', because);
  assert.doesNotMatch(await app().locator('#app').innerText(), /\bn3\b/);

  await page.keyboard.press('Home');
  await app().locator('#stage [data-select="node:c3"]').click();
  await button(app, 'Generate an id').first().click();
  await eventually(async () => assert.equal((await text(page)).match(/generate/g).length, 3));
  await page.evaluate(() => document.querySelector('#app[data-status=paused] #play')?.click());
  await sees(app, '#stage', 'a second time');

  const busy = tested(await program(), module, '-w g-counter --time-limit 3 --settle 1 --rate 20 --nemesis partition,crash,pause g-counter');
  const digest = await page.evaluate((it) => interleave.digest(it), readFileSync(busy.scenario, 'utf8'));
  assert.equal(digest.split(' ')[2], busy.digest);
});

test('a link asks for its module, and takes another build only when told', options, async ({ open, app, page, axe }) => {
  const { scenario, module } = await failure();
  await open({ hash: (await output(await program(), ['link', scenario, '--at', '1s'])).trim() });
  await sees(app, 'dialog', basename(module));
  assert.deepEqual(await axe(), []);
  await drop(page, [{ name: 'a.wasm', buffer: Buffer.from('#!/bin/sh') }]);
  await sees(app, 'dialog', 'it is no WebAssembly');
  await page.setInputFiles('#open-file', module);
  await page.waitForSelector('#app[data-time="1000000"]');
  await sees(app, '#stage', 'n0');

  await waitForAddress(page);
  await page.reload();
  await sees(app, 'dialog', basename(module));
  // An empty custom section changes only the hash.
  const other = { name: 'my node.wasm', buffer: Buffer.concat([readFileSync(module), Buffer.from([0, 1, 0])]) };
  await drop(page, [other]);
  await button(app, 'Give it the same actions').click();
  await eventually(async () => assert.match(await text(page), /^program my-node.wasm \S+ unique-ids wrong$[^]*crash n/m));

  await drop(page, [other]);
  await button(app, 'key-value store').click();
  await eventually(async () => assert.match(await text(page), /^program my-node.wasm[^]*^own_kv[^]* put 0 /m));
});
