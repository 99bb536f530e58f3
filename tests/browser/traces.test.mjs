// Logs of other systems open in the space-time diagram, and runs can be exported for other tools.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text as read } from 'node:stream/consumers';
import { ignoreTimers, LIMITS } from './clock.mjs';
import { published } from './site.mjs';
import { assert, test } from './support.mjs';

const LOG = `a {"a":1}
asks b
b {"b":1, "a":1}
hears a
b {"b":2, "a":1}
answers
a {"a":2, "b":2}
hears b
c {"c":1}
sleeps
`;
const EVENT = 'Event pattern (RegExp)';

const button = (app, name) => app().getByRole('button', { name, exact: true });

/** Opens the dialog for logs through the library. */
async function dialog({ open, app }) {
  await open({ query: 'motion=reduce&autoplay=0', hash: '#/g/ping-first' });
  await button(app, 'Scenarios').click();
  await button(app, 'Open a log…').click();
  await app().getByRole('dialog', { name: 'Open a log' }).waitFor();
}

const status = (app) => app().locator('.found');

/** Waits until the page shows a message about the log, and returns all messages. */
async function said(app, pattern) {
  await status(app).filter({ hasText: pattern }).waitFor();
  return status(app).innerText();
}

/** Drops a file onto the page, with further pairs of a name and a text. */
async function drop(page, name, content, ...more) {
  const files = await page.evaluateHandle((all) => {
    const given = new DataTransfer();
    for (const [called, text] of all) given.items.add(new File([text], called));
    return given;
  }, [[name, content], ...more]);
  await page.dispatchEvent('#app', 'dragover', { dataTransfer: files });
  await page.dispatchEvent('#app', 'drop', { dataTransfer: files });
}

