// SCORM packages, made in the page and launched by the run-time of scorm-again.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { codeOf, example, holds, write } from './code.mjs';
import { assert, eventually, project, test } from './support.mjs';

const read = (path) => readFileSync(join(project, path), 'utf8');
/** The lesson of the first released package: a prediction and an exercise. */
const LESSON = JSON.parse(read('tests/releases/scorm/head.html').match(/json">(.*?)<\/script>/)[1]).markdown;
const [RIGHT, WRONG] = ['They keep their leader', 'They start an election'];
const FAST = { clock: { frameMs: 100 } };

const button = (frame, name) => frame.getByRole('button', { name, exact: true });

/** Returns the files of a zip file, by its central directory. */
function unzip(zip) {
  const files = {};
  const end = zip.lastIndexOf('PK\x05\x06');
  for (let at = zip.readUInt32LE(end + 16); at < end; ) {
    const [name, extra, comment] = [28, 30, 32].map((offset) => zip.readUInt16LE(at + offset));
    const header = zip.readUInt32LE(at + 42);
    const start = header + 30 + zip.readUInt16LE(header + 26) + zip.readUInt16LE(header + 28);
    const packed = zip.subarray(start, start + zip.readUInt32LE(at + 20));
    files[zip.toString('utf8', at + 46, at + 46 + name)] = inflateRawSync(packed);
    at += 46 + name + extra + comment;
  }
  return files;
}

async function download(page) {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'SCORM 1.2 package').click()]);
  return unzip(readFileSync(await file.path()));
}

/** Writes a lesson or a course in the editor, and returns the files of its package. */
async function packageOf({ open, page }, text, hash = '#/write') {
  await open({ hash });
  if (hash === '#/course') await button(page, 'Text').first().click();
  await page.locator('#lesson-markdown').fill(text);
  await button(page, 'Share').click();
  await page.locator('#lesson-link, #course-link').waitFor();
  return download(page);
}

let made;
/** The package of `LESSON`. The first test that needs it makes it. */
const lessonPackage = (lecturer) => (made ??= packageOf(lecturer, LESSON));

/** Runs in the platform's page. `committed` is what its server would have. */
function startPlatform(cmi, refused) {
  const api = new globalThis.Scorm12API({ logLevel: 5 });
  api.loadFromJSON({ cmi });
  Object.assign(globalThis, { API: {}, runtime: api, refused, errors: [], committed: undefined });
  for (const name of ['LMSInitialize', 'LMSGetValue', 'LMSSetValue', 'LMSCommit', 'LMSFinish']) {
    globalThis.API[name] = (...values) => {
      if (globalThis.refused.includes(name)) return 'false';
      const answer = api[name](...values);
      if (api.LMSGetLastError() !== '0') globalThis.errors.push(`${name}(${values}): ${api.LMSGetLastError()}`);
      if (name === 'LMSCommit' || name === 'LMSFinish') globalThis.committed = api.renderCMIToJSONObject().cmi;
      return answer;
    };
  }
}

