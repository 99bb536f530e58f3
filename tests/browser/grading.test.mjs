// The page on which a lecturer grades hand-ins.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { classOf, FINGERPRINT, LESSON, packed, resultLink, SOLUTION, submissions } from './hand_ins.mjs';
import { assert, eventually, project, test } from './support.mjs';

const PHONE = { viewport: { width: 390, height: 760 }, hasTouch: true };
const CLASS = submissions([
  ['Ann Alpha', resultLink({ name: 's1234567' })],
  ['Bob Beta', resultLink({ name: '<b>Bob</b>', answer: 1, solution: { actions: ['at 1.3s crash leader'], until: 2_300_000 } })],
  ['Cem Gamma', resultLink()],
  ['Dee Delta', resultLink()],
  ['Eve Epsilon', 'Sorry, next week.'],
]);

const file = (name, text) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
const button = (page, name) => page.getByRole('button', { name, exact: true });
const status = (page, text) => page.locator('#grading-status [role=status]', { hasText: text }).waitFor();
const assigned = (page, title) => page.locator('#assignment [role=status]', { hasText: title }).waitFor();
const texts = async (locator) => (await locator.allInnerTexts()).map((text) => text.replaceAll(/\s+/g, ' ').trim());

/** Drops a text as a file onto an element, or pastes it there. */
function deliver(page, how, text, selector = 'body') {
  return page.locator(selector).evaluate((target, [how, text]) => {
    const data = new DataTransfer();
    if (how === 'drop') data.items.add(new File([text], 'dropped.txt'));
    else data.setData('text/plain', text);
    const options = { bubbles: true, cancelable: true, dataTransfer: data, clipboardData: data };
    target.dispatchEvent(new (how === 'drop' ? DragEvent : ClipboardEvent)(how, options));
  }, [how, text]);
}

async function grade({ open, page }, handIns, lesson = LESSON) {
  await open({ hash: '#/grade' });
  await page.setInputFiles('#assignment-files', file('lesson.md', lesson));
  await assigned(page, /./);
  await page.setInputFiles('#hand-ins-files', handIns);
  await status(page, 'graded');
}

async function download(page, name) {
  const [saved] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await saved.path(), 'utf8');
}

test('a zip file gives the table, the CSV and what the class chose', async (fixture) => {
  const { page, axe } = fixture;
  await grade(fixture, CLASS);
  await status(page, '5 hand-ins: 4 graded, 1 not. The mean score is 1.5 of 2.');
  assert.deepEqual(await texts(page.locator('tbody th > bdi')), ['Ann Alpha_1000', 'Bob Beta_1001', 'Cem Gamma_1002', 'Dee Delta_1003', 'Eve Epsilon_1004']);
  assert.deepEqual(await texts(page.locator('tbody .num')), ['2 of 2', '0 of 2', '2 of 2', '2 of 2', 'not graded']);
  await page.getByText('signed “<b>Bob</b>”').waitFor();
  assert.deepEqual(await texts(page.locator('.shares li')), [
    'A They keep their leader ✓ 3 · 75 %',
    'B They start an election 1 · 25 %',
    'Solved ✓ 3 · 75 %',
    'The moves fail 1 · 25 %',
  ]);

  const rows = (await download(page, 'Download the CSV')).trimEnd().split('\n');
  assert.deepEqual(rows.map((row) => row.replace(/^"[^"]*",/, '')), [
    '"name","One leader (step 1)","A second one (step 2)","score","tasks","remark","identity"',
    '"s1234567",1,1,2,2,"","Ann Alpha_1000"',
    '"\'<b>Bob</b>",0,0,0,2,"in step 1, the link claims the point, but the replay does not confirm it; in step 2, the link claims the point, but the moves do not reach the goal","Bob Beta_1001"',
    '"Cem Gamma_1002",1,1,2,2,"the same link is in 2 rows, also in that of Dee Delta_1003","Cem Gamma_1002"',
    '"Dee Delta_1003",1,1,2,2,"the same link is in 2 rows, also in that of Cem Gamma_1002","Dee Delta_1003"',
    '"Eve Epsilon_1004",,,,2,"there is no result link in this hand-in","Eve Epsilon_1004"',
  ]);
  assert.deepEqual(await axe(), []);

  await page.getByLabel('Only rows with a remark').check();
  await eventually(async () => assert.equal(await page.locator('tbody tr').count(), 4));
});

