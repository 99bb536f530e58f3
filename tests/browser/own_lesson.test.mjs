// A lecturer's own lesson: written in the page, shared, and opened by a student.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { hearOut } from './beats.mjs';
import { assert, eventually, project, test } from './support.mjs';

const read = (path) => readFileSync(join(project, path), 'utf8');
const TEMPLATE = read('crates/lesson/src/template.md');
const MINE = read('tests/data/lessons/without-beats.md').replace('title: Two leaders', 'title: Zwei Anführer');
const PHONE = { viewport: { width: 390, height: 760 }, hasTouch: true };

const button = (page, name) => page.getByRole('button', { name, exact: true });
const field = (page) => page.locator('#lesson-markdown');
const preview = (page) => page.frameLocator('#lesson-preview');
const reviewed = (page) => page.locator('.write-problems[data-current=true]').waitFor();
const holds = (page, text) => eventually(async () => assert.equal(await field(page).inputValue(), text));

/** Drops a text as a file, or pastes it. */
function deliver(page, how, text) {
  return page.evaluate(([how, text]) => {
    const data = new DataTransfer();
    if (how === 'drop') data.items.add(new File([text], 'lesson.md'));
    else data.setData('text/plain', text);
    const options = { bubbles: true, cancelable: true, dataTransfer: data, clipboardData: data };
    document.body.dispatchEvent(new (how === 'drop' ? DragEvent : ClipboardEvent)(how, options));
  }, [how, text]);
}

/** Writes a lesson in the editor, and opens the ways to share it. */
async function share({ open, page }, text) {
  await open({ hash: '#/write' });
  await field(page).fill(text);
  await button(page, 'Share').click();
  await page.locator('#lesson-link').waitFor();
}

async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await file.path());
}

function temporaryFolder(t) {
  const folder = mkdtempSync(join(tmpdir(), 'interleave-'));
  t.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

async function predict(lesson, choice) {
  await lesson.getByRole('button', { name: choice }).click();
  await lesson.locator('#lesson-next.primary').waitFor();
}

test('a lesson that is too long for a link opens from its file', async ({ open, page }) => {
  const long = MINE + `## Another step\n${'A line of text.\n\n'.repeat(60)}`.repeat(100);
  await open({ hash: '#/g/raft-first-election&t=0s' });
  await deliver(page, 'drop', long);
  await holds(page, long);
  await preview(page).locator('.lesson-steps li').nth(100).waitFor();
  await button(page, 'Share').click();
  await page.getByText('share it as a file').waitFor();
  assert.ok((await download(page, 'One HTML file')).includes('Another step'));
});

for (const [how, place, hash] of [['drop', 'laboratory', '#/g/raft-first-election'], ['paste', 'home page', '']]) {
  test(`a lesson opens in the editor by a ${how} on the ${place}`, async ({ open, page }) => {
    await open({ hash });
    await deliver(page, how, MINE.replaceAll('\n', '\r\n'));
    await holds(page, MINE);
    await preview(page).getByRole('heading', { name: 'Zwei Anführer' }).waitFor();
    await page.goBack();
    await page.locator('#app:not(.guided)').waitFor();
  });
}

test('the editor names the lines of errors, and loses no draft', async ({ open, page, axe }) => {
  await open({ hash: '#/write' });
  await holds(page, TEMPLATE);
  for (const [right, wrong, marked] of [
    ['run to: 1.2s', 'run too: 1.2s', 'run too: 1.2s'],
    ['seed 1', 'sed 1', 'sed 1'],
    ['fact: count leader = 1', 'fact: count leader = 3', 'fact: count leader = 3'],
  ]) {
    const text = MINE.replace(right, wrong);
    await field(page).fill(text);
    await reviewed(page);
    await page.getByRole('button', { name: `line ${text.split('\n').indexOf(marked) + 1}: ` }).click();
    assert.equal(await field(page).evaluate((it) => it.value.slice(it.selectionStart, it.selectionEnd)), marked);
    assert.equal(await page.locator('.write-lines .error').textContent(), marked);
    assert.equal(await page.locator('.write-lines .error').getAttribute('value'), String(text.split('\n').indexOf(marked) + 1));
  }
  assert.deepEqual(await axe({ iframes: false }), []);
  await button(page, 'Share').click();
  assert.ok(await button(page, 'One HTML file').isDisabled());

  const draft = await field(page).inputValue();
  await page.reload();
  await holds(page, draft);
  await deliver(page, 'drop', TEMPLATE);
  await holds(page, TEMPLATE);
  const drafts = page.getByLabel('Earlier drafts');
  await eventually(async () => assert.equal(await drafts.locator('option', { hasText: 'Zwei Anführer' }).count(), 3));
  await drafts.selectOption({ index: 1 });
  await holds(page, draft);
});

test('the editor lists the errors of the file and of its runs together', async ({ open, page }) => {
  await open({ hash: '#/write' });
  await holds(page, TEMPLATE);
  const wrong = ['topik: Leader election', 'fact: count leader = 3', '```excercise'];
  await field(page).fill(TEMPLATE.replace('topic:', 'topik:').replace('leader = 1', 'leader = 3').replace('```exercise', wrong[2]));
  await reviewed(page);
  assert.deepEqual(await page.locator('.write-lines .error').allTextContents(), wrong);
  assert.match(await page.locator('#lesson-verdict').textContent(), /^3 errors/);
});

test('a lesson shows a scenario of the library, its first words and a table, and no comment', async ({ open, page }) => {
  const text = read('tests/data/lessons/library-scenario.md').replace('## Watch', 'Due on Friday.\n\n## Watch');
  await open({ hash: '#/write' });
  await holds(page, TEMPLATE);
  await field(page).fill(`${text}\n<!-- for the exam -->\n\n| servers | majority |\n|---|---|\n| 5 | 3 |\n`);
  await reviewed(page);
  assert.match(await page.locator('#lesson-verdict').textContent(), /^No errors:/);
  const body = page.frameLocator('#lesson-preview').locator('.lesson-body');
  await body.getByRole('cell', { name: '3' }).waitFor();
  assert.match(await body.innerText(), /^Due on Friday/);
  assert.doesNotMatch(await body.innerHTML(), /exam/);

  // The page has only the first scenario until it loads the library.
  await field(page).fill(text.replace('raft-first-election', 'ping-first'));
  await reviewed(page);
  assert.match(await page.locator('#lesson-verdict').textContent(), /^No errors:/);
});

test('advice is marked as advice, and does not keep a lesson from being shared', async ({ open, page }) => {
  const text = MINE.replace('```predict', '```explore\ntry: Heal | heal\n```\n```predict').replace(/^why: A follower.*\n/m, '');
  await share({ open, page }, text);
  assert.deepEqual(await page.locator('.write-lines .advice').allTextContents(), ['```predict']);
  assert.equal(await page.locator('.write-problems .error').count(), 0);
  assert.equal(await page.locator('#lesson-verdict').textContent(), 'No errors, but some advice.');
  assert.ok(await button(page, 'SCORM 1.2 package').isEnabled());
});

test('on a phone the preview follows the text and the cursor', PHONE, async ({ open, page }) => {
  await open({ hash: '#/write' });
  await reviewed(page);
  await field(page).press('Control+End');
  await page.keyboard.type('Typed here.');
  await reviewed(page);
  await button(page, 'Preview').tap();
  await preview(page).locator('.beat').getByText('Typed here.').waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport.width);
});

