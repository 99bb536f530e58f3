// Lessons in which the reader writes code, and their grading.

import { button, chooseVersion, codeOf, editor, example, holds, sees, shareFailure, verdict, write } from './code.mjs';
import { packed } from './hand_ins.mjs';
import { assert, eventually, test } from './support.mjs';

const START = "node.on('echo', () => {});";
const SOLUTION = codeOf(example('echo'));
const LESSON = `---
title: Answer me
question: Who answers?
topic: Handlers
about: rpc
description: Write a handler.
minutes: 3
---

~~~scenario
interleave 1
own_echo nodes=1 clients=1
at 0.1s c1 echo hello
until 2s
~~~

## Echo
The client waits.

~~~js start
${START}
~~~

~~~exercise
goal: Answer each request.
fault kinds: none
runs: 2
hint: Use node.reply.
why: The client has its answer.
~~~

~~~js solution
${SOLUTION}
~~~

## Recap
Nodes answer.
`.replaceAll('~~~', '```');
const linkOf = (lesson) => new URL(packed('#/l/', lesson)).hash;
const LINK = linkOf(LESSON);

const file = (name, text) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

test('a task of the course fails, is shared, and is solved on a phone',
  { viewport: { width: 390, height: 760 }, hasTouch: true }, async ({ open, app, page, url, axe }) => {
    await open({ path: 'lessons/build-a-server/', query: 'step=2', hash: '' });
    await Promise.all([page.waitForEvent('worker'), button(app, 'Try to break it').tap()]);
    await verdict(app, 'It is on the stage');
    assert.ok((await shareFailure(app)).startsWith(url({ hash: '#/s/' })));
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
    assert.deepEqual(await axe(), []);

    await write(app, SOLUTION);
    await button(app, 'Try to break it').tap();
    await sees(app, '#lesson-result', 'Done.');
    await sees(app, '#stage', /echo hello: hello/);
    await page.reload();
    await sees(app, '#lesson-result', 'Done.');
    await holds(app, SOLUTION);
  });

test('the solution of a task does not replace the reader’s draft', async ({ open, app }) => {
  await open({ hash: LINK });
  await holds(app, START);
  await write(app, '// mine');
  await button(app, 'Give me a hint').click();
  await button(app, 'Show me how').click();
  await holds(app, SOLUTION);
  await sees(app, '#lesson-result', 'does not count as solved');
  await button(app, 'Start again').click();
  await holds(app, '// mine');
});

test('a solution goes on into the next task, until there is a draft', async ({ open, app, page }) => {
  const next = '## Again\nOnce more.\n\n```exercise\ngoal: Answer again.\nruns: 1\n```\n\n## Recap';
  const mine = `// mine\n${SOLUTION}`;
  await open({ hash: linkOf(LESSON.replace('## Recap', next)) });
  await write(app, mine);
  await button(app, 'Try to break it').click();
  await sees(app, '#lesson-result', 'Done.');
  await button(app, 'Next').click();
  await sees(app, '.code-note', 'your solution of the previous task');
  await holds(app, mine);

  await chooseVersion(app, { label: 'The starting code' });
  await page.reload();
  await holds(app, SOLUTION);
  await chooseVersion(app, { label: 'Your solution of the previous task' });
  await holds(app, mine);
});

test('Stop keeps the failure that is being shrunk', { clock: { realSlices: true } }, async ({ open, app }) => {
  // No run on three nodes fails, so the search for one takes long.
  const lesson = LESSON.replace('nodes=1', 'nodes=4').replace('runs: 2', 'runs: 1000');
  await open({ hash: linkOf(lesson) });
  await write(app, `if (node.peers().length > 2) throw new Error('too many');
setInterval(() => { for (let i = 0; i < 2_000; i++); }, 100);\n${SOLUTION}`);
  await button(app, 'Try to break it').click();
  await sees(app, '.code-stages', /Shrinking it… \d+ actions? left after \d+ run/);
  await button(app, 'Stop').click();
  await verdict(app, /too many.*Shrinking was stopped. It is on the stage/);
  await sees(app, '#narration', 'too many');
});

for (const [width, height] of [[1366, 768], [390, 664], [720, 480]]) {
  test(`long code has most of a window of ${width}×${height}, with the goal and the buttons`,
    { viewport: { width, height } }, async ({ open, app }) => {
      await open({ query: 'embed=1', hash: LINK });
      await write(app, '// a line\n'.repeat(200));
      await editor(app).press('x');
      await app().locator('.code-side').evaluate((side) => side.scrollIntoView());
      await eventually(async () => {
        const boxes = ['.code-goal', '.code-editor', '#code-break'].map((it) => app().locator(it).boundingBox());
        const [goal, code, last] = await Promise.all(boxes);
        assert.ok(goal.y >= 0 && last.y + last.height <= height && code.height >= 0.65 * height, `${code.height}`);
      });
    });
}

test('code that was lucky with the task’s seeds fails with those of the grading', async ({ open, app, page }) => {
  await open({ hash: LINK });
  await write(app, `if (Math.random() < 0.2) throw new Error('unlucky');\n${SOLUTION}`);
  await button(app, 'Try to break it').click();
  await verdict(app, 'The code survives 2 runs');
  await button(app, 'Next').click();
  await app().getByText('Your result: 1 of 1').click();
  const link = await app().locator('#hand-in-link').inputValue();

  await open({ hash: '#/grade' });
  await page.setInputFiles('#assignment-files', file('lesson.md', LESSON));
  await sees(app, '#assignment', 'Answer me');
  await page.setInputFiles('#hand-ins-files', file('ann.txt', link));
  await sees(app, '#grading-status', '1.0 of 1');
  await app().getByLabel('First seed').fill('5000');
  await page.keyboard.press('Enter');
  await sees(app, '#grading-status', '0.0 of 1');
  await app().getByRole('button', { name: /^Replay/ }).click();
  await sees(app, 'dialog', /The code fails: .*unlucky/);
});

test('the editor of lessons reports a solution that fails', async ({ open, app }) => {
  await open({ hash: '#/write' });
  await app().locator('#lesson-markdown').fill(LESSON.replace('req.body.echo', 'misspelt'));
  await sees(app, '.write-problems', 'misspelt is not defined');
  await holds(() => app().frameLocator('#lesson-preview'), START);
});

test('a lesson can be shared while its code is still being tested', { clock: { realSlices: true } }, async ({ open, app }) => {
  const slow = `setInterval(() => { for (let i = 0; i < 2_000; i++); }, 100);\n${SOLUTION}`;
  await open({ hash: '#/write' });
  await app().locator('#lesson-markdown').fill(LESSON.replace('runs: 2', 'runs: 1000').replace(SOLUTION, slow));
  await sees(app, '#lesson-verdict', 'Testing the code of “Echo” (1 of 1)');
  await button(app, 'Share').click();
  await sees(app, '.write-share button:enabled', 'SCORM');
  await sees(app, '#lesson-verdict', 'Testing the code');
});
