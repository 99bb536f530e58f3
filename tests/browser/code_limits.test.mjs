// The editor with hostile code, and where the page may do little: in a sandbox, on a disk, offline.

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { button, codeOf, editor, example, holds, linkTo, read, run, sees, verdict, write } from './code.mjs';
import { assert, browser, dist, test, waitUntilStored } from './support.mjs';

const ECHO = example('echo');
const WRONG = codeOf(ECHO).replace('req.body.echo', "'no'");

async function breakEcho(app) {
  await write(app, WRONG);
  await button(app, 'Try to break it').click();
  await verdict(app, 'It is on the stage');
}

test('hostile code ends with a message, and its draft is kept', { clock: { realSlices: true } }, async ({ open, app, page }) => {
  await open({ hash: linkTo(ECHO) });
  let code;
  for (const name of ['loop', 'memory-buffers', 'recursion', 'storm-of-messages', 'tamper-node']) {
    code = read(`tests/data/code/hostile/${name}.js`);
    await run(app, code);
    await verdict(app, /^\/\/ stops.*?: (.*)/.exec(code)[1]);
  }
  await page.reload();
  await holds(app, code);
});

test('code that burns its fuel in every event is run in slices', { clock: { realSlices: true } }, async ({ open, app, page }) => {
  await open({ hash: linkTo(ECHO.replace('nodes=1', 'nodes=3')) });
  await write(app, `${codeOf(ECHO)}\nsetInterval(() => { for (let i = 0; i < 200_000; i++); }, 10);`);
  await page.evaluate(() => {
    globalThis.tasks = [];
    const note = (list) => globalThis.tasks.push(...list.getEntries().map(({ duration }) => duration));
    new PerformanceObserver(note).observe({ type: 'longtask' });
  });
  const begin = Date.now();
  await button(app, 'Run').click();
  await sees(app, '#narration', 'more than the fuel of one second');
  // A share of the whole does not depend on the machine's speed.
  const [longest, whole] = [await page.evaluate(() => Math.max(0, ...globalThis.tasks)), Date.now() - begin];
  assert.ok(longest < whole / 8, `${longest} of ${whole} ms`);
});

test('a trial of slow code can be stopped, also without a worker', { clock: { realSlices: true } }, async ({ open, app, page }) => {
  await page.addInitScript(() => delete globalThis.Worker);
  await open({ hash: linkTo(ECHO) });
  await write(app, `${codeOf(ECHO)}\nsetInterval(() => { for (let i = 0; i < 50_000; i++); }, 60);`);
  await button(app, 'Try to break it').click();
  await sees(app, '.code-stages', /No faults: [1-9]\d* of 50 runs/);
  await button(app, 'Stop').click();
  await sees(app, '.code-stages', /stopped after \d+ of 50 runs/);
  await sees(app, '#code-verdict', /has survived \d+ runs?; stopped/);
});

test('the code is edited in a sandboxed frame, and only read in a locked one', { sandbox: 'allow-scripts' }, async ({ open, app }) => {
  await open({ query: 'embed=1&panels=timeline,narration,code', hash: linkTo(ECHO) });
  await breakEcho(app);
  await sees(app, '#unsaved', 'has not saved your work');

  await open({ query: 'embed=1&panels=code&edit=0', hash: linkTo(ECHO) });
  await editor(app).press('x');
  await holds(app, codeOf(ECHO));
  assert.equal(await button(app, 'Run').count(), 0);
});

// Other tests check the hashes of the inline scripts.
const POLICY = /default-src.*\n.*/.exec(read('docs/guides/hosting.md'))[0].replace('\n', '').replace('HASHES', "'unsafe-inline'");

test('the editor works offline, under the documented policy',
  { serviceWorkers: 'allow', headers: { 'content-security-policy': POLICY } }, async ({ open, app, page, context }) => {
    await open({ hash: '#/g/raft-first-election' });
    await waitUntilStored(page);
    await context.setOffline(true);
    await page.evaluate((hash) => location.assign(hash), linkTo(ECHO));
    await breakEcho(app);
  });

test('the editor works in the single file', async (fixture) => {
  const context = await (await browser()).newContext({ offline: true });
  fixture.t.after(() => context.close());
  const page = await context.newPage();
  await page.goto(pathToFileURL(join(dist, 'interleave.html')) + linkTo(ECHO));
  await breakEcho(() => page);
});

test('an editor that did not arrive shows the code, and can be loaded again', async ({ open, app, page, expectProblem }) => {
  expectProblem(/ERR_FAILED/);
  await page.route('**/editor-*.js', (route) => route.abort(), { times: 1 });
  await open({ hash: linkTo(ECHO) });
  await sees(app, '.code-editor pre', 'echo_ok');
  await button(app, 'Try again').click();
  await holds(app, codeOf(ECHO));
});