test('a copy of our lesson is ours until it is changed', async ({ open, page }) => {
  await open({ hash: '#/write/who-is-in-charge' });
  await button(page, 'Share').click();
  assert.match(await page.locator('#lesson-link').inputValue(), /#\/lesson\/who-is-in-charge$/);
  await field(page).fill(`${await field(page).inputValue()}\nMine.\n`);
  await eventually(async () => assert.match(await page.locator('#lesson-link').inputValue(), /#\/l\/1\./));
});

test('a link opens the lesson for a student, and a damaged one says why not', async (lecturer) => {
  await share(lecturer, MINE);
  const { hash } = new URL(await lecturer.page.locator('#lesson-link').inputValue());
  assert.ok((await lecturer.page.locator('#lesson-frame').inputValue()).includes(`?embed=1${hash}"`));
  const file = String(await download(lecturer.page, 'Markdown'));
  assert.equal(file.replace(/^id: .*\nshared: .*\n/m, ''), MINE);

  const { open, page, axe } = await lecturer.fresh();
  await open({ hash: `${hash.slice(0, 70)}%20${hash.slice(70)}).` });
  await page.getByText('An independent lesson').waitFor();
  assert.doesNotMatch(await page.locator('body').innerText(), /waits at least|Write a lesson/);
  assert.deepEqual(await axe(), []);
  await predict(page, 'They keep their leader');
  const keys = await page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('interleave.')));
  assert.ok(keys.length > 0 && keys.every((key) => key.includes('.own.')), String(keys));

  await open({ hash: hash.slice(0, -20) });
  await page.getByText('the link is cut off').waitFor();
});

test('hostile text stays text, also in one file from a disk', async (lecturer) => {
  const markup = '</title></script><img src=x onerror=document.title=1><script>document.title=1</script>';
  const text = TEMPLATE.replace('Two leaders', markup)
    .replace('Three servers', `Text ${markup} [a](javascript:document.title=1) ![b](picture.png) Three servers`)
    .replace('They keep', `${markup} They keep`)
    .replace('What do the', `a ${markup} What do the`);
  await share(lecturer, text);
  const file = join(temporaryFolder(lecturer.t), 'lesson.html');
  writeFileSync(file, await download(lecturer.page, 'One HTML file'));

  // The fixture takes a file for another origin.
  const context = await lecturer.context.browser().newContext({ offline: true });
  lecturer.t.after(() => context.close());
  const page = await context.newPage();
  page.setDefaultTimeout(60_000);
  const requests = [];
  page.on('request', (request) => /^(data|blob):/.test(request.url()) || requests.push(request.url()));
  await page.goto(pathToFileURL(file).href);
  await page.getByText('An independent lesson').waitFor();
  assert.equal(await page.locator('.lesson h1').textContent(), markup);
  const links = await page.locator('.lesson-body a').evaluateAll((all) => all.map((a) => [a.text, a.target, a.rel]));
  assert.deepEqual(links, [['b', '_blank', 'noopener noreferrer']]);
  await hearOut(page);
  await predict(page, 'They keep their leader');
  assert.equal(await page.locator('.lesson :is(img, script)').count(), 0);
  assert.equal(await page.title(), markup);
  assert.deepEqual(requests, [pathToFileURL(file).href]);
});
