// Takes the screenshots of the manual from the page in `dist/`. A program, not a test.
//
//   cargo xtask pictures                    builds the page, draws the other pictures, then this
//   node tests/browser/pictures.mjs         docs/pictures/*.png
//   node tests/browser/pictures.mjs grades  only those with `grades` in the name
//
// Each module of the folder `pictures` exports a list of shots: `{ name, viewport, take }`. `take` gets
// `{ page, open, root }`, brings the page into the state to show, and may return the part to show as a locator.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { launch, project, serve } from './site.mjs';

const SCRIPTS = new URL('pictures/', import.meta.url);
const wanted = process.argv.slice(2);

async function shoot(browser, server, { name, viewport = { width: 960, height: 600 }, take }) {
  const context = await browser.newContext({ viewport, deviceScaleFactor: 1.5, reducedMotion: 'reduce' });
  const page = await context.newPage();
  const problems = [];
  page.on('pageerror', (error) => problems.push(String(error)));
  const open = async (address) => {
    await page.goto(server.root + address);
    await page.waitForSelector('html[data-boot=ready]', { state: 'attached' });
  };

  const part = (await take({ page, open, root: server.root })) ?? page;
  await page.evaluate(() => document.fonts.ready);
  await part.screenshot({ path: join(project, 'docs/pictures', name), animations: 'disabled', caret: 'hide' });
  await context.close();
  if (problems.length) throw new Error(`${name}: ${problems.join('\n')}`);
  console.log(`docs/pictures/${name}`);
}

const server = await serve();
const browser = await launch();
try {
  for (const script of readdirSync(SCRIPTS)) {
    const { shots } = await import(new URL(script, SCRIPTS));
    for (const shot of shots) {
      if (wanted.length === 0 || wanted.some((part) => shot.name.includes(part))) await shoot(browser, server, shot);
    }
  }
} finally {
  await browser.close();
  await server.close();
}
