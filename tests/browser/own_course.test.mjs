// A lecturer's own course: put together in the page, shared, taken by students, and printed.

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { submissions } from './hand_ins.mjs';
import { assert, eventually, project, ready, test } from './support.mjs';

const read = (path) => readFileSync(join(project, path), 'utf8');
const GERMAN = read('crates/lesson/src/language/de.txt');
const MINE = read('tests/data/lessons/without-beats.md').replace('title: Two leaders', 'title: Zwei Anführer');
const block = (name, text) => `\`\`\`\`${name}\n${text}\`\`\`\`\n`;
const COURSE = `---\ncourse: Verteilte Systeme\nauthor: Lehrstuhl 4\nlang: de\n---\n\n## Woche 1\n\n`
  + `${block('lesson', MINE)}\nlesson: slow-or-crashed\nlesson: who-is-in-charge\n\n${block('words', GERMAN)}`;

const button = (page, name) => page.getByRole('button', { name, exact: true });
const preview = (page) => page.frameLocator('#lesson-preview');
const titles = (page, expected) =>
  eventually(async () => assert.deepEqual(await page.locator('.contents li strong').allTextContents(), expected));

async function write({ open, page }, text) {
  await open({ hash: '#/course' });
  await button(page, 'Text').click();
  await page.locator('#lesson-markdown').fill(text);
}

async function linkOf(lecturer, text) {
  await write(lecturer, text);
  await button(lecturer.page, 'Share').click();
  return new URL(await lecturer.page.locator('#course-link').inputValue()).hash;
}

async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await file.path());
}

/** Takes the first lesson of the course, with one answer, and returns to the contents. */
async function takeFirstLesson(page, choice) {
  await button(page, 'Beginnen').click();
  await button(page, choice).click();
  await button(page, 'Weiter').click();
  await button(page, 'Cut off the leader').click();
  await button(page, 'Wait a second').click();
  await page.getByText('Geschafft.').waitFor();
  await button(page, 'Inhalt').click();
}

test('a course is put together in the form, and its text follows', async ({ open, page, axe }) => {
  await open({ hash: '#/course' });
  await page.getByLabel('Title', { exact: true }).fill('');
  await page.keyboard.type('Verteilte Systeme');
  await page.getByLabel('Language').fill('de');
  await button(page, 'Remove: What is a distributed system?').click();
  for (const label of ['Slow or crashed?', 'Who is in charge?']) {
    await page.locator('#add-ours').selectOption({ label });
  }
  await page.locator('#add-file').setInputFiles({ name: 'a.md', mimeType: 'text/plain', buffer: Buffer.from(MINE) });
  await button(page, 'Move up: Zwei Anführer').click();
  await page.keyboard.press('Enter');
  await button(page, 'Remove: Slow or crashed?').click();
  await titles(preview(page), ['Zwei Anführer', 'Who is in charge?']);
  await button(page, 'Put it back').click();
  await button(page, 'Translation of the buttons').click();
  await titles(preview(page), ['Zwei Anführer', 'Slow or crashed?', 'Who is in charge?']);
  await button(preview(page), 'Beginnen').waitFor();
  assert.deepEqual(await axe({ iframes: false }), []);

  await page.reload();
  await button(page, 'Text').click();
  const expected = `---\ncourse: Verteilte Systeme\nedition: N\nlang: de\n---\n\n## First chapter\n\n${block('lesson', MINE)}\n`
    + `lesson: slow-or-crashed\nlesson: who-is-in-charge\n\n\`\`\`words\n${GERMAN}\`\`\`\n`;
  assert.equal((await page.locator('#lesson-markdown').inputValue()).replace(/^edition: \d+$/m, 'edition: N'), expected);
});