test('a log that is pasted is read as it is typed, and drawn', async (fixture) => {
  const { app } = fixture;
  await dialog(fixture);
  assert.ok(await button(app, 'Show the diagram').isDisabled());
  await app().getByLabel('The log').fill(LOG);
  const text = await said(app, '5 events match');
  assert.match(text, /GoVector/);
  assert.match(text, /3 hosts: a, b, c\. 6 pairs of events are causally ordered; 4 pairs are concurrent/);
  assert.match(await app().getByLabel(EVENT).inputValue(), /^\(\?<host>/);
  await button(app, 'Show the diagram').click();
  await app().getByRole('dialog').waitFor({ state: 'detached' });
  const lanes = app().locator('.spacetime .lanes li');
  assert.deepEqual((await lanes.allInnerTexts()).map((name) => name.trim()), ['a', 'b', 'c']);
});

test('errors in a log are reported with their lines', async (fixture) => {
  const { app } = fixture;
  await dialog(fixture);
  await app().getByLabel('The log').fill(LOG.replace('"a":2, "b":2', '"a":3, "b":2'));
  const text = await said(app, 'clocks contradict each other');
  assert.match(text, /line 7: `a` gives this event the number 3; expected 2, after line 1/);
  assert.ok(await button(app, 'Show the diagram').isDisabled());

  await app().getByLabel('The log').fill(`${LOG}\nsomething else\n`);
  assert.match(await said(app, 'belongs to no event'), /Line 12 belongs to no event: something else/);

  await app().getByLabel('The log').fill('no clocks at all');
  await said(app, 'format of this log is not known');
  await app().getByLabel(EVENT).fill('(?<host>.*)');
  await said(app, /no group `\(\?<clock>/);
  await app().getByLabel(EVENT).fill('(?<host>.*)(?<clock>.*)(?<event>.*');
  await said(app, /Invalid regular expression.*group/i);
});

test('a regular expression that takes too long is stopped, and the page keeps working', async (fixture) => {
  const { app } = fixture;
  await dialog(fixture);
  await ignoreTimers(app(), []);
  await app().getByLabel('The log').fill(`${'a'.repeat(60)}!`);
  await app().getByLabel(EVENT).fill('(?<host>(a+)+)(?<clock>)(?<event>)$');
  await said(app, 'takes too long');
  await ignoreTimers(app(), [LIMITS.pattern]);
  await app().getByLabel('The log').fill(LOG);
  await app().getByLabel(EVENT).fill('');
  await said(app, '5 events match');
});

test('the time limit of a pattern does not include the start of its worker', async (fixture) => {
  const { app, page } = fixture;
  await dialog(fixture);
  await ignoreTimers(app(), []);
  // The worker gets the log after the limit would have expired.
  await page.evaluate((limit) => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function late(message) {
      setTimeout(() => {
        testClock.ignoredTimers = [limit];
        postMessage.call(this, message);
      }, limit + 200);
    };
  }, LIMITS.pattern);
  await app().getByLabel('The log').fill(LOG);
  await said(app, '5 events match');
});

test('a log is opened by dropping its file, with one execution of several', async (fixture) => {
  const { open, app, page } = fixture;
  await open({ query: 'motion=reduce&autoplay=0', hash: '#/g/ping-first' });
  await drop(page, 'both.log', `=== one ===\n${LOG}=== two ===\nx {"x":1}\nbegins\n`);
  await said(app, '6 events match');
  await app().locator('#log-execution').selectOption({ label: 'two' });
  await said(app, 'One host: x');
  await button(app, 'Show the diagram').click();
  await app().locator('.spacetime h2', { hasText: 'both.log two' }).waitFor();
});

test('logs that are dropped together are one log, which Find searches from its start', async ({ open, app, page }) => {
  await open({ query: 'motion=reduce&autoplay=0', hash: '#/g/ping-first&t=300ms' });
  const [a, b, c] = ['a', 'b', 'c'].map((host) => LOG.match(new RegExp(`^${host} \\{.*\\n.*\\n`, 'gm')).join(''));
  await drop(page, 'a.log', a, ['notes.txt', 'No log.']);
  await app().getByRole('region', { name: 'Notice' }).getByText(/Nothing was opened.*notes\.txt/).waitFor();

  await drop(page, 'b.log', b, ['a.log', a], ['c.log', c]);
  assert.match(await said(app, '5 events match'), /6 pairs of events are causally ordered; 4 pairs are concurrent/);
  await button(app, 'Show the diagram').click();
  await app().getByLabel('Find an event').fill('asks b');
  await page.keyboard.press('Enter');
  await app().getByLabel('Selected event').getByText('asks b').waitFor();
});

test('the library holds a recorded log', async ({ open, app }) => {
  await open({ query: 'motion=reduce&autoplay=0', hash: '#/g/ping-first' });
  await button(app, 'Scenarios').click();
  await app().getByRole('button', { name: /A replica that is late/ }).click();
  await app().locator('.spacetime h2', { hasText: 'A replica that is late' }).waitFor();
  assert.equal(await app().locator('.spacetime .lanes li').count(), 5);
});

test('a run is exported as JSON lines, a diagram and a log that can be imported', async (fixture) => {
  const { open, app, page } = fixture;
  await open({ query: 'motion=reduce', hash: '#/g/raft-first-election&t=400ms' });
  const steps = Number(await app().locator('#app').getAttribute('data-step'));
  await button(app, 'Share').click();
  const save = async (name) => {
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      button(app, name).click(),
    ]);
    return [download.suggestedFilename(), await read(await download.createReadStream())];
  };
  const [jsonName, json] = await save('Events as JSON lines');
  assert.equal(jsonName, 'electing-the-first-leader.jsonl');
  const events = json.trim().split('\n').map((line) => JSON.parse(line));
  assert.deepEqual(events.map((event) => event.step), events.map((_, place) => place + 1));
  assert.equal(events.length, steps);

  const [logName, log] = await save('Log for ShiViz');
  assert.equal(logName, 'electing-the-first-leader.log');
  await app().getByLabel('Link or embed').selectOption('Sequence diagram in Markdown (Mermaid)');
  const diagram = await app().getByLabel('The text to copy').inputValue();
  assert.match(diagram, /^```mermaid\nsequenceDiagram\n[\s\S]*->>[\s\S]*```$/);
  await page.keyboard.press('Escape');
  await app().getByRole('dialog').waitFor({ state: 'detached' });

  await drop(page, logName, log);
  await said(app, `${events.filter((event) => event.node).length} events match`);
  await button(app, 'Show the diagram').click();
  assert.equal(await app().locator('.spacetime .lanes li').count(), 5);
});

test('the browser reads the logs of ShiViz as their index says', async (fixture) => {
  const folder = published('shiviz');
  if (!folder) return fixture.t.skip('INTERLEAVE_DATA has no folder shiviz; see tests/data/README.md');
  const { app } = fixture;
  await dialog(fixture);
  const index = JSON.parse(readFileSync(join(folder, 'index.json'), 'utf8'));
  assert.ok(index.logs.length > 0);
  for (const log of index.logs) {
    await app().getByLabel('The log').fill(readFileSync(join(folder, log.file), 'utf8'));
    await app().getByLabel(EVENT).fill(log.regex);
    const text = await said(app, new RegExp(`${log.events} events match[\\s\\S]*concurrent`));
    assert.match(text, new RegExp(`${log.hosts} hosts: `), log.file);
    assert.match(text, new RegExp(` ${log.ordered_pairs} pairs .* ordered; ${log.concurrent_pairs} `), log.file);
  }
});

test('a frame without an origin reads logs as well', { sandbox: 'allow-scripts' }, async (fixture) => {
  const { app } = fixture;
  await dialog(fixture);
  await app().getByLabel('The log').fill(LOG);
  await said(app, '5 events match');
});

test('the dialog for logs is accessible', async (fixture) => {
  const { app, axe } = fixture;
  await dialog(fixture);
  await app().getByLabel('The log').fill(LOG);
  await said(app, '5 events match');
  assert.deepEqual(await axe(), []);
});

test('a dropped client history is checked', async ({ open, app, page, axe }) => {
  await open({ hash: '#/g/ping-first' });
  await drop(page, 'history.txt', '0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read nil\n');
  assert.match(await said(app, /^Not linearizable/), /Read 4 events, ignored 0\./);
  const bars = app().getByRole('group', { name: 'Timeline of the contradicting calls' }).getByRole('listitem');
  assert.deepEqual(await bars.allInnerTexts(), ['put register 1 → ok', 'get register → absent']);
  const [write, read] = [await bars.first().boundingBox(), await bars.last().boundingBox()];
  assert.ok(write.y + write.height < read.y && write.x + write.width < read.x, 'a later call in another lane');
  assert.deepEqual(await axe(), []);
  await app().getByLabel('The store promises').selectOption({ label: 'sequential' });
  await said(app, /^As promised: sequential/);
  await app().getByLabel('The store promises').selectOption({ index: 0 });

  const skew = ['invoke', 'ok'].flatMap((type) => [['x', 'y'], ['y', 'x']].map(([from, to], process) => (
    { type, process, f: 'txn', value: [['r', from, null], ['w', to, 1]] })));
  await drop(page, 'history.json', JSON.stringify(skew));
  assert.match(await said(app, /^Not serializable/), /snapshot isolation/);

  await drop(page, 'history.edn', '{:type :invoke :f :read :process 0}\n{:type :ok :f :read :process 1}');
  await said(app, /line 2: p1 has an answer/);
});

test('a history has initial values, and either meaning of a failed cas', async ({ open, app, page }) => {
  await open({ hash: '#/g/ping-first' });
  await drop(page, 'history.txt', '0 :invoke :read nil\n0 :ok :read 6\n1 :invoke :cas [6 7]\n1 :fail :cas [6 7]\n');
  await said(app, /^Not linearizable/);
  await app().getByLabel('Initial values').fill('6');
  await said(app, /^Linearizable/);
  await app().getByLabel('A failed cas found another value').check();
  await said(app, /^Not linearizable[^]*assumes that the initial values are 6[^]*mismatch/);

  await drop(page, 'next.txt', '0 :invoke :read nil\n0 :ok :read nil\n');
  assert.doesNotMatch(await said(app, /^Linearizable/), /assumes/);
  assert.equal(await app().getByLabel('Initial values').inputValue(), '');
});

test('a history of several megabytes shows only the calls that contradict each other', async ({ open, app, page }) => {
  await open({ hash: '#/g/ping-first' });
  const call = (process, value) => ['invoke', 'ok'].map((type) => `{:process ${process} :type :${type} :f :txn :value ${value}}\n`).join('');
  const correct = Array.from({ length: 40_000 }, (_, key) => call(key % 5, `[[:append ${key} 1] [:r ${key} [1]]]`));
  const skew = call(7, '[[:r :a nil] [:append :b 4]]') + call(8, '[[:r :b nil] [:append :a 9]]');
  await drop(page, 'history.edn', correct.join('') + skew);
  await said(app, /^Not serializable[^]*Read 80004 events/);
  assert.deepEqual(await app().locator('.chart.recorded .bar').allInnerTexts(), [
    'T40001 found a empty, appended 4 to b, committed',
    'T40002 found b empty, appended 9 to a, committed',
  ]);
});
