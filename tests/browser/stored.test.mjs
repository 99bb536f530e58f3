// What people stored with a release still opens: addresses, pictures, lessons, courses, results,
// designs, code, long texts and drafts. The keys and values in this file and in tests/releases never change.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hearOut } from './beats.mjs';
import { button, chooseVersion, holds, sees } from './code.mjs';
import { assert, dist, eventually, project, ready, test } from './support.mjs';

const read = (path) => readFileSync(join(project, path), 'utf8');
const stored = (name) => read(`tests/releases/${name}`);

/** Returns the ids and links of a file in tests/links. */
const links = (name) => new Map(read(`tests/links/${name}.txt`).trim().split('\n').map((line) => line.split(' ')));

const TEXT = 'interleave 1\ntitle "One write"\nraft nodes=3 clients=1\nat 0.5s c1 put x 1\nuntil 3s\n';

/** The storage of release e288a2b7. */
const STORAGE = {
  'interleave.lesson.who-is-in-charge': '2',
  'interleave.lesson.what-happens-to-my-write': 'done',
  'interleave-kept': '9',
  'interleave-kept-1': `9\n${TEXT}`,
  'interleave-draft': '#/g/raft-first-election\ninterleave 1\nraft\nat 1s crsh n1\n',
};

/** The storage of release 1a277cc6, after a lesson was written and solved. */
const HOMEWORK = JSON.parse(stored('homework/storage.json'));

/** @param {import('playwright-core').BrowserContext} context */
function restoreStorage(context, storage = STORAGE) {
  return context.addInitScript((items) => {
    if (location.protocol === 'about:') return;
    for (const [key, value] of Object.entries(items)) localStorage.setItem(key, value);
  }, storage);
}

for (const [name, mimeType] of [['picture.svg', 'image/svg+xml'], ['picture.png', 'image/png']]) {
  test(`the stored ${name} opens its run at its moment`, async ({ open, app, page }) => {
    await open({ hash: '#/g/ping-first' });
    await app().getByRole('button', { name: 'Share', exact: true }).click();
    const buffer = readFileSync(join(project, 'tests/releases', name));
    await app().locator('#open-file').setInputFiles({ name, mimeType, buffer });
    await page.waitForFunction(() => /One write/.test(document.title));
    await app().locator('#app[data-time="1000000"]').waitFor();
  });
}

test('a lesson continues at the stored step', async ({ context, page, server }) => {
  await restoreStorage(context);
  await page.goto(`${server.root}lessons/who-is-in-charge/`);
  await ready(page);
  const { steps } = JSON.parse(await page.locator('#lesson').textContent());
  await page.locator('#lesson-step').getByRole('heading', { name: steps[2].title, exact: true }).waitFor();
});

test('the old address of the course marks the finished lesson', async ({ context, page, server }) => {
  await restoreStorage(context);
  await page.goto(`${server.root}#course`);
  const marked = page.locator('[data-lesson]', { hasText: '· done' });
  await marked.first().waitFor({ state: 'attached' });
  const ids = await marked.evaluateAll((items) => items.map((item) => item.dataset.lesson));
  assert.deepEqual([...new Set(ids)], ['what-happens-to-my-write']);
});

test('a stored text opens by its number', async ({ context, open, page }) => {
  await restoreStorage(context);
  await open({ hash: '#/kept/9' });
  assert.match(await page.title(), /One write/);
});

test('a stored draft returns to the editor', async ({ context, open, page }) => {
  await restoreStorage(context);
  await open({ hash: '#/g/raft-first-election' });
  await page.getByRole('tab', { name: /^Script/ }).click();
  await page.waitForFunction(() => [...document.querySelectorAll('textarea')].some((area) => area.value.includes('crsh n1')));
});

test('the site has the pages and scripts of the releases', () => {
  const words = stored('words.txt').trim().split('\n').map((line) => line.split(' '));
  // The workloads for the user's code have no pages.
  const systems = words.map(([owner]) => owner).filter((owner) => !/^(all$|page$|own_)/.test(owner));
  const ids = (...files) => files.flatMap((file) => [...links(file).keys()]);
  const paths = [
    ...stored('site.txt').trim().split('\n'),
    ...systems.map((id) => `systems/${id}/index.html`),
    ...ids('e288a2b7', '1a277cc6', 'b95dad8b', '4de98575').map((id) => `scenarios/${id}/index.html`),
    ...ids('lessons/e288a2b7', 'lessons/1a277cc6', 'lessons/b95dad8b', 'lessons/4de98575').map((id) => `lessons/${id}/index.html`),
    ...ids('lessons/b95dad8b', 'lessons/4de98575').map((id) => `lessons/${id}/lesson.md`),
  ];
  assert.deepEqual(paths.filter((path) => !existsSync(join(dist, path))), []);
});