/** Launches a package for a new attempt, or for the one that a platform has `kept`. */
async function launch({ page, server }, files, { kept, core, refused = [] } = {}) {
  const entry = kept?.core.exit === 'suspend' ? 'resume' : 'ab-initio';
  const cmi = { ...kept, core: { ...kept?.core, student_id: 'alice', entry, exit: '', ...core } };
  const [, start] = String(files['imsmanifest.xml']).match(/scormtype="sco" href="(.+?)"/);
  const served = {
    ...files,
    'runtime.js': read('node_modules/scorm-again/dist/scorm12.js'),
    'platform.html': `<!doctype html><html lang="en"><title>Platform</title><link rel="icon" href="data:,">
      <script src="runtime.js"></script>
      <script>(${startPlatform})(${JSON.stringify(cmi)}, ${JSON.stringify(refused)})</script>
      <iframe title="Package" src="${start}" width="1200" height="680"></iframe>`,
  };
  for (const [name, body] of Object.entries(served)) {
    server.added.set(`/package/${name}`, { body, type: name.endsWith('.js') ? 'text/javascript' : 'text/html' });
  }
  await page.goto(`${server.root}package/platform.html`);
  const frame = page.frameLocator('iframe');
  await frame.locator('h1').filter({ visible: true }).first().waitFor();

  /** What the platform's server has. No call has failed, and the state is within its limit. */
  const committed = async () => {
    const [found, errors] = await page.evaluate(() => [globalThis.committed, globalThis.errors]);
    assert.deepEqual(errors, []);
    assert.match(found.suspend_data, /^[\w.-]{1,4096}$/);
    return found;
  };
  const reports = (status, score) => eventually(async () => {
    const found = await committed();
    assert.deepEqual([found.core.lesson_status, found.core.score.raw], [status, score]);
    return found;
  });
  const leave = async () => {
    await page.locator('iframe').evaluate((element) => (element.src = 'about:blank'));
    await page.waitForFunction(() => globalThis.runtime.isTerminated());
    return committed();
  };
  return { frame, reports, leave, notice: frame.locator('#platform') };
}

const interactions = (cmi) => Object.values(cmi.interactions).map((it) => {
  const patterns = Object.values(it.correct_responses).map(({ pattern }) => pattern);
  return [it.id, it.type, it.student_response, patterns.join(), it.result];
});

const storedKeys = async ({ context }) =>
  (await context.storageState()).origins.flatMap((origin) => origin.localStorage.map(({ name }) => name));

async function predict(frame, choice) {
  await button(frame, choice).click();
  await frame.locator('.predict.decided').waitFor();
}

async function solve(frame) {
  await button(frame, 'Cut off the leader').click();
  await button(frame, 'Wait a second').click();
  await frame.locator('.lesson.answered').waitFor();
}

test('a second device resumes, and each task is one interaction', FAST, async (lecturer) => {
  const files = await lessonPackage(lecturer);
  const first = await launch(await lecturer.fresh(), files);
  await first.reports('incomplete', '');
  await predict(first.frame, RIGHT);
  await first.frame.locator('#lesson-next').click();
  await button(first.frame, 'Cut off the leader').waitFor();
  // The first device is switched off, so it does not finish its session.
  const kept = await first.reports('incomplete', '50');

  const second = await launch(await lecturer.fresh({ storage: 'blocked' }), files, { kept });
  await second.frame.getByText('Your result: 1 of 2').waitFor();
  await solve(second.frame);
  await second.reports('completed', '100');
  await second.frame.locator('.hand-in summary').click();
  await second.frame.getByLabel('Your name').fill('Alice Müller');
  const link = await second.frame.locator('#hand-in-link').inputValue();
  assert.equal(await second.notice.textContent(), '');
  const end = await second.leave();
  assert.deepEqual(interactions(end), [
    ['L1_S1_One_leader', 'choice', 'a', 'a', 'correct'],
    ['L1_S2_A_second_one', 'performance', 'Cut off the leader, Wait a second', '', 'correct'],
  ]);
  assert.deepEqual(end.core.score, { raw: '100', min: '0', max: '100' });

  // A third one has all that a result link holds.
  const third = await launch(await lecturer.fresh(), files, { kept: end });
  assert.equal(await third.frame.locator('#hand-in-link').inputValue(), link);
  assert.deepEqual(interactions(await third.reports('completed', '100')), interactions(end));
});

test('a new attempt in the same browser starts empty', { ...FAST, simple: true }, async (lecturer) => {
  const [files, student] = [await lessonPackage(lecturer), await lecturer.fresh()];
  const first = await launch(student, files);
  await predict(first.frame, RIGHT);
  await first.frame.locator('#lesson-next').click();
  await solve(first.frame);
  await first.reports('completed', '100');
  assert.deepEqual(await storedKeys(student), []);

  // Not every platform says that an attempt is new.
  for (const entry of ['ab-initio', '']) {
    const next = await launch(student, files, { core: { entry } });
    assert.deepEqual(interactions(await next.reports('incomplete', '')), []);
    await predict(next.frame, WRONG);
    assert.deepEqual(interactions(await next.reports('incomplete', '0')), [['L1_S1_One_leader', 'choice', 'b', 'a', 'wrong']]);
  }
});

