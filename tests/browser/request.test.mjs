// A request of a design opens as a trace.

import { text as readText } from 'node:stream/consumers';
import { assert, eventually, inspect, test } from './support.mjs';

/** Request n arrives at 5 (n − 1) ms. The first three wait 0, 5 and 10 ms for the only worker. */
const design = (parts, head = '') => `interleave 1
title "One worker"
design
${head}
network delay=1ms
users Users patience=100ms
request get
${parts}
call Users > App
at 0s load 200/s spacing=even keys=1
at 12ms load off
at 1s crash App
at 1s load 1/s for=500ms
until 2s
`;
const ONE = design('service App time=10ms workers=1');
const TWO = design('first service App time=10ms workers=1\nsecond service App time=10ms workers=3', 'beside design');

const button = (app, name) => app().getByRole('button', { name, exact: true });
const headlines = (app) => app().locator('#request-trace svg').evaluateAll((all) => all.map((it) => it.ariaLabel));
const shows = (app, ...patterns) => eventually(async () => {
  const found = await headlines(app);
  assert.equal(found.length, patterns.length);
  patterns.forEach((pattern, place) => assert.match(found[place], pattern));
});
const says = (app, words) => app().locator('#request-status', { hasText: words }).waitFor();

async function openAt({ open, page }, text, time) {
  await open({ query: 'motion=reduce&autoplay=0' });
  await page.evaluate((scenario) => globalThis.interleave.open(scenario), text);
  await page.waitForFunction((scenario) => globalThis.interleave.text() === scenario, text);
  await page.waitForFunction(() => location.hash.startsWith('#/s/'));
  const hash = `${new URL(page.url()).hash.split('&')[0]}&t=${time}`;
  await page.goto('about:blank');
  await open({ query: 'motion=reduce&autoplay=0', hash });
}

test('every request can be reached without its number', async (fixture) => {
  const { app, axe, page } = fixture;
  await openAt(fixture, ONE, '2s');
  await button(app, 'Trace a request').click();
  await shows(app, /^Request 3 .* answered after 22 ms/);
  await app().getByRole('img', { name: /^App .* waits in the queue 10 ms; own work 10 ms/ }).waitFor();
  assert.deepEqual(await axe(), []);

  await button(app, 'Typical').click();
  await shows(app, /^Request 2 .* 17 ms/);
  await button(app, 'Previous request').click();
  await shows(app, /^Request 1 .* 12 ms/);
  await button(app, 'Failed').click();
  await shows(app, /^Request 4 .* timed out after 100 ms/);
  await button(app, 'Next request').click();
  await says(app, 'There is no request 5');
  await button(app, 'Stale read').click();
  await says(app, 'No request has read a stale value');
  await shows(app);

  const field = app().getByLabel('Number of the request');
  await field.fill('two');
  await field.press('Enter');
  await says(app, 'a whole number');
  await field.fill('2');
  await field.press('Enter');
  await shows(app, /^Request 2 /);
  const [download] = await Promise.all([page.waitForEvent('download'), button(app, 'Save as JSON').click()]);
  assert.equal(JSON.parse(await readText(await download.createReadStream())).latency_us, 17_000);

  await button(app, 'Go to its arrival').click();
  await button(app, 'Trace a request').click();
  await says(app, 'No request was answered up to 5ms');
  await button(app, 'Now').click();
  await shows(app, /^Request 2 .* 17 ms/);
});

test('two runs side by side show the same request', async (fixture) => {
  await openAt(fixture, TWO, '2s');
  await button(fixture.app, 'Trace a request').click();
  await shows(fixture.app, /: Request 3 .* 22 ms/, /: Request 3 .* 12 ms/);
});

test('a selected call leads to its request', async (fixture) => {
  const { app, page } = fixture;
  await openAt(fixture, ONE, '5.5ms');
  await inspect(app);
  await page.keyboard.press('m');
  await button(app, 'Trace request 2').click();
  await shows(app, /^Request 2 /);
});

test('a form starts a spike', async (fixture) => {
  const { app, page } = fixture;
  await openAt(fixture, ONE, '500ms');
  await inspect(app);
  await button(app, 'Ramp or spike…').click();
  await app().getByLabel('rate', { exact: true }).fill('50/s');
  await app().getByLabel('for', { exact: true }).fill('200ms');
  await page.keyboard.press('Enter');
  await page.waitForFunction(() => globalThis.interleave.text().includes('load 50/s for=200ms'));
});