test('an error of an own lesson stands below it, and the preview follows the cursor', async (lecturer) => {
  const { page } = lecturer;
  await write(lecturer, COURSE.replace('run to:', 'run too:'));
  await button(page, 'Contents').click();
  await page.locator('.item-problems').getByRole('button', { name: 'run too' }).click();
  const field = page.getByLabel('Text of Zwei Anführer');
  assert.equal(await field.evaluate((it) => it.value.slice(it.selectionStart, it.selectionEnd)), 'run too: 1.2s');
  await page.keyboard.type('run to: 1.2s');
  await preview(page).getByRole('heading', { name: 'One leader' }).waitFor();
  await page.keyboard.press('Control+End');
  await preview(page).getByRole('heading', { name: 'A second one' }).waitFor();
});

test('a student goes through a course in its language, and Back leads back', async (lecturer) => {
  const hash = await linkOf(lecturer, COURSE);
  const { open, page, axe } = await lecturer.fresh();
  await open({ hash });
  await page.getByText('Von Lehrstuhl 4').waitFor();
  assert.deepEqual(await axe(), []);
  await takeFirstLesson(page, 'They keep their leader');
  await page.getByText('Abgeschlossen 2 von 2 richtig').waitFor();

  await page.goBack();
  await button(page, 'Nächste Lektion').click();
  await page.getByRole('heading', { name: 'Signs of life' }).waitFor();
  assert.equal(await page.locator('.lesson').getAttribute('lang'), 'en');
  assert.equal(await page.locator('#lesson-play bdi').getAttribute('lang'), 'de');
  await button(page, 'Überspringen').click();
  await page.reload();
  await page.getByRole('heading', { name: 'A crash' }).waitFor();

  await open({ hash: await linkOf(lecturer, COURSE.replace('Three servers', 'Drei Server')) });
  await page.getByText(/^Ihr Ergebnis: 2 von \d+/).click();
  await button(page, 'Meine Ergebnisse löschen').click();
  await button(page.getByRole('dialog'), 'Meine Ergebnisse löschen').click();
  await page.reload();
  await page.getByText(/^Ihr Ergebnis: 0 von/).waitFor();
});

test('three students hand in a course, and their zip file is graded in the page', async (lecturer) => {
  const hash = await linkOf(lecturer, COURSE);
  const handIns = [];
  for (const [name, first, second] of [
    ['Studentin A', 'They keep their leader', 'No server'],
    ['Student B', 'They start an election', 'No server'],
    ['Studentin C', 'They start an election', 'Only n3'],
  ]) {
    const { open, page } = await lecturer.fresh();
    await open({ hash });
    await takeFirstLesson(page, first);
    await button(page, 'Fortsetzen').click();
    await button(page, 'Überspringen').click();
    await button(page, second).click();
    await button(page, 'Inhalt').click();
    await page.getByText(/^Ihr Ergebnis/).click();
    await page.getByLabel('Ihr Name').fill(name);
    handIns.push([name, String(await download(page, 'Herunterladen'))]);
    await page.close();
  }

  const { page } = lecturer;
  await button(page, 'Grade hand-ins').click();
  await page.locator('#assignment [role=status]', { hasText: 'Verteilte Systeme' }).waitFor();
  await page.setInputFiles('#hand-ins-files', submissions(handIns));
  await page.getByText('3 hand-ins: 3 graded').waitFor();
  const rows = String(await download(page, 'Download the CSV')).trimEnd().split('\n').slice(1);
  assert.deepEqual(rows.map((row) => row.split(',').slice(1, 5).join()), [
    '"Studentin A",1,1,1',
    '"Student B",0,1,1',
    '"Studentin C",0,1,0',
  ]);
});

test('a course keeps its results in a frame that may store nothing', async (lecturer) => {
  const hash = await linkOf(lecturer, COURSE);
  const { open, app } = await lecturer.fresh({ sandbox: 'allow-scripts' });
  await open({ query: 'embed=1', hash });
  await takeFirstLesson(app(), 'They start an election');
  await app().getByText('Abgeschlossen 1 von 2 richtig').waitFor();
});