test('neither deleting local results nor opening the package again raises the score', FAST, async (lecturer) => {
  const [files, student] = [await lessonPackage(lecturer), await lecturer.fresh()];
  const first = await launch(student, files);
  await predict(first.frame, WRONG);
  await first.frame.locator('#lesson-next').click();
  for (const name of ['Give me a hint', 'Give me a hint', 'Show me how']) await button(first.frame, name).click();
  await first.frame.locator('.hand-in summary').click();
  await first.frame.getByLabel('Your name').waitFor();
  assert.equal(await button(first.frame, 'Delete my results').count(), 0);
  const kept = await first.leave();
  await student.page.evaluate(() => localStorage.clear());

  const second = await launch(student, files, { kept });
  await solve(second.frame);
  await second.frame.getByText('It does not count as solved').waitFor();
  await second.frame.locator('#lesson-back').click();
  await predict(second.frame, RIGHT);
  await second.frame.getByText('Your first answer counts').waitFor();
  assert.deepEqual(interactions(await second.reports('completed', '0')).map((it) => it.at(-1)), ['wrong', 'wrong']);
});

test('the answers that a released package left in the browser move to their own attempt only', FAST, async (lecturer) => {
  const [files, student] = [await lessonPackage(lecturer), await lecturer.fresh()];
  await student.open();
  await student.page.evaluate((stored) => Object.assign(localStorage, stored), JSON.parse(read('tests/releases/scorm/storage.json')));
  await (await launch(student, files)).reports('incomplete', '');

  const kept = { core: { lesson_status: 'incomplete', exit: 'suspend', score: { raw: '50' } } };
  const other = await launch(student, files, { kept, core: { student_id: 'bob' } });
  assert.deepEqual(interactions(await other.reports('incomplete', '50')), []);
  await predict(other.frame, WRONG);
  await other.reports('incomplete', '50');

  const own = await launch(student, files, { kept });
  await eventually(async () => assert.equal(interactions(await own.reports('incomplete', '50')).length, 1));
  assert.deepEqual((await storedKeys(student)).filter((key) => key.includes('alice')), []);
});

test('a corrected package keeps the answers, and the student is told of those that are lost', FAST, async (lecturer) => {
  const student = await lecturer.fresh();
  // The editor that makes the corrections must have made the first package too.
  const first = await launch(student, await packageOf(lecturer, LESSON));
  await predict(first.frame, RIGHT);
  const kept = await first.leave();

  const corrected = await packageOf(lecturer, LESSON.replace('## One leader', '## Before\nNew.\n\n## One leader'));
  const second = await launch(student, corrected, { kept });
  await second.frame.getByRole('button', { name: 'Step 3 of 3' }).click();
  await second.frame.getByText('Your result: 1 of 2').waitFor();
  assert.equal(await second.notice.textContent(), '');

  const reworded = await packageOf(lecturer, LESSON.replace(RIGHT, 'Nothing'));
  const third = await launch(student, reworded, { kept });
  await third.frame.getByRole('button', { name: 'Step 2 of 2' }).click();
  await third.frame.getByText('Your result: 1 of 2').waitFor();

  const changed = await packageOf(lecturer, LESSON.replace('seed 1', 'seed 2'));
  await (await launch(student, changed, { kept })).notice.getByText('Some tasks have changed').waitFor();
  const cut = await launch(student, corrected, { kept: { ...kept, suspend_data: kept.suspend_data.slice(0, 20) } });
  await cut.notice.getByText('cannot be read').waitFor();
  assert.equal((await cut.leave()).core.score.raw, '50');
});

