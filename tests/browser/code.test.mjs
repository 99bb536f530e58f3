// The editor of the user's code in the laboratory.

import { waitForAddress } from './clock.mjs';
import { button, chooseVersion, codeOf, editor, example, holds, linkTo, run, sees, shareFailure, verdict, write } from './code.mjs';
import { assert, journey, test } from './support.mjs';

const [ECHO, BROADCAST] = ['echo', 'broadcast'].map(example);
const tab = (app, name) => app().getByRole('tab', { name });

test('a failure is found in a worker, shared, and replayed with better code', async ({ open, app, page, fresh, axe }) => {
  await open({ hash: linkTo(BROADCAST.replace('nodes=3', 'nodes=4')) });
  await Promise.all([page.waitForEvent('worker'), button(app, 'Try to break it').click()]);
  await verdict(app, /Shrunk from 4 nodes.* to [23] nodes.* It is on the stage/);
  await sees(app, '#code-status', 'line 8 sent the message named above');
  const stages = await app().locator('.code-stages').innerText();
  assert.match(stages, /^No faults: 50 runs\nLate and repeated messages: 50 runs\nPartitions: run \d+ fails\nCrashes/);
  await sees(app, '.code-cost', /messages/);
  assert.deepEqual(await axe(), []);

  const sentence = await app().locator('#code-verdict strong').innerText();
  const friend = await fresh();
  await friend.page.goto(await shareFailure(app));
  await holds(friend.app, codeOf(BROADCAST));
  await sees(friend.app, '.code-mishap', /“gossip \d+” to n\d is lost/);
  await sees(friend.app, '.cm-sender', 'node.send(peer');
  assert.ok(!(await friend.app().locator('#narration').innerText()).includes(sentence));
  await button(friend.app, 'Go to the failure').click();
  await sees(friend.app, '#narration', sentence);
  await friend.app().locator('.code-mishap', { hasText: 'is lost' }).getByRole('button').click();
  await sees(friend.app, '#code-status', 'line 8 sent this message');

  await run(app, `${codeOf(BROADCAST)}
setInterval(() => node.peers().forEach((peer) => node.send(peer, { type: 'all', all: [...seen] })), 900);
node.on('all', (req) => req.body.all.forEach(learn));`);
  await verdict(app, 'violates no property');
  assert.match(await page.evaluate(() => interleave.text()), /^(at|from) .* (partition|drop)/m);

  // Even after a reload, the next trial has the first cluster.
  await waitForAddress(page);
  await page.reload();
  await write(app, codeOf(BROADCAST).replace('[...seen]', '[]'));
  await button(app, 'Try to break it').click();
  await verdict(app, 'Shrunk from 4 nodes');
  await button(app, 'Back to the first scenario').click();
  await sees(app, '#stage', 'n4');
});