test('the home page has the stored theme, and continues with the last lesson', async ({ context, page, server }) => {
  await restoreStorage(context, { ...HOMEWORK, 'interleave.lesson.which-edit-came-first': '1' });
  await page.goto(server.root);
  await page.getByRole('link', { name: 'Continue the course' }).click();
  await page.locator('html[data-theme=dark] #continue[href="../lessons/who-is-in-charge/"]').waitFor({ state: 'attached' });
});

test('a lesson link finds the stored results, and a result link shows them', async ({ context, open, page }) => {
  await restoreStorage(context, HOMEWORK);
  await open({ hash: stored('homework/lesson.link').trim() });
  await page.locator('#lesson-next').click();
  await page.getByText('Your result: 1 of 2').click();
  assert.equal(await page.getByLabel('Your name').inputValue(), 'Zoë');

  await open({ hash: new URL(stored('homework/hand-ins.txt')).hash });
  const summary = await page.getByRole('dialog', { name: 'Result of a lesson' }).innerText();
  assert.match(summary, /Zoë: 1 of 2[^]*Wrong: They start an election[^]*Solved: Cut off the leader/);
});

test('the editor offers the stored draft of a lesson', async ({ context, open, page }) => {
  await restoreStorage(context, HOMEWORK);
  await open({ hash: '#/write/who-is-in-charge' });
  const text = () => page.locator('#lesson-markdown').inputValue();
  await eventually(async () => assert.match(await text(), /^title: /m));
  await page.getByLabel('Earlier drafts').selectOption({ label: 'Two leaders' });
  await eventually(async () => assert.equal(await text(), stored('homework/lesson.md')));
});

