// The search of the home page: its ranking, and its field.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createSearch, summary } from '../../src/site/search/rank.js';
import { assert, dist, ready, test } from './support.mjs';

const items = JSON.parse(readFileSync(join(dist, 'search.json'), 'utf8'));
const search = createSearch(items);
const firstThree = (typed) => search(typed).found.slice(0, 3).map(({ url }) => url);

/** Returns the searches of a file, each with the pages that answer it. */
function searches(name) {
  const lines = readFileSync(new URL(name, import.meta.url), 'utf8').split('\n');
  const rows = lines.filter((line) => line && !line.startsWith('#')).map((line) => line.split(' | '));
  return rows.map(([typed, pages]) => ({ typed, pages: pages.split(' ') }));
}

/** Returns a line for each search whose page is not among the first three. */
function misses(list) {
  for (const page of list.flatMap(({ pages }) => pages)) assert.ok(items.some(({ url }) => url === page), page);
  const missed = list.filter(({ typed, pages }) => !firstThree(typed).some((url) => pages.includes(url)));
  return missed.map(({ typed }) => `${typed}: ${firstThree(typed).join(' ')}`);
}

test('at least 36 of 40 searches have their page among the first three', ({ t }) => {
  const list = searches('searches.txt');
  assert.equal(list.length, 40);
  const missed = misses(list);
  t.diagnostic(`${list.length - missed.length} of ${list.length}. ${missed.join('; ')}`);
  assert.ok(missed.length <= 4, missed.join('\n'));
});

test('at least 18 of 20 further searches do, too', ({ t }) => {
  const list = searches('searches-further.txt');
  assert.equal(list.length, 20);
  const missed = misses(list);
  t.diagnostic(`${list.length - missed.length} of ${list.length}. ${missed.join('; ')}`);
  assert.ok(missed.length <= 2, missed.join('\n'));
});

test('the usual name of a topic finds its lesson', () => {
  const list = Object.entries({
    'split brain': 'when-the-network-splits',
    'log replication': 'what-happens-to-my-write',
    heartbeat: 'who-is-in-charge',
    'lost update': 'locks-or-snapshots',
    causality: 'what-happened-before-what',
    'vector clock': 'which-edit-came-first',
    'write skew': 'nobody-on-call',
    'What happens to a write when the leader dies?': 'what-happens-to-my-write',
    'why do databases use vector clocks': 'which-edit-came-first',
    paxos: 'agree-on-one-value',
    'consistent hashing': 'which-keys-have-to-move',
    sharding: 'which-shard-has-my-key',
    kafka: 'who-reads-which-record',
    mapreduce: 'counting-on-many-machines',
  });
  assert.deepEqual(misses(list.map(([typed, id]) => ({ typed, pages: [`lessons/${id}/`] }))), []);
});

test('the title of a system finds that system first', () => {
  assert.equal(firstThree('Raft')[0], 'systems/raft/');
  for (const { title, url } of items.filter(({ kind }) => kind === 'System')) {
    assert.equal(firstThree(title)[0], url, title);
  }
});

test('a word of the manual finds its section', () => {
  assert.ok(firstThree('exit codes').includes('docs/command-line/#exit-codes'), `${firstThree('exit codes')}`);
});

test('what a lecturer looks for finds the manual', () => {
  for (const [typed, name] of [['Moodle', 'lecturers'], ['embed', 'embedding'], ['SCORM', 'lecturers'], ['grading', 'homework'], ['Quarto', 'embedding']]) {
    assert.ok(firstThree(typed).includes(`docs/${name}/`), `${typed}: ${firstThree(typed)}`);
  }
});

test('spellings of one thing find the same pages, and nonsense finds none', () => {
  for (const [typed, plain] of [['W+R>N', 'r + w > n'], ['2PC', 'two-phase commit'], ['splitbrain', 'split brain'], ['φ', 'phi'], ['rfat', 'raft'], ['goss', 'gossip']]) {
    assert.notDeepEqual(firstThree(typed), [], typed);
    assert.deepEqual(firstThree(typed), firstThree(plain), typed);
  }
  for (const typed of ['', '   ', '?!', 'xqzvkj', '日本', 'z'.repeat(200)]) assert.deepEqual(search(typed).found, [], typed);
});

test('the summary names words that were replaced or ignored, and counts all results', () => {
  const pages = Array.from({ length: 20 }, (_, nth) =>
    ({ kind: 'Manual', title: `Page ${nth}`, about: '', url: `${nth}/`, words: '', text: nth < 3 ? 'silence' : 'leader' }));
  const said = (typed) => summary(createSearch(pages)(typed), 8);
  assert.equal(said('silence'), '3 results');
  assert.equal(said('sile'), '3 results');
  assert.equal(said('leader'), '8 of 17 results');
  assert.equal(said('licence'), 'Nothing found for “licence”. 3 results for “silence”');
  assert.equal(said('banana leader'), 'Nothing found for “banana”. 8 of 17 results for “leader”');
});

test('the search loads when its field gets the focus, and works by keys', { base: '/a/' }, async ({ page, server, axe }) => {
  await page.goto(server.root);
  await ready(page);
  const loaded = () => server.requests.filter((path) => path.includes('search.'));
  assert.deepEqual(loaded(), []);

  const field = page.getByRole('searchbox');
  const results = page.locator('#search-results');
  await field.fill('etcd');
  await results.getByRole('link', { name: 'etcd: Raft' }).waitFor();
  assert.deepEqual(loaded(), ['/a/search.js', '/a/search.json']);
  assert.deepEqual(await axe({}, '.site-top'), []);
  await field.press('ArrowDown');
  assert.ok(await results.getByRole('link').first().evaluate((link) => link.matches(':focus')));
  await page.keyboard.press('Escape');
  await results.waitFor({ state: 'hidden' });

  await field.fill('shrading');
  await field.press('Enter');
  await page.waitForURL(/\/a\/lessons\/which-shard-has-my-key/);
  await ready(page);
  assert.match(readFileSync(join(dist, 'licences.txt'), 'utf8'), /^minisearch [\d.]+: MIT$.*Luca Ongaro/ms);
});

test('on a phone the search has room, and a definition leads to the glossary',
  { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }, async ({ page, server }) => {
    await page.goto(server.root);
    await ready(page);
    const field = page.getByRole('searchbox');
    assert.ok((await field.boundingBox()).width > 300);
    await field.fill('write skew');
    await page.getByRole('link', { name: 'write skew', exact: true }).tap();
    await page.locator('#write-skew:target').waitFor();
  });

for (const file of ['search.js', 'search.json']) {
  test(`the search tries again if ${file} did not arrive`, async ({ page, server, expectProblem }) => {
    expectProblem(/search\.js|Failed to load/);
    await page.route(`**/${file}`, (route) => route.abort());
    await page.goto(server.root);
    await ready(page);
    await page.getByRole('searchbox').fill('raf');
    await page.getByText('The search needs a connection').waitFor();
    await page.unroute(`**/${file}`);
    await page.getByRole('searchbox').fill('paxos');
    await page.locator('#search-results a').first().waitFor();
  });
}