test('an undecided run or test does not look like a pass', async ({ open, app }) => {
  await open({ hash: linkTo(ECHO) });
  await run(app, `${codeOf(ECHO)}
node.show({ role: 'leader' });
node.invariant('no leader', (nodes) => nodes.every((it) => it.rol !== 'leader'));`);
  await verdict(app, /stage is undecided, because an invariant reads rol/);
  await tab(app, 'Properties').click();
  assert.doesNotMatch(await app().locator('[data-property=invariants]').textContent(), /`/);
  await tab(app, 'Code').click();
  await button(app, 'Try to break it').click();
  // All 300 runs come first.
  await app().locator('#code-verdict', { hasText: 'The test is undecided' }).waitFor({ timeout: 240_000 });
  assert.equal(await app().locator('.code-stages .survived').count(), 0);
});

journey('errors stand at their lines, and the console leads to its events', async ({ open, app }) => {
  await open({ hash: linkTo(ECHO) });
  await write(app, 'let a;\nlet b = = 1;\nlet c;');
  await sees(app, '.cm-wrong', 'let b');
  await sees(app, '.cm-error', 'SyntaxError');

  await write(app, "node.on('echo', (req) => {\n  console.log('got', req.body.echo);\n  answer(req);\n});");
  await editor(app).press('Control+Enter');
  await sees(app, '.cm-wrong', 'answer(req)');
  await sees(app, '.cm-error', 'answer is not defined');
  await verdict(app, 'n1 stopped at line 3');
  await app().locator('.code-console li', { hasText: 'got hello' }).getByRole('button').click();
  await sees(app, '#narration', 'n1 stopped at line 3');
});

test('the editor completes the interface, keeps its keys, and lets the focus leave', async ({ open, app, page }) => {
  await open({ hash: linkTo(ECHO) });
  for (const [typed, offered] of [
    ['node.re', /reply\(req, body\)Answers a request/],
    ['node.disk.', /set\(key, value\)Stores/],
    ["node.on('e", /Answer echo \{ echo \} with echo_ok/],
    ['req.body.', /A field of echo/],
  ]) {
    await editor(app).press('ControlOrMeta+a');
    await page.keyboard.type(` ${typed}`);
    await sees(app, '.cm-tooltip [role=option]', offered);
  }
  assert.equal(await app().locator('#app').getAttribute('data-step'), '0');
  for (const key of ['Escape', 'Escape', 'Tab']) await page.keyboard.press(key);
  await sees(app, 'button:focus', 'Run');

  await write(app, 'x'.repeat(70_000));
  await sees(app, '.notice', 'This is too long');
  await holds(app, 'req.body.');
});

test('messages and their arrivals lead to the lines that sent them', async ({ open, app, page }) => {
  await open({ hash: `${linkTo(BROADCAST)}&t=0.25s` });
  assert.equal(await tab(app, 'Rules').count(), 0);
  await tab(app, 'Events').click();
  await app().getByRole('button', { name: /Alice receives Reply/ }).click();
  await button(app, 'line 12').click();
  await sees(app, '.cm-sender', 'broadcast_ok');

  await tab(app, 'Events').click();
  await app().getByRole('button', { name: /n1 receives Request/ }).click();
  await tab(app, 'Code').click();
  await page.keyboard.press('Escape');
  await page.keyboard.press('m');
  await sees(app, '#code-status', 'line 8 sent this message');
  await sees(app, '.cm-sender', 'node.send(peer');
  await tab(app, 'Inspect').click();
  await sees(app, '.inspect h2', 'gossip');

  await tab(app, 'Properties').click();
  await button(app, 'Try to break the code…').click();
  await sees(app, 'button:focus', 'Try to break it');
});

test('a draft survives a reload, another link, and a return to the starting code', async ({ open, app, page }) => {
  await open({ hash: linkTo(ECHO) });
  await write(app, '// never run');
  await page.reload();
  await holds(app, '// never run');
  await sees(app, '.code-note', 'This is your draft');

  const other = `${ECHO}| // of a friend\n`;
  await open({ hash: linkTo(other) });
  await holds(app, codeOf(other));
  await button(app, 'Open it').click();
  await holds(app, '// never run');
  await chooseVersion(app, { label: 'The starting code' });
  await holds(app, codeOf(ECHO));
  await chooseVersion(app, { index: 2 });
  await holds(app, '// never run');
});

test('two versions run side by side, each with its own draft', async ({ open, app }) => {
  await open({ hash: linkTo(ECHO) });
  const wrong = codeOf(ECHO).replace('req.body.echo', "'no'");
  await run(app, wrong);
  await button(app, 'Run beside the old code').click();
  await button(app, 'Try to break it').click();
  await verdict(app, 'It is on the stage');
  await sees(app, '.lane-head', /Version 2\s*1 violated/);

  await app().locator('#lane-first').click();
  await holds(app, codeOf(ECHO));
  await write(app, '// first');
  await app().locator('#lane-second').click();
  await holds(app, wrong);
  await app().locator('#lane-first').click();
  await holds(app, '// first');
});

test('a store is edited beside Raft', async ({ open, app }) => {
  const store = example('kv');
  await open({ hash: linkTo(store.replace('given', 'beside raft\ngiven')) });
  await app().locator('#lane-second').click();
  await run(app, `${codeOf(store)}\nconsole.log('up');`);
  await sees(app, '.code-console', /n3\s*up/);
  await tab(app, 'Rules').click();
  await sees(app, '.rules', /vote/i);

  await tab(app, 'Code').click();
  await button(app, 'Try to break it').click();
  await verdict(app, 'It is on the stage');
  await sees(app, '#lane-second', 'Raft');
});

test('the script stays open when it gets another kind of run', async ({ open, app }) => {
  await open({ hash: linkTo(example('kv')) });
  await tab(app, 'Script').click();
  await app().locator('.script textarea').fill(example('kv').replace('given', 'beside raft\ngiven'));
  await sees(app, '#lane-second', 'Raft');
  assert.equal(await tab(app, 'Script').getAttribute('aria-selected'), 'true');
});

test('other settings and a sweep keep the code and its draft', async ({ open, app }) => {
  await open({ hash: linkTo(ECHO) });
  await write(app, '// draft');
  await tab(app, 'Inspect').click();
  await button(app, 'Change the run…').click();
  const nodes = app().getByRole('dialog').getByRole('textbox', { name: 'nodes' });
  await nodes.fill('2');
  await nodes.press('Enter');
  await sees(app, '#stage', 'n2');
  await button(app, 'Measure the load…').click();
  await app().getByLabel('Values to vary').fill('5');
  await button(app, 'Sweep').click();
  await app().locator('#sweep-table').waitFor();
  await button(app, 'Close').click();
  await tab(app, 'Code').click();
  await holds(app, '// draft');
});

test('the home page and the library lead to the examples, and only those load the editor', async ({ open, app, server }) => {
  await open({ hash: '' });
  await app().getByRole('link', { name: 'Write your own protocol' }).click();
  assert.deepEqual(server.requests.filter((path) => /editor-|split_(code|own)/.test(path)), []);
  await app().getByRole('link', { name: /Your own echo/ }).click();
  await holds(app, codeOf(ECHO));
  await button(app, 'Scenarios').click();
  await app().getByRole('button', { name: /Your own counter/ }).click();
  await holds(app, codeOf(example('counter')));
});