// The solution of its exercise acts before the step begins.
test('a lesson of e288a2b7 opens for a reader, and can be shared again', async ({ open, page }) => {
  const link = links('lessons/e288a2b7').get('the-answer-before-the-question');
  await open({ hash: link });
  await page.locator('#lesson-step').getByRole('heading', { name: 'Three people chat' }).waitFor();

  await open({ hash: '#/write' });
  await page.locator('#lesson-markdown').fill(link);
  await eventually(async () => assert.match(await page.locator('#lesson-markdown').inputValue(), /Three people chat/));
  await page.locator('.write-problems[data-current=true]').waitFor();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.locator('#lesson-link, .write-share > .faults').waitFor();
  assert.deepEqual(await page.locator('.write-share > .faults').allTextContents(), []);
  assert.match(await page.locator('#lesson-link').inputValue(), /#\/l\/1\./);
});

test("a SCORM package with today's program reports the stored answers of its student", async ({ context, page, server }) => {
  await restoreStorage(context, JSON.parse(stored('scorm/storage.json')));
  const laboratory = readFileSync(join(dist, 'interleave.html'), 'utf8');
  const files = {
    'index.html': laboratory.replace('<meta charset="utf-8" />', (charset) => charset + stored('scorm/head.html')),
    'scorm.js': read('crates/lesson/src/export/scorm.js'),
    'runtime.js': read('node_modules/scorm-again/dist/scorm12.js'),
    'platform.html': `<!doctype html><link rel="icon" href="data:,"><script src="runtime.js"></script>
      <script>
        API = new Scorm12API({ logLevel: 4 });
        API.loadFromJSON({ cmi: { core: { student_id: 'alice' } } });
      </script>
      <iframe src="index.html" width="1200" height="680"></iframe>`,
  };
  for (const [name, body] of Object.entries(files)) {
    const contentType = name.endsWith('.js') ? 'text/javascript' : 'text/html';
    await context.route(`**/package/${name}`, (route) => route.fulfill({ body, contentType }));
  }
  await page.goto(`${server.root}package/platform.html`);
  await eventually(async () => assert.equal(await page.evaluate(() => globalThis.API.cmi.core.score.raw), '50'));
});

/** The storage of release b95dad8b, after a course was written and taken. */
const COURSE = JSON.parse(stored('course/storage.json'));
const COURSE_LINK = stored('course/course.link').trim();
const COURSE_RESULT = stored('course/class.csv').match(/#\/result\/\S+/)[0];
const FAILURE = stored('code/failure.link').trim();

const textOnStage = (page) => page.evaluate(() => interleave.text());
const file = (name) => ({ name: name.split('/').at(-1), mimeType: '', buffer: readFileSync(join(project, 'tests/releases', name)) });

test('a course link finds the stored results and name, and a result link shows them', async ({ context, open, page }) => {
  await restoreStorage(context, COURSE);
  await open({ hash: COURSE_LINK });
  for (const state of ['Abgeschlossen 1 von 4 richtig', 'Abgeschlossen 1 von 1 richtig']) await page.getByText(state).waitFor();
  await page.getByText('Ihr Ergebnis: 3 von 6').click();
  assert.equal(await page.getByLabel('Ihr Name').inputValue(), 'Zoë');

  await open({ hash: COURSE_RESULT });
  const summary = await page.getByRole('dialog').innerText();
  assert.match(summary, /Zoë[^]*Zwei Anführer[^]*Too many users[^]*Ticket numbers/);
});

test('a course link opens a lesson by its number, with the stored draft of its task', async ({ context, open, app }) => {
  await restoreStorage(context, COURSE);
  await open({ query: 'lesson=3', hash: COURSE_LINK });
  await holds(app, '// An idea for the task');
});

test('the editor of courses has the stored draft', async ({ context, open, page }) => {
  await restoreStorage(context, COURSE);
  await open({ hash: '#/course' });
  await button(() => page, 'Text').first().click();
  assert.equal(await page.locator('#lesson-markdown').inputValue(), stored('course/course.md'));
});

test('the grading page takes the stored course and its exported page, and writes the released table', async ({ open, app, page }) => {
  const exported = { ...file('course/head.html'), buffer: Buffer.from(`<!doctype html>${stored('course/head.html')}`) };
  for (const assignment of [file('course/course.md'), exported]) {
    await open({ hash: '#/grade' });
    await page.setInputFiles('#assignment-files', assignment);
    await sees(app, '#assignment', 'Verteilte Systeme');
    await page.setInputFiles('#hand-ins-files', file('course/class.csv'));
    await sees(app, '#grading-status', '3.0 of 6');
    const [table] = await Promise.all([page.waitForEvent('download'), button(app, 'Download the CSV').click()]);
    // Engines of the course were corrected since then. That adds remarks, and changes no mark.
    const remark = 'the link is from an older revision of [^:]+: \\d+, graded with \\d+';
    const revised = new RegExp(`; ${remark}|${remark}; `, 'g');
    assert.equal(readFileSync(await table.path(), 'utf8').replace(revised, ''), stored('course/grades.csv').replaceAll('course/', ''));
  }
});

test('an empty design offers the stored one', async ({ context, app, page, server }) => {
  const storage = JSON.parse(stored('design/storage.json'));
  await restoreStorage(context, storage);
  await page.goto(server.root);
  await page.getByRole('link', { name: 'Design your own system' }).click();
  await button(app, 'Go on with your last design').click();
  await eventually(async () => assert.equal(await textOnStage(page), storage['interleave-design']));
});

test('a failure of code finds its stored drafts, and the scenario in which it was found', async ({ context, open, app, page }) => {
  await restoreStorage(context, JSON.parse(stored('code/storage.json')));
  await open({ hash: FAILURE });
  await holds(app, '// A draft beside the failure');
  await chooseVersion(app, { index: 2 });
  await holds(app, '// An earlier draft');

  assert.match(await textOnStage(page), /crash n3/);
  await button(app, 'Back to the first scenario').click();
  await eventually(async () => assert.match(await textOnStage(page), /clients=2[^]*at 0.2s Bob generate/));
});

test('a stored scenario plays with its module', async ({ open, app, page }) => {
  await open({ hash: '#/g/ping-first' });
  await button(app, 'Share').click();
  await page.setInputFiles('#open-file', file('maelstrom/unique-ids.scenario'));
  await sees(app, 'dialog', 'ids-1027d18f.wasm');
  await page.setInputFiles('#open-file', file('maelstrom/ids-1027d18f.wasm'));
  await sees(app, '#stage', 'n0');
  await page.locator('#play').click();
  await sees(app, '#narration', 'n2-1');
});

for (const [panel, hash, selector] of [
  ['design', links('samples').get('design-defaults'), '[aria-label="Add Cache"]'],
  ['code', links('samples').get('code-interface'), '.cm-line'],
]) {
  test(`an embed has an editor with panels=${panel}`, async ({ open, page }) => {
    await open({ query: `embed=1&panels=${panel}`, hash });
    await page.locator(selector).first().waitFor();
    await open({ query: 'embed=1', hash });
    assert.equal(await page.locator(selector).count(), 0);
  });
}

test('the addresses of a step, a chapter and a term lead to them', async ({ page, server }) => {
  await page.goto(`${server.root}lessons/who-is-in-charge/?step=3`);
  await ready(page);
  const { steps } = JSON.parse(await page.locator('#lesson').textContent());
  await page.locator('#lesson-step').getByRole('heading', { name: steps[2].title, exact: true }).waitFor();
  for (const address of ['course/#course-3', 'systems/#systems-time', 'glossary/#write-skew']) {
    await page.goto(server.root + address);
    await page.locator(':target').waitFor();
  }
});

// Release 4de98575. These tests check only what the page shows, so that its storage can change.

const sample = (name) => stored(`4de98575/${name}`);
const link = (name) => sample(`${name}.link`).trim();
const EVERY_KEY = JSON.parse(sample('storage.json'));
const HISTORY = JSON.parse(sample('history.json'));
const LONG_TEXT = HISTORY['long text'].state[0];

/** Defines a test of a user who returns with that release's storage. It is stored once, before the first visit. */
function returning(name, body) {
  test(`4de98575: ${name}`, { simple: true }, async (fixture) => {
    await fixture.page.goto(`${fixture.server.root}glossary/`);
    await fixture.page.evaluate((items) => void Object.assign(localStorage, items), EVERY_KEY);
    await body(fixture);
  });
}

/** Defines a test of a tab that reloads an entry of its history, while the storage is empty. */
function reloading(entry, body) {
  test(`4de98575: a tab restores its ${entry}`, async (fixture) => {
    const { page, server } = fixture;
    const { address, state } = HISTORY[entry];
    await page.goto(`${server.root}glossary/`);
    await page.evaluate(([given, url]) => history.replaceState(given, '', url), [state, server.root + address]);
    await page.reload();
    await body(fixture);
  });
}

const hasValue = (field, expected) => eventually(async () => assert.equal(await field.inputValue(), expected));
const goToStep = (page, number) => page.getByRole('button', { name: new RegExp(`^Step ${number} of`) }).click();

const showsLessonDraft = ({ page }) => hasValue(page.locator('#lesson-markdown'), sample('lesson.md'));

async function showsCourseDraft({ app, page }) {
  await button(app, 'Text').first().click();
  await hasValue(page.locator('#lesson-markdown'), sample('course.md'));
}

async function showsScriptDraft({ page }) {
  await page.getByRole('tab', { name: /^Script/ }).click();
  await hasValue(page.locator('#script-text'), 'interleave 1\npaxos nodes=many\n');
}

const showsLongText = ({ page }) => eventually(async () => assert.equal(await textOnStage(page), LONG_TEXT));

returning('the course shows the progress, and a lesson its step and answer', async ({ app, page, server }) => {
  await page.goto(`${server.root}course/`);
  await sees(app, '[data-lesson=slow-or-crashed]', 'done');
  await sees(app, '[data-lesson=which-keys-have-to-move]', 'step 2 of');
  await page.locator('#continue[href$="lessons/which-keys-have-to-move/"]').click();
  await ready(page);
  const { steps } = JSON.parse(await page.locator('#lesson').textContent());
  await page.locator('#lesson-step').getByRole('heading', { name: steps[1].title, exact: true }).waitFor();
  await hearOut(page);
  await page.getByText('Your first answer counts').waitFor();
});

returning('an own lesson has its marks and the name', async ({ open, page }) => {
  for (const visit of ['first', 'second']) {
    await open({ hash: link('lesson') });
    await goToStep(page, 5);
    await page.getByText('Your result: 3 of 4').click();
    assert.equal(await page.getByLabel('Your name').inputValue(), 'Zoë Müller', `${visit} visit`);
  }
});

returning('a course has its marks, the name and the draft of its code task', async ({ open, app, page }) => {
  await open({ hash: link('course') });
  for (const state of ['Finished 13 of 13 right', /\b1 of 1 right/, '1 of 6 right']) await page.getByText(state).waitFor();
  await page.getByText('Your result: 15 of 20').click();
  await hasValue(page.getByLabel('Your name'), 'Zoë Müller');
  await page.getByRole('button', { name: 'Ticket numbers' }).click();
  await holds(app, '// An idea for the task');
});

returning('the editors have the drafts of the lesson and the course', async (fixture) => {
  await fixture.open({ hash: '#/write' });
  await showsLessonDraft(fixture);
  await fixture.open({ hash: '#/course' });
  await showsCourseDraft(fixture);
});

returning('a failure of code has its draft, and the scenario in which it was found', async ({ open, app, page }) => {
  await open({ hash: link('failure') });
  await holds(app, '// A draft beside the failure');
  await button(app, 'Back to the first scenario').click();
  await eventually(async () => assert.match(await textOnStage(page), /clients=2[^]*at 0.2s Bob generate/));
});

returning('an empty design offers the last one', async ({ app, page, server }) => {
  await page.goto(server.root);
  await page.getByRole('link', { name: 'Design your own system' }).click();
  await button(app, 'Go on with your last design').click();
  await eventually(async () => assert.equal(await textOnStage(page), EVERY_KEY['interleave-design']));
});

returning('the laboratory has the long text, the draft and the settings', async (fixture) => {
  const { open, app, page } = fixture;
  await open({ hash: HISTORY['long text'].address });
  await showsLongText(fixture);

  await open({ hash: HISTORY['script draft'].address });
  await page.locator('html[data-theme=dark] #details[aria-expanded=true]').waitFor();
  await showsScriptDraft(fixture);
  await button(app, 'Share').click();
  await hasValue(page.getByLabel('Public address of the site'), 'https://uni.example/lab/');
});

reloading('lesson editor', showsLessonDraft);
reloading('course editor', showsCourseDraft);
reloading('script draft', showsScriptDraft);
reloading('long text', showsLongText);
reloading('grading', ({ app }) => sees(app, '#assignment', 'Leaders and locks'));

reloading('branches', async ({ page }) => {
  await page.getByRole('tab', { name: /^Branches/ }).click();
  for (const hasText of ['original run', 'n1 crashes']) await page.getByRole('treeitem').filter({ hasText }).first().waitFor();
  await page.getByRole('treeitem', { selected: true }).filter({ hasText: 'n2 crashes' }).waitFor();
});

const offersLastWork = ({ page }) =>
  hasValue(page.getByRole('dialog', { name: 'Open your last work again?' }).getByLabel('Scenario text'), HISTORY.offer.state[0]);

reloading('offer', offersLastWork);

test('4de98575: a tab that stopped unexpectedly offers its last work', async (fixture) => {
  const { page, server } = fixture;
  await page.goto(`${server.root}glossary/`);
  await page.evaluate(([items, url]) => {
    Object.assign(sessionStorage, items);
    history.replaceState(null, '', url);
  }, [JSON.parse(sample('session-storage.json')), server.root + HISTORY.offer.address]);
  await page.reload();
  await offersLastWork(fixture);
});

test('4de98575: result links show their marks', async ({ open, app }) => {
  await open({ hash: link('lesson-result') });
  await sees(app, 'dialog', /Zoë Müller: 3 of 4[^]*They start an election[^]*Crash n1[^]*Bob sells an item/);
  await open({ hash: link('course-result') });
  await sees(app, 'dialog', /Zoë Müller[^]*Every kind of problem[^]*Ticket numbers[^]*Who is in charge/);
});

test('4de98575: the address of a round of practice opens the same problem', async ({ open, app }) => {
  await open({ hash: '#/practice/paxos/17' });
  await sees(app, '.predict .question', /ballot 4\b.*B and C/);
  await open({ hash: '#/practice/hashing-moves/17' });
  await sees(app, '.predict .question', /\bC\b.* 38\b/);
});
