// No work is lost: second tabs, reloads, a full storage, corrected lessons and *Delete my results*.

import { readFileSync } from 'node:fs';
import { button, chooseVersion, codeOf, example, holds, linkTo, read, run, sees, write } from './code.mjs';
import { packed, submissions } from './hand_ins.mjs';
import { assert, eventually, journey, ready, test } from './support.mjs';

const LESSON = read('tests/data/homework/two-leaders.md');
const WITH_CODE = read('tests/data/homework/lesson-with-solution.md');
const hashOf = (text, prefix = '#/l/') => new URL(packed(prefix, text)).hash;

const press = (page, name) => button(() => page, name).click();
const field = (page) => page.locator('#lesson-markdown');
const hasText = (page, text) => eventually(async () => assert.equal(await field(page).inputValue(), text));
const moves = (page, expected) => eventually(async () => assert.deepEqual(await page.locator('.moves li').allInnerTexts(), expected));
const stored = (page) => page.evaluate(() => JSON.stringify({ ...localStorage }));
const toStep = (page, number) => page.locator('.lesson-steps button').nth(number - 1).click();

async function secondTab({ context, url }, where) {
  const page = await context.newPage();
  await page.goto(url(where));
  await ready(page);
  return page;
}

async function reload(page) {
  await page.reload();
  await ready(page);
}

async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, name)]);
  return readFileSync(await file.path(), 'utf8');
}

async function solve(page, choice = 'They keep their leader') {
  await press(page, choice);
  await page.locator('#lesson-next.primary').click();
  await press(page, 'Cut off the leader');
  await press(page, 'Wait a second');
  await page.getByText('Done.').waitFor();
}

/** Corrects a word in the editor, as typing does. */
async function correct(page, old, word) {
  await field(page).evaluate((area, found) => {
    area.focus();
    area.setSelectionRange(area.value.indexOf(found), area.value.indexOf(found) + found.length);
  }, old);
  await page.keyboard.insertText(word);
}

function fillStorage(page) {
  return page.evaluate(() => {
    let filler = '';
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.setItem('filler', filler + 'x'.repeat(size));
        filler += 'x'.repeat(size);
      } catch {
        // A smaller piece may fit.
      }
    }
  });
}

journey('two tabs of the editor keep both texts', async (fixture) => {
  const { open, page } = fixture;
  await open({ hash: '#/write' });
  await field(page).fill(LESSON);
  const second = await secondTab(fixture, { hash: '#/write' });
  await hasText(second, LESSON);
  await correct(second, 'Two leaders', 'Newer');
  await second.close();

  await reload(page);
  await hasText(page, LESSON);
  await page.getByLabel('Earlier drafts').selectOption({ label: 'Newer' });
  await hasText(page, LESSON.replace('Two leaders', 'Newer'));
});

test('a text that is removed from a course is among the drafts after a reload', async ({ open, page }) => {
  await open({ hash: '#/write' });
  await field(page).fill('---\ncourse: Term\n---\n\nBring a pencil.\n\nlesson: who-is-in-charge\n');
  await press(page, 'Contents');
  await page.getByRole('button', { name: /^Remove: Text/ }).click();
  await reload(page);
  await page.getByLabel('Earlier drafts').selectOption({ label: 'Term' });
  await eventually(async () => assert.match(await page.evaluate(() => history.state), /Bring a pencil/));
});

test('a second tab that goes to the last step keeps the marks of the first', async (fixture) => {
  const { open, page } = fixture;
  await open({ hash: hashOf(LESSON) });
  const second = await secondTab(fixture, { hash: hashOf(LESSON) });
  await solve(page);
  await toStep(second, 2);
  await second.getByText('Your result: 2 of 2').waitFor();
  await reload(page);
  await page.getByText('Your result: 2 of 2').waitFor();
  await page.getByText('Done.').waitFor();
});

