// What the tests of the code editor share.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, eventually, project } from './support.mjs';

export const read = (path) => readFileSync(join(project, path), 'utf8');
export const example = (name) => read(`crates/user_code/src/examples/${name}.scenario`);
export const linkTo = (scenario) => `#/text/${encodeURIComponent(scenario)}`;
export const codeOf = (scenario) => scenario.match(/^\|.*/gm).map((line) => line.slice(2)).join('\n');

export const button = (app, name) => app().getByRole('button', { name, exact: true });
export const editor = (app) => app().getByRole('textbox', { name: 'The code of each node' });
export const sees = (app, selector, hasText) => app().locator(selector, { hasText }).first().waitFor();
export const verdict = (app, text) => sees(app, '#code-verdict', text);
export const chooseVersion = (app, option) => app().getByLabel('Other versions of the code').selectOption(option);

/** Waits until the editor has exactly this code. */
export const holds = (app, code) =>
  eventually(async () => assert.equal((await app().locator('.cm-line').allTextContents()).join('\n').trim(), code.trim()));

/** Pastes code over all that the editor has. */
export async function write(app, code) {
  await editor(app).press('ControlOrMeta+a');
  await editor(app).evaluate((target, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    target.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, code);
}

export async function run(app, code) {
  await write(app, code);
  await button(app, 'Run').click();
}

/** Returns the link to the failure on the stage. */
export async function shareFailure(app) {
  await button(app, 'Share this failure').click();
  const link = await app().getByRole('dialog').getByRole('textbox').first().inputValue();
  await button(app, 'Close').click();
  return link;
}