test('the keyboard replays a student’s moves, and nothing leaves the browser', async (fixture) => {
  const { page, context, axe } = fixture;
  const requests = [];
  context.on('request', (request) => requests.push(request));
  await grade(fixture, CLASS);

  const replay = button(page, 'Replay: Ann Alpha_1000, A second one');
  await replay.press('Enter');
  const dialog = page.getByRole('dialog', { name: 'Ann Alpha_1000: A second one' });
  await dialog.getByText('at 1.2s/1 isolate leader').waitFor();
  await dialog.frameLocator('iframe').getByText('The goal is reached.').first().waitFor();
  assert.deepEqual(await axe({ iframes: false }), []);
  await page.keyboard.press('Escape');
  await dialog.waitFor({ state: 'detached' });
  assert.ok(await replay.evaluate((element) => element === document.activeElement));

  // The fixture fails on a request to another origin. The site's own get only their files' names.
  for (const request of requests) {
    assert.deepEqual([request.method(), request.postData()], ['GET', null]);
    assert.match(new URL(request.url()).search, /^(\?embed=1&autoplay=1&theme=auto)?$/);
  }
  const kept = await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, history.state, document.cookie]));
  assert.doesNotMatch(kept, /Ann|s1234567|#\/result/);
});

test('grading needs no network once the lesson is open', async ({ open, page, context }) => {
  await open({ hash: '#/grade' });
  await deliver(page, 'paste', LESSON);
  await assigned(page, 'Two leaders');
  await context.setOffline(true);
  await page.setInputFiles('#hand-ins-files', CLASS);
  await status(page, '5 hand-ins: 4 graded');
});

test('the lesson comes as a link, from the editor or as its HTML file, and stays over a reload', async ({ open, page }) => {
  await open({ hash: '#/write' });
  await page.locator('#lesson-markdown').fill(LESSON);
  await button(page, 'Share').click();
  const link = await page.locator('#lesson-link').inputValue();
  const html = await download(page, 'One HTML file');
  await button(page, 'Grade hand-ins').click();
  await assigned(page, 'Two leaders');
  await page.reload();
  await assigned(page, 'Two leaders');

  await deliver(page, 'paste', `Dear all,\n${resultLink({ name: 'Ann' })}\n${resultLink({ name: 'Bob' })}`);
  await status(page, '2 hand-ins: 2 graded');
  for (const give of [() => deliver(page, 'paste', link), () => page.setInputFiles('#assignment-files', file('a.html', html))]) {
    await button(page, 'Choose another').click();
    await status(page, 'Now choose the lesson or course.');
    await give();
    await status(page, '2 hand-ins: 2 graded');
  }
  await deliver(page, 'drop', link);
  await status(page, '3 hand-ins: 2 graded, 1 not');
  await page.getByText('this is a link to a scenario or a lesson, and not a result link').waitFor();
  await button(page, 'Remove all').click();
  await page.locator('table').waitFor({ state: 'detached' });
});

test('one of our lessons is chosen from a list, or by its address', async ({ open, page, url }) => {
  await open({ hash: '#/grade' });
  await page.locator('#hand-ins-text').fill(resultLink());
  await page.keyboard.press('Enter');
  await page.getByLabel('One of our lessons').selectOption('who-is-in-charge');
  await button(page, 'Use it').click();
  await status(page, '1 hand-in: 0 graded, 1 not.');
  await page.getByText('the link is from another lesson, “Two leaders”').waitFor();

  const [, title] = /^title: (.*)/m.exec(await (await page.request.get(url({ path: 'lessons/who-is-in-charge/lesson.md', hash: '' }))).text());
  await button(page, 'Choose another').click();
  await deliver(page, 'paste', url({ path: 'lessons/who-is-in-charge/', hash: '' }));
  await assigned(page, title);
});