test('a course works as one file without a network', async (lecturer) => {
  await linkOf(lecturer, COURSE);
  const folder = mkdtempSync(join(tmpdir(), 'interleave-'));
  lecturer.t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'course.html'), await download(lecturer.page, 'One HTML file'));

  const { page, expectProblem } = await lecturer.fresh({ offline: true });
  expectProblem(/another origin: file:/);
  await page.goto(pathToFileURL(join(folder, 'course.html')).href);
  await ready(page.mainFrame());
  await page.getByRole('button', { name: 'Slow or crashed?' }).click();
  await button(page, 'Überspringen').click();
  await button(page, 'No server').click();
  await page.getByText('Richtig.').waitFor();
});

test('a handout has pictures, and solutions on request', async (lecturer) => {
  const { page } = lecturer;
  // Only today's lessons have pages on the site.
  const latest = readdirSync(join(project, 'crates/lesson/editions')).length;
  await write(lecturer, COURSE.replace('lang: de', `lang: de\nedition: ${latest}`));
  await button(page, 'Handout').click();
  const handout = page.frameLocator('#handout');
  await handout.getByText('What do the followers do?').waitFor();
  assert.ok((await handout.locator('figure svg').count()) > 10);
  assert.equal(await handout.locator('.solution, .right').count(), 0);

  await page.getByLabel('Public address of the site').fill('uni.example/lab');
  await page.getByLabel('Your page with the link').fill('uni.example/course?id=4');
  await eventually(async () => assert.deepEqual(await handout.locator('.address a').allTextContents(), [
    'https://uni.example/course?id=4',
    'https://uni.example/lab/lessons/slow-or-crashed/',
    'https://uni.example/lab/lessons/who-is-in-charge/',
  ]));

  await page.getByLabel('With solutions').check();
  await handout.getByText('A follower waits at least 150 ms').waitFor();
  await handout.locator('body').evaluate(() => addEventListener('beforeprint', () => (document.title = 'printed')));
  await button(page, 'Print…').click();
  await eventually(async () => assert.equal(await handout.locator('title').first().textContent(), 'printed'));
  assert.ok((await download(page, 'Save as HTML')).includes('Mit Lösungen'));
});

test('text from right to left keeps its ids in reading order', async (lecturer) => {
  const hebrew = MINE.replace('Three servers have', 'השרתים n1, n2 בחרו').replace('They keep their leader', 'רק n1, n2 נשארים');
  const hash = await linkOf(lecturer, `course: קורס\nlang: he\n\n${block('lesson', hebrew)}`);
  const { open, page } = await lecturer.fresh();
  await open({ query: 'lesson=1', hash });
  for (const selector of ['.lesson-body p', '.choice:has-text("רק")']) {
    const [first, second] = await page.locator(selector).first().evaluate((element) => ['n1', 'n2'].map((id) => {
      const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
      while (texts.nextNode() && !texts.currentNode.data.includes(id));
      const range = new Range();
      range.setStart(texts.currentNode, texts.currentNode.data.indexOf(id));
      range.setEnd(texts.currentNode, range.startOffset + 2);
      return range.getBoundingClientRect().left;
    }));
    assert.ok(first > second, `${selector}: n1 at ${first}, n2 at ${second}`);
  }
  const [title, place] = await Promise.all(['h1', 'span'].map((it) => page.locator(`.lesson-head > ${it}`).boundingBox()));
  assert.ok(title.x > place.x);
});

test('a course that is pasted into the laboratory opens in its editor', async ({ open, page }) => {
  await open({ hash: '#/g/raft-first-election&t=0s' });
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    document.body.dispatchEvent(new ClipboardEvent('paste', { bubbles: true, cancelable: true, clipboardData }));
  }, COURSE);
  await titles(preview(page), ['Zwei Anführer', 'Slow or crashed?', 'Who is in charge?']);
});