test('the student is told while the platform does not save', FAST, async (lecturer) => {
  const [files, student] = [await lessonPackage(lecturer), await lecturer.fresh()];
  for (const call of ['LMSInitialize', 'LMSSetValue', 'LMSCommit']) {
    await (await launch(student, files, { refused: [call] })).notice.getByText('has not saved').waitFor();
  }
  const { frame, notice, reports } = await launch(student, files, { refused: ['LMSCommit'] });
  await predict(frame, RIGHT);
  await student.page.evaluate(() => (globalThis.refused = []));
  await frame.locator('#lesson-next').click();
  assert.equal(interactions(await reports('incomplete', '50')).length, 1);
  assert.equal(await notice.textContent(), '');

  await student.page.goto(`${student.server.root}package/index.html`);
  await student.page.getByText('No learning platform').waitFor();
  await predict(student.page, RIGHT);
  assert.deepEqual(await student.axe(), []);
});

test('a window stops saving when the attempt is opened in another one', FAST, async (lecturer) => {
  const [files, student] = [await lessonPackage(lecturer), await lecturer.fresh()];
  const first = await launch(student, files);
  const kept = await first.reports('incomplete', '');
  const second = await launch({ ...student, page: await student.context.newPage() }, files, { kept });
  await predict(second.frame, RIGHT);
  await second.reports('incomplete', '50');

  await student.page.bringToFront();
  await predict(first.frame, WRONG);
  await first.notice.getByText('open in another window').waitFor();
  assert.equal((await first.reports('incomplete', '')).suspend_data, kept.suspend_data);
});

test('a course is one attempt with one score, and a second device resumes in its second lesson', { ...FAST, simple: true }, async (lecturer) => {
  const own = (text) => `\`\`\`\`lesson\n${text}\`\`\`\`\n`;
  const course = `---\ncourse: Leaders\n---\n\n${own(LESSON)}\n${own(LESSON.replace('Two leaders', 'Once more'))}`;
  const [files, student] = [await packageOf(lecturer, course, '#/course'), await lecturer.fresh()];
  assert.equal(String(files['imsmanifest.xml']).match(/scormtype="sco"/g).length, 1);
  const first = await launch(student, files);
  await button(first.frame, 'Begin').click();
  await predict(first.frame, RIGHT);
  await first.frame.locator('#lesson-next').click();
  await solve(first.frame);
  await first.reports('incomplete', '50');
  await button(first.frame, 'Next lesson').click();
  await predict(first.frame, WRONG);
  const kept = await first.leave();

  const second = await launch(await lecturer.fresh(), files, { kept });
  await second.frame.getByText('Your result: 2 of 4').waitFor();
  await button(second.frame, 'Continue').click();
  await second.frame.getByText('Your first answer counts').waitFor();
  await second.frame.locator('#lesson-next').click();
  await solve(second.frame);
  await button(second.frame, 'To your result').click();
  await second.frame.getByLabel('Your name').waitFor();
  assert.equal(await button(second.frame, 'Delete my results').count(), 0);
  assert.deepEqual(interactions(await second.reports('completed', '75')).map((it) => `${it[0]} ${it.at(-1)}`), [
    'L1_S1_One_leader correct',
    'L1_S2_A_second_one correct',
    'L2_S1_One_leader wrong',
    'L2_S2_A_second_one correct',
  ]);

  const next = await launch(student, files);
  await next.frame.getByText('Your result: 0 of 4').waitFor();
  assert.deepEqual(interactions(await next.reports('incomplete', '')), []);
  assert.deepEqual(await storedKeys(student), []);
});

test('stored attempts are resumed, and the student is told if one lacks moves', FAST, async (lecturer) => {
  const [files, student] = [await lessonPackage(lecturer), await lecturer.fresh()];
  // Platforms keep such texts for years, so these never change.
  for (const [state, notice] of [
    ['1.eNoBPADD_wEA19Iq4gMCBQAfSAEAAQA4QAIAJ2UBAAIAoIEARYHghFYBGGF0IDEuMnMvMSBpc29sYXRlIGxlYWRlcqbID-Q', /^$/],
    ['1.eNpjZLh-SesRMxMrg7wHIwMjg4UDE4N6KiMDEAAAT_YEMQ', /not for all your moves/],
  ]) {
    const visit = await launch(student, files, { kept: { suspend_data: state, core: { exit: 'suspend' } } });
    await visit.frame.getByText('Your result: 2 of 2').waitFor();
    await visit.reports('completed', '100');
    assert.match(await visit.notice.textContent(), notice);
  }
});