test('a full storage gets a notice with the results as a file, and room saves them', async ({ open, page, axe }) => {
  await open({ hash: '#/write' });
  await field(page).fill(LESSON.replace('Two leaders', 'An old draft') + 'Text.\n'.repeat(500));
  await open({ hash: hashOf(LESSON) });
  await fillStorage(page);
  await press(page, 'They keep their leader');
  await page.getByRole('alert').getByText('has not saved your work').waitFor();
  assert.match(await download(page, 'Save two-leaders.txt'), /#\/result\/1\./);

  await page.locator('#unsaved').getByRole('button', { name: 'Dismiss' }).click();
  await press(page, 'Not saved');

  await press(page, 'Make room');
  await page.getByRole('checkbox', { name: 'An old draft' }).check();
  assert.deepEqual(await axe(), []);
  await press(page, 'Delete the selected');
  await press(page, 'Delete');
  await page.locator('#unsaved').waitFor({ state: 'detached' });
  await open({ query: 'step=2', hash: hashOf(LESSON) });
  await page.getByText('Your result: 1 of 2').waitFor();
});

test('the first work asks for persistent storage, and fast typing stays within Safari’s limit', async ({ context, open, page }) => {
  await context.addInitScript(() => {
    const calls = Object.assign(globalThis, { changes: [], requests: 0 });
    const replace = history.replaceState.bind(history);
    history.replaceState = (...values) => calls.changes.push(Date.now()) && replace(...values);
    navigator.storage.persist = async () => Boolean(++calls.requests);
  });
  await open({ hash: '#/write' });
  assert.equal(await page.evaluate(() => globalThis.requests), 0);
  await field(page).press('Control+End');
  await page.keyboard.type('word '.repeat(40));
  const { changes, requests } = await page.evaluate(() => ({ changes: globalThis.changes, requests: globalThis.requests }));
  assert.ok(changes.every((time, nth) => nth < 100 || time - changes[nth - 100] > 30_000), `${changes.length} changes`);
  assert.equal(requests, 1);

  const text = await field(page).inputValue();
  await reload(page);
  await hasText(page, text);
  assert.equal(await page.getByLabel('Earlier drafts').count(), 0);
});

journey('a reload returns to the answer and the moves, and Start again can be undone', async ({ open, page }) => {
  await open({ hash: hashOf(LESSON) });
  await press(page, 'They start an election');
  await page.getByText('Not quite.').waitFor();
  await reload(page);
  await page.getByText('Not quite.').waitFor();

  await page.locator('#lesson-next').click();
  await press(page, 'Cut off the leader');
  await moves(page, ['Cut off the leader']);
  await reload(page);
  await moves(page, ['Cut off the leader']);
  await press(page, 'Start again');
  await moves(page, []);
  await toStep(page, 1);
  await toStep(page, 2);
  await button(() => page, 'Last attempt').waitFor();
  await press(page, 'Wait a second');
  await moves(page, ['Wait a second']);
  await press(page, 'Start again');
  for (const [label, move] of [['Attempt 1', 'Cut off the leader'], ['Attempt 2', 'Wait a second']]) {
    await page.getByLabel('Earlier attempts').selectOption({ label });
    await moves(page, [move]);
    await press(page, 'Start again');
  }
  await page.getByLabel('Earlier attempts').selectOption({ label: 'Attempt 1' });
  await press(page, 'Wait a second');
  await page.getByText('Done.').waitFor();
  await moves(page, ['Cut off the leader', 'Wait a second']);
});

test('a reload returns to the beat, and a look at the end does not finish a lesson', async ({ open, page }) => {
  const lesson = { path: 'lessons/who-is-in-charge/', hash: '' };
  await open(lesson);
  await page.locator('.lesson-steps button').last().click();
  await toStep(page, 4);
  await page.locator('#lesson-play').click();
  const shown = await page.locator('#lesson-step').innerText();
  await reload(page);
  await eventually(async () => assert.equal(await page.locator('#lesson-step').innerText(), shown));

  await open(lesson);
  await page.locator('.lesson-steps [aria-current][aria-label^="Step 4 "]').waitFor();
  await page.goto(new URL('../../course/', page.url()).href);
  await page.locator('[data-lesson=who-is-in-charge][data-state=started]').first().waitFor({ state: 'attached' });
});

test('code that was pasted over is among the other versions after a reload', async ({ open, app, page }) => {
  const [first, second] = ['A', 'B'].map((name) => `// ${name}\n${codeOf(example('echo'))}`);
  await open({ hash: linkTo(example('echo')) });
  await run(app, first);
  await run(app, second);
  await eventually(async () => assert.match(await page.evaluate(() => interleave.text()), /\/\/ B/));
  await reload(page);
  await holds(app, second);
  await chooseVersion(app, { index: 2 });
  await holds(app, first);
});

test('Delete my results leaves the next person the starting code', async ({ open, app, page }) => {
  await open({ hash: hashOf(WITH_CODE) });
  await write(app, '// a first idea');
  await write(app, `// my solution\n${codeOf(example('echo'))}`);
  await press(page, 'Try to break it');
  await sees(app, '#lesson-result', 'Done.');
  await toStep(page, 2);
  await page.getByText('Your result: 1 of 1').click();
  await press(page, 'Delete my results');
  await page.getByRole('dialog').getByText('code in: “Answer me”').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete my results' }).click();
  await holds(app, "node.on('echo', () => {});");
  assert.doesNotMatch(await stored(page), /my solution|first idea/);
});

test('in a course, Delete my results says that the progress on the site goes too', async ({ open, page }) => {
  await open({ path: 'lessons/slow-or-crashed/', query: 'step=2', hash: '' });
  await open({ hash: hashOf('---\ncourse: Term\nedition: 6\n---\nlesson: slow-or-crashed\nlesson: who-is-in-charge\n', '#/c/') });
  await page.getByText('Your result').click();
  await press(page, 'Delete my results');
  const question = await page.getByRole('dialog').innerText();
  assert.match(question, /The site shares its progress[^]*“Slow or crashed\?”/);
  assert.doesNotMatch(question, /Who is in charge/);
});

test('every removal from a course can be put back', async ({ open, page }) => {
  const text = `---\ncourse: Term\n---\n\nlesson: slow-or-crashed\nlesson: who-is-in-charge\n\n\`\`\`\`lesson\n${LESSON}\`\`\`\`\n`;
  await open({ hash: '#/course' });
  await page.setInputFiles('#open-file', { name: 'term.md', mimeType: 'text/plain', buffer: Buffer.from(text) });
  await button(() => page, 'Remove: Slow or crashed?').dblclick();
  await press(page, 'Remove: Two leaders');
  await page.locator('#add-draft option', { hasText: 'Two leaders' }).waitFor({ state: 'attached' });
  await press(page, 'Text');
  await press(page, 'Contents');
  for (let count = 0; count < 3; count += 1) await press(page, 'Put it back');
  await press(page, 'Text');
  await hasText(page, text);
});

test('the files for students have neither the solution nor the comment', async ({ open, page }) => {
  await open({ hash: '#/write' });
  await field(page).fill(WITH_CODE);
  await press(page, 'Share');
  await page.locator('#lesson-link').waitFor();
  assert.doesNotMatch((await download(page, 'One HTML file')).match(/id="lesson-source".*?<\/script>/)[0], /lecturer|echo_ok/);
  assert.match(await download(page, 'Markdown'), /the lecturer's solution[^]*a private note/);

  await open({ hash: new URL(await page.locator('#lesson-link').inputValue()).hash });
  await press(page, 'Give me a hint');
  await page.getByText('Use node.reply.').waitFor();
  assert.equal(await page.locator('#lesson-solution').count(), 0);
});

journey('a lecturer corrects a lesson between two students, and grades both at once', async (lecturer) => {
  const { page } = lecturer;
  const share = async () => {
    await page.locator('.write-problems[data-current=true]').waitFor();
    const file = await download(page, 'Markdown');
    return { file, hash: new URL(await page.locator('#lesson-link').inputValue()).hash };
  };
  const handIn = async (student) => {
    await toStep(student.page, 2);
    await student.page.getByText('Your result: 2 of 2').waitFor();
    return student.page.locator('#hand-in-link').inputValue();
  };
  await lecturer.open({ hash: '#/write' });
  await field(page).fill(LESSON);
  await press(page, 'Share');
  const [ada, bob] = [await lecturer.fresh(), await lecturer.fresh()];
  await ada.open(await share());
  await solve(ada.page);
  const early = await handIn(ada);

  await correct(page, 'Two leaders', 'Split brain');
  await correct(page, 'followers do', 'others do');
  await correct(page, 'keep their leader', 'keep the leader');
  const corrected = await share();
  assert.equal(await page.locator('.share-warning').count(), 0);
  await ada.open(corrected);
  await handIn(ada);
  await bob.open(corrected);
  await solve(bob.page, 'They keep the leader');
  const late = await handIn(bob);

  await correct(page, 'wait 1s', 'wait 2s');
  await page.locator('.share-warning', { hasText: /changed: “A second one”\./ }).waitFor();

  await lecturer.open({ hash: '#/grade' });
  await page.setInputFiles('#assignment-files', { name: 'lesson.md', mimeType: 'text/plain', buffer: Buffer.from(corrected.file) });
  await page.setInputFiles('#hand-ins-files', submissions([['Ada', early], ['Bob', late]]));
  await eventually(async () => assert.deepEqual(await page.locator('tbody .num').allInnerTexts(), ['2 of 2', '2 of 2']));
  assert.equal(await page.locator('td.why').count(), 0);
});

test('Share compares a lesson with the version that any draft has shared last', async ({ open, page }) => {
  const share = async (text, warnings) => {
    await hasText(page, text);
    await page.locator('.write-problems[data-current=true]').waitFor();
    await page.locator('#lesson-link').waitFor();
    await eventually(async () => assert.equal(await page.locator('.share-warning', { hasText: '“A second one”' }).count(), warnings));
    await download(page, 'Markdown');
  };
  const load = async (text, warnings) => {
    await page.setInputFiles('#open-file', { name: 'lesson.md', mimeType: 'text/plain', buffer: Buffer.from(text) });
    await share(text, warnings);
  };
  await open({ hash: '#/write' });
  await field(page).fill(LESSON);
  await press(page, 'Share');
  await share(LESSON, 0);
  await load(LESSON.replace('wait 1s', 'wait 2s'), 1);
  await load(LESSON.replace('Two leaders', 'Split brain'), 1);
  await load(LESSON, 0);

  // A paste leaves the text among the drafts, even if it changes only a word.
  await correct(page, 'Two leaders', 'Monday');
  await field(page).fill(LESSON);
  await page.getByLabel('Earlier drafts').selectOption({ label: 'Monday' });
  await share(LESSON.replace('Two leaders', 'Monday'), 0);
});

/** Saves the Markdown of a text that Share shows, and returns its id. */
async function sharedId(page, text) {
  await hasText(page, text);
  await page.locator('.write-problems[data-current=true]').waitFor();
  await page.locator('#lesson-link').waitFor();
  return (await download(page, 'Markdown')).match(/^id: .+$/m)[0];
}

test('undoing a paste returns to the lesson and its id', async ({ open, page }) => {
  const other = LESSON.replace('Two leaders', 'Friday').replace('seed 1', 'seed 3');
  await open({ hash: '#/write' });
  await page.setInputFiles('#open-file', { name: 'lesson.md', mimeType: 'text/plain', buffer: Buffer.from(LESSON) });
  await hasText(page, LESSON);
  await press(page, 'Share');
  const id = await sharedId(page, LESSON);
  await field(page).fill(other);
  assert.notEqual(await sharedId(page, other), id);
  await field(page).press('Control+z');
  assert.equal(await sharedId(page, LESSON), id);
});

test('a lesson that is made separate after it was shared leaves the former one among the drafts', async ({ open, page }) => {
  const renamed = LESSON.replace('Two leaders', 'Friday');
  await open({ hash: '#/write' });
  await field(page).fill(LESSON);
  await press(page, 'Share');
  const id = await sharedId(page, LESSON);
  await correct(page, 'Two leaders', 'Friday');
  assert.equal(await sharedId(page, renamed), id);
  await press(page, 'Make it a separate lesson');
  await page.locator('.share-former').waitFor({ state: 'detached' });
  assert.notEqual(await sharedId(page, renamed), id);
  await page.getByLabel('Earlier drafts').getByText('Two leaders').waitFor({ state: 'attached' });
  await field(page).press('Control+z');
  assert.equal(await sharedId(page, LESSON), id);
});