test('what is no lesson is refused with its reason', async ({ open, page }) => {
  await open({ hash: '#/grade' });
  for (const [text, why] of [
    ['Hello', 'it is no lesson or course'],
    [LESSON.replace('nodes=3', 'nodes=three'), 'line 12'],
    [LESSON.slice(0, LESSON.indexOf('```predict')), 'no prediction and no exercise'],
    [packed('#/l/', LESSON).slice(0, 200), 'cut off'],
  ]) {
    await deliver(page, 'drop', text, '#assignment');
    await page.getByRole('alert').filter({ hasText: why }).waitFor();
  }
});

test('one link is graded for a whole course, and opens as a summary', async (fixture) => {
  const { page, open } = fixture;
  const course = `---\ncourse: Term\n---\n## All\nlesson: who-is-in-charge\n\n\`\`\`\`lesson\n${LESSON}\`\`\`\`\n`;
  const records = [[0, 0, null, true, 1, 0, false], [1, null, [SOLUTION.actions, SOLUTION.until], true, 1, 0, false]];
  const lessons = [['Two leaders', FINGERPRINT, true, records]];
  const link = packed('#/result/', JSON.stringify({ name: 'Ann', course: 'Term', lessons, revisions: [['raft', 0]] }));
  await grade(fixture, file('ann.txt', link), course);
  assert.match(await page.locator('tbody .num').innerText(), /^2 of \d+$/);
  assert.match(await page.locator('.why').innerText(), /from an older revision of Raft: 0.*the link’s course lacks/);
  await page.locator('thead th[colspan="2"]', { hasText: 'Two leaders' }).waitFor();
  assert.deepEqual(await fixture.axe(), []);

  await open({ hash: new URL(link).hash });
  await page.getByText('Ann: 2 right in “Term”').waitFor();
  await page.getByRole('link', { name: 'Grading' }).click();
  await page.getByRole('heading', { name: 'Grade hand-ins' }).waitFor();
});

test('a released result link gets the released table', async (fixture) => {
  const released = (name) => readFileSync(join(project, 'tests/releases/homework', name), 'utf8');
  await grade(fixture, file('hand-ins.txt', released('hand-ins.txt')), released('lesson.link'));
  assert.equal(await download(fixture.page, 'Download the CSV'), released('grades.csv').replace('homework/', ''));
});

test('a dropped folder is read with its subfolders', async ({ open, page, context, t }) => {
  const folder = mkdtempSync(join(tmpdir(), 'interleave-'));
  t.after(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'late'));
  writeFileSync(join(folder, '.DS_Store'), '');
  writeFileSync(join(folder, 'a.txt'), resultLink({ name: 'Ann' }));
  writeFileSync(join(folder, 'late/b.txt'), resultLink({ name: 'Bob' }));
  writeFileSync(join(folder, 'lesson.md'), LESSON);

  await open({ hash: '#/grade' });
  const cdp = await context.newCDPSession(page);
  const data = { items: [], files: [folder], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop']) await cdp.send('Input.dispatchDragEvent', { type, x: 20, y: 400, data });
  await status(page, '2 hand-ins: 2 graded');
  assert.deepEqual(await texts(page.locator('tbody th > bdi')), ['Ann', 'Bob']);
});

test('500 hand-ins are graded in slices, with progress', { clock: { realSlices: true } }, async ({ open, page }) => {
  await open({ hash: '#/grade' });
  await deliver(page, 'paste', LESSON);
  await assigned(page, 'Two leaders');
  await page.evaluate(() => {
    globalThis.seen = new Set();
    const look = () => globalThis.seen.add(document.querySelector('progress[aria-label=Grading]')?.value);
    setInterval(look);
  });
  await page.setInputFiles('#hand-ins-files', classOf(500));
  await status(page, '500 hand-ins: 500 graded. The mean score is 1.5 of 2.');
  const seen = await page.evaluate(() => [...globalThis.seen]);
  assert.ok(seen.some((done) => done > 0 && done < 500), `timers ran at ${seen}`);

  await button(page, 'Previous').click();
  await page.getByText('Rows 451 to 500 of 500').waitFor();
  assert.equal((await download(page, 'Download the CSV')).trimEnd().split('\n').length, 501);
});

for (const [name, options] of [['a phone', PHONE], ['dark colours', { colorScheme: 'dark' }]]) {
  test(`the page suits ${name}`, options, async (fixture) => {
    await grade(fixture, CLASS);
    assert.deepEqual(await fixture.axe(), []);
    assert.ok(await fixture.page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  });
}