test('a new package of a released course resumes its stored attempt and drafts', FAST, async (lecturer) => {
  const stored = (name) => read(`tests/releases/course/${name}`);
  const [files, student] = [await packageOf(lecturer, stored('course.md'), '#/course'), await lecturer.fresh()];
  const released = JSON.parse(stored('platform.json'));
  await student.open();
  await student.page.evaluate((items) => Object.assign(localStorage, items), JSON.parse(stored('platform-storage.json')));

  // The platform gives no status and no score, so both come from the attempt.
  const kept = { suspend_data: released.suspend_data, core: { exit: released.core.exit } };
  const { frame, notice, reports } = await launch(student, files, { kept });
  await frame.getByText('Ihr Ergebnis: 3 von 6').waitFor();
  await reports(released.core.lesson_status, released.core.score.raw);
  assert.equal(await notice.textContent(), '');
  await frame.getByRole('button', { name: 'Ticket numbers' }).click();
  await holds(() => frame, '// An idea of Alice');

  // The same answers in a new attempt are the same interactions.
  const next = await launch(student, files);
  await button(next.frame, 'Beginnen').click();
  await predict(next.frame, 'n1');
  await next.frame.locator('#lesson-next').click();
  await predict(next.frame, 'Sie wählen neu');
  await eventually(async () => assert.deepEqual(interactions(await next.reports('incomplete', '0')), released.interactions.slice(0, 2)));
});

for (const [kind, editor, result] of [['lesson', '#/write', '3 of 4'], ['course', '#/course', '15 of 20']]) {
  test(`a new package of a ${kind} of 4de98575 resumes its stored attempt`, FAST, async (lecturer) => {
    const stored = (name) => read(`tests/releases/4de98575/${name}`);
    const [files, student] = [await packageOf(lecturer, stored(`${kind}.md`), editor), await lecturer.fresh()];
    const released = JSON.parse(stored(`${kind}-platform.json`));
    await student.page.goto(`${student.server.root}glossary/`);
    await student.page.evaluate((items) => void Object.assign(localStorage, items), released.storage);

    const kept = { suspend_data: released.suspend_data, core: { exit: released.core.exit } };
    const { frame, notice, reports } = await launch(student, files, { kept });
    await frame.getByText(`Your result: ${result}`).click();
    assert.equal(await frame.getByLabel('Your name').inputValue(), 'Zoë Müller');
    await reports(released.core.lesson_status, released.core.score.raw);
    assert.equal(await notice.textContent(), '');
    if (kind === 'course') {
      await frame.getByRole('button', { name: 'Ticket numbers' }).click();
      await holds(() => frame, '// An idea for the task');
    }
  });
}

test('code that solves a task of a course is scored, and returns in another browser, but not to another student', FAST, async (fixture) => {
  const files = await packageOf(fixture, '---\ncourse: Code\n---\n\n## Servers\n\nlesson: build-a-server\n', '#/course');
  const solution = codeOf(example('echo'));
  const { frame, leave } = await launch(fixture, files);
  await button(frame, 'Begin').click();
  await button(frame, 'Skip').click();
  await write(() => frame, solution);
  await button(frame, 'Try to break it').click();
  await frame.getByText('Done.').waitFor();
  const kept = await leave();
  assert.equal(kept.core.score.raw, '50');

  const later = await launch(await fixture.fresh(), files, { kept });
  await button(later.frame, 'Continue').click();
  await holds(() => later.frame, solution);

  const neighbour = await launch(fixture, files, { core: { student_id: 'bob' } });
  await button(neighbour.frame, 'Begin').click();
  await button(neighbour.frame, 'Skip').click();
  await neighbour.frame.locator('.cm-line', { hasText: '// Answer here.' }).waitFor();
});
