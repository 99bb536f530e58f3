// The page in a frame of another site: parameters of the address, messages between the two pages,
// and isolation from the embedding page.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text as read } from 'node:stream/consumers';
import { scriptHashes } from '../../xtask/hashes.mjs';
import { hearOut } from './beats.mjs';
import { assert, dist, more, project, test } from './support.mjs';

const button = (app, name) => app().getByRole('button', { name, exact: true });
const state = (app) => app().locator('#app').evaluate(({ dataset }) => ({ ...dataset }));
const MESSAGE = { ns: 'interleave', v: 1 };
/** A run at its start, without the preview picture of a frame. */
const START = '#/g/raft-first-election&t=0s';

/** Posts a message, and waits for the answer. */
let asked = 0;
async function ask({ page, post }, message) {
  const id = `q${(asked += 1)}`;
  await post({ ...MESSAGE, id, ...message });
  const found = await page.waitForFunction(
    (wanted) => globalThis.received.find((answer) => answer.id === wanted), id);
  return found.jsonValue();
}

const waitForMessage = async ({ page }, type, test_ = '() => true') => {
  const found = await page.waitForFunction(
    ([wanted, source]) => globalThis.received.findLast((message) =>
      message.type === wanted && (0, eval)(source)(message)), [type, test_]);
  return found.jsonValue();
};

const FRAMES = { opaque: 'allow-scripts', 'of the same origin': 'allow-scripts allow-same-origin' };
for (const [kind, sandbox] of Object.entries(FRAMES)) {
  test(`a frame that is ${kind} accepts commands and reports its state`, { sandbox }, async (fixture) => {
    const { open, app, page, received } = fixture;
    await open({ query: 'embed=1&api=1', hash: START });
    await waitForMessage(fixture, 'ready');
    const [ready, ...rest] = await received();
    assert.deepEqual(rest, [], 'nothing but `ready` before anybody asked');
    assert.deepEqual([ready.ns, ready.v, ready.type, ready.api, ready.id],
      ['interleave', 1, 'ready', 1, undefined]);
    assert.ok(ready.caps.includes('get:link') && !ready.caps.includes('get:svg'));
    assert.equal((await ask(fixture, { type: 'hello' })).type, 'ready');

    const focused = await page.evaluate(() => document.activeElement.tagName);
    assert.equal((await ask(fixture, { type: 'step', n: 12 })).type, 'ack');
    assert.equal((await state(app)).step, '12');
    assert.equal((await ask(fixture, { type: 'step', n: -2 })).type, 'ack');
    assert.equal((await waitForMessage(fixture, 'state', '(s) => s.step === 10')).status, 'paused');
    assert.equal((await ask(fixture, { type: 'seek', step: 30 })).type, 'ack');
    const { value } = await ask(fixture, { type: 'get', what: 'state' });
    assert.deepEqual([value.status, value.step, value.steps, value.speed], ['paused', 30, 30, 0.1]);
    assert.equal(value.simTimeUs, Number((await state(app)).time));
    assert.ok(Math.abs(value.simTime * 1e6 - value.simTimeUs) < 1);

    const { value: link } = await ask(fixture, { type: 'get', what: 'link' });
    assert.match(link, /^http.*\/#\/g\/raft-first-election&t=/);
    const digest = (await state(app)).digest;
    await ask(fixture, { type: 'load', scenario: 'interleave 1\ntitle "Two"\nping nodes=2\nseed 1\n' });
    assert.equal(await app().locator('.stage .node').count(), 2);
    await ask(fixture, { type: 'load', link });
    await app().locator(`#app[data-digest="${digest}"]`).waitFor();

    await ask(fixture, { type: 'set', speed: 1, theme: 'dark', lang: 'en-GB', highlight: 'n2' });
    assert.equal(await app().locator('html').getAttribute('data-theme'), 'dark');
    assert.equal(await app().locator('html').getAttribute('lang'), 'en-GB');
    await ask(fixture, { type: 'subscribe', events: ['state', 'event'] });
    await ask(fixture, { type: 'play' });
    assert.ok((await waitForMessage(fixture, 'state', '(s) => s.status === "playing"')).speed === 1);
    const event = await waitForMessage(fixture, 'event');
    assert.match(event.text, /\w/);
    assert.ok(event.step > 30 && event.simTimeUs > 0 && /^n\d$/.test(event.node));
    await ask(fixture, { type: 'pause' });
    await waitForMessage(fixture, 'state', '(s) => s.status === "paused" && s.step > 30');
    const steps = (await received()).filter(({ type }) => type === 'event').map(({ step }) => step);
    assert.deepEqual(steps, steps.map((_, at) => steps[0] + at), 'no event twice, none left out');
    assert.equal(await page.evaluate(() => document.activeElement.tagName), focused);
  });
}

test('invalid messages are rejected and change nothing', { sandbox: 'allow-scripts' },
  async (fixture) => {
    const { open, app, page, post, received } = fixture;
    await open({ query: 'embed=1&api=1', hash: START });
    const before = await state(app);
    // Messages for other receivers have no answer and no effect.
    for (const noise of [null, 7, 'x'.repeat(1_000_000), [], {}, { ns: 'other', v: 1, type: 'play' },
      { ns: 7, type: 'play' }, { ns: 'x'.repeat(1e6) }, new Date(0), { type: 'play' }]) {
      await post(noise);
    }
    for (const [message, code] of [
      [{ type: 'explode' }, 'unknown-type'],
      [{ type: 'x'.repeat(1_000) }, 'bad-value'],
      [{ type: 7 }, 'bad-value'],
      [{}, 'bad-value'],
      [{ type: 'play', v: 2 }, 'version'],
      [{ type: 'play', v: '1' }, 'version'],
      [{ type: 'step', n: '3' }, 'bad-value'],
      [{ type: 'step', n: 1.5 }, 'bad-value'],
      [{ type: 'step', n: 1e9 }, 'bad-value'],
      [{ type: 'step', n: Number.NaN }, 'bad-value'],
      [{ type: 'seek' }, 'bad-value'],
      [{ type: 'seek', step: 1, simTime: 1 }, 'bad-value'],
      [{ type: 'seek', simTime: -1 }, 'bad-value'],
      [{ type: 'seek', simTime: 1e300 }, 'bad-value'],
      [{ type: 'seek', caption: 0 }, 'bad-value'],
      [{ type: 'highlight' }, 'bad-value'],
      [{ type: 'highlight', things: [7] }, 'bad-value'],
      [{ type: 'highlight', things: [{ what: 'n1', note: 'x'.repeat(1_000) }] }, 'bad-value'],
      [{ type: 'watch', conditions: 'count leader = 1' }, 'bad-value'],
      [{ type: 'watch', conditions: ['count leader = 1\nat 1s crash n1'] }, 'bad-value'],
      [{ type: 'seek', step: -1 }, 'bad-value'],
      [{ type: 'load' }, 'bad-value'],
      [{ type: 'load', link: '#/g/ping-first', scenario: 'x' }, 'bad-value'],
      [{ type: 'load', link: { length: 1 } }, 'bad-value'],
      [{ type: 'load', link: `#/s/1.${'A'.repeat(20_000)}` }, 'bad-value'],
      [{ type: 'load', link: '#/s/1.AAAA' }, 'bad-scenario'],
      [{ type: 'load', scenario: 'interleave 1\nnonsense\n' }, 'bad-scenario'],
      [{ type: 'load', scenario: '#'.repeat(70_000) }, 'bad-value'],
      [{ type: 'set' }, 'bad-value'],
      [{ type: 'set', speed: -1 }, 'bad-value'],
      [{ type: 'set', speed: 'fast' }, 'bad-value'],
      [{ type: 'set', theme: 'blue' }, 'bad-value'],
      [{ type: 'set', highlight: 'n99' }, 'bad-value'],
      [{ type: 'set', highlight: 'n1-n1' }, 'bad-value'],
      [{ type: 'get', what: 'svg' }, 'bad-value'],
      [{ type: 'get' }, 'bad-value'],
      [{ type: 'subscribe' }, 'bad-value'],
      [{ type: 'subscribe', events: 'state' }, 'bad-value'],
      [{ type: 'subscribe', events: Array(1_000).fill('state') }, 'bad-value'],
      [{ type: 'subscribe', events: ['state', 7] }, 'bad-value'],
    ]) {
      const answer = await ask(fixture, message);
      const said = `${JSON.stringify(message).slice(0, 80)}: ${JSON.stringify(answer)}`;
      assert.deepEqual([answer.type, answer.code], ['error', code], said);
      assert.match(answer.msg, /\w/);
    }
    // An invalid id is not sent back.
    await post({ ...MESSAGE, id: { toString: 1 }, type: 'explode' });
    await page.waitForFunction(() => received.some((m) => m.type === 'error' && !('id' in m)));
    assert.deepEqual(await state(app), before);
    assert.equal(await app().getByRole('dialog').count(), 0);
    assert.ok((await received()).every(({ ns, v }) => ns === 'interleave' && v === 1));
  });

test('messages from other windows than the parent are ignored', { sandbox: 'allow-scripts' }, async (fixture) => {
  const { open, page, received } = fixture;
  const frame = await open({ query: 'embed=1&api=1', hash: START });
  // Messages from the page itself and from another frame.
  await frame.evaluate((message) => postMessage(message, '*'), { ...MESSAGE, type: 'step', id: 'self' });
  await page.evaluate((message) => {
    const other = document.createElement('iframe');
    other.srcdoc = `<script>parent.frames[0].postMessage(${JSON.stringify(message)}, '*')</script>`;
    document.body.append(other);
  }, { ...MESSAGE, type: 'step', id: 'other' });
  await page.frameLocator('iframe').nth(1).locator('body').waitFor({ state: 'attached' });
  assert.equal((await ask(fixture, { type: 'get', what: 'state' })).value.step, 0);
  assert.ok(!(await received()).some(({ id }) => id === 'self' || id === 'other'));
});

test('without api=1, the frame answers only `hello`', { sandbox: 'allow-scripts' }, async (fixture) => {
  const { open, app, received } = fixture;
  await open({ query: 'embed=1', hash: START });
  assert.deepEqual(await received(), []);
  assert.equal((await ask(fixture, { type: 'step' })).code, 'off');
  assert.equal((await ask(fixture, { type: 'get', what: 'link' })).code, 'off');
  assert.equal((await ask(fixture, { type: 'hello' })).type, 'ready');
  assert.equal((await state(app)).step, '0');
});

test('the frame reports a violated property', { sandbox: 'allow-scripts' }, async (fixture) => {
  const { open } = fixture;
  await open({ query: 'embed=1&api=1', hash: '#/g/raft-flaw-vote-not-persisted&t=0s' });
  await ask(fixture, { type: 'subscribe', events: ['check'] });
  await ask(fixture, { type: 'seek', step: 5_000 });
  const check = await waitForMessage(fixture, 'check');
  assert.match(check.name, /^[a-z_]+$/);
  assert.equal(check.ok, false);
  await ask(fixture, { type: 'seek', step: 0 });
  assert.equal((await waitForMessage(fixture, 'check', '(c) => c.ok')).name, check.name);
});

test('a slide starts playback only with autoplay=1, and stops it', { sandbox: 'allow-scripts' },
  async ({ open, app, post }) => {
    await open({ query: 'embed=1', hash: START });
    await post('slide:start');
    await button(app, 'Details').click();
    await button(app, 'Next event').click();
    assert.equal((await state(app)).status, 'paused');
    await open({ query: 'embed=1&autoplay=1', hash: START });
    await app().locator('#app[data-status=playing]').waitFor();
    await post('slide:stop');
    await app().locator('#app[data-status=paused]').waitFor();
    await post('slide:start');
    await app().locator('#app[data-status=playing]').waitFor();
  });

test('the frame reports its preferred height without a resize loop',
  { sandbox: 'allow-scripts', viewport: { width: 900, height: 500 } }, async (fixture) => {
    const { open, page, received } = fixture;
    await open({ query: 'embed=1&autosize=1&api=1', hash: START });
    await ask(fixture, { type: 'hello' });
    const { height } = await waitForMessage(fixture, 'resize');
    assert.ok(Number.isInteger(height) && height > 300 && height < 1_000, String(height));
    await page.evaluate((px) => { document.querySelector('iframe').style.height = `${px}px`; }, height);
    for (let step = 0; step < 20; step += 1) await ask(fixture, { type: 'step' });
    const all = (await received()).filter(({ type }) => type === 'resize').map((m) => m.height);
    assert.ok(all.length <= 3, `${all}`);
    assert.ok(all.every((other) => Math.abs(other - height) < 80), `${all}`);
    await page.setViewportSize({ width: 400, height: 500 });
    assert.ok((await waitForMessage(fixture, 'resize', `(m) => m.height < ${height}`)).height < height);
  });

test('Tab leaves the frame, Escape is reported, and PageDown is not captured', { sandbox: 'allow-scripts' },
  async (fixture) => {
    const { open, app, page } = fixture;
    const frame = await open({ query: 'embed=1&api=1', hash: START });
    const where = () => page.evaluate(() => document.activeElement.id || document.activeElement.tagName);
    assert.equal(await where(), 'BODY', 'nobody took the focus');
    await page.evaluate(() => {
      for (const [id, place] of [['before', 'afterbegin'], ['after', 'beforeend']]) {
        document.body.insertAdjacentHTML(place, `<button id="${id}">${id}</button>`);
      }
    });
    await ask(fixture, { type: 'hello' });
    await page.locator('#before').focus();
    await page.keyboard.press('Tab');
    // The focus changes a little later in another process.
    await page.waitForFunction(() => document.activeElement.tagName === 'IFRAME');
    await frame.evaluate(() => {
      globalThis.taken = [];
      addEventListener('keydown', (event) => event.defaultPrevented && taken.push(event.key));
    });
    for (const key of ['PageDown', 'PageUp', 'F2', 'Tab', '.']) await page.keyboard.press(key);
    assert.deepEqual(await frame.evaluate(() => globalThis.taken), ['.']);
    await app().locator('#focus-n1').click();
    await app().getByRole('menu').waitFor();
    await page.keyboard.press('Escape');
    await app().getByRole('menu').waitFor({ state: 'detached' });
    await page.keyboard.press('Escape');
    await app().locator('#focus-n1[aria-pressed=false]').waitFor();
    await page.keyboard.press('Escape');
    assert.equal((await waitForMessage(fixture, 'leave', "(m) => m.key === 'Escape'")).dir, 'up');
    // The focus arrives late from another process, so the loop may press Tab once too often.
    await page.locator('#after').evaluate((after) => { after.onkeydown = () => false; });
    let presses = 0;
    while ((await where()) === 'IFRAME' && presses < 60) {
      await page.keyboard.press('Tab');
      presses += 1;
    }
    await page.waitForFunction(() => document.activeElement.id === 'after');
  });

test('playback stops outside the viewport and resumes inside it', { sandbox: 'allow-scripts' }, async (fixture) => {
  const { open, app, page } = fixture;
  const frame = await open({ query: 'embed=1&api=1&speed=1', hash: START });
  await page.evaluate(() => document.body.insertAdjacentHTML('afterbegin', '<div style="height:3000px"></div>'));
  await ask(fixture, { type: 'play' });
  const frames = () => frame.evaluate(() => globalThis.interleave.frames());
  await page.evaluate(() => scrollTo(0, 0));
  const rests = async () => {
    const before = await frames();
    await page.waitForTimeout(300);
    return (await frames()) === before;
  };
  for (let tries = 0; !(await rests()); tries += 1) assert.ok(tries < 20, 'it never rests');
  assert.equal((await state(app)).status, 'playing');
  const { step } = await state(app);
  await page.evaluate(() => scrollTo(0, 3_000));
  await page.waitForFunction((old) => globalThis.received.some((m) => m.step > old), Number(step));
});

test('each parameter does what it says', { clock: { frameMs: 16 } }, async ({ open, app, page }) => {
  const hash = START;
  await open({ query: 'embed=1&controls=full&links=0', hash });
  assert.equal(await app().locator('.top').count(), 1);
  assert.equal(await app().getByRole('link', { name: 'Open in full' }).count(), 0);
  await open({ query: 'embed=1&panels=log,state,nonsense', hash });
  assert.deepEqual(await app().getByRole('tab').allInnerTexts(), ['Inspect', 'Events']);
  assert.equal(await app().locator('.story, .scrubber').count(), 0);
  await open({ query: 'embed=1&palette=contrast&lang=de&theme=light&motion=reduce', hash });
  const root = await page.evaluate(() => ({ ...document.documentElement.dataset }));
  assert.deepEqual([root.palette, root.theme, root.still], ['contrast', 'light', '1']);
  assert.equal(await page.evaluate(() => document.documentElement.lang), 'en');
  await open({ query: 'embed=1&autoplay=1&speed=20&loop=1', hash });
  await page.waitForFunction(() => {
    globalThis.most = Math.max(globalThis.most ?? 0, Number(document.getElementById('app').dataset.step));
    return Number(document.getElementById('app').dataset.step) < globalThis.most;
  });
  assert.equal((await state(app)).status, 'playing');
  await open({ query: 'embed=1&keys=off', hash });
  await app().locator('#focus-n1').focus();
  await page.keyboard.press('.');
  assert.equal((await state(app)).step, '0');
  await page.keyboard.press('ArrowRight');
});

test('keys work without visible controls', async ({ open, app, page }) => {
  await open({ query: 'embed=1&controls=none', hash: START });
  assert.equal(await app().locator('button:visible, a:visible').count(), 0);
  await page.keyboard.press('Tab');
  assert.match(await page.evaluate(() => document.activeElement.id), /^focus-n/);
  await page.keyboard.press('.');
  assert.equal((await state(app)).step, '1');
  await page.keyboard.press(' ');
  assert.equal((await state(app)).status, 'playing');
  await page.keyboard.press('k');
  assert.equal((await state(app)).status, 'paused');
  await page.keyboard.press('?');
  await app().getByRole('dialog', { name: 'Help' }).waitFor();
});

test('with edit=0, a run can be watched but not changed', async ({ open, app, page }) => {
  await open({ query: 'edit=0', hash: '#/g/raft-first-election&t=0.5s' });
  await more(app);
  assert.equal(await app().locator('.verbs, .knobs, .switch:enabled, .top a').count(), 0);
  assert.deepEqual(await app().getByRole('tab').allInnerTexts(),
    ['Rules', 'Inspect', 'Events', 'Properties', 'Clients']);
  const { digest } = await state(app);
  await app().locator('#focus-n1').focus();
  for (const key of ['c', 'z', 'i', 'a', 'Control+z']) await page.keyboard.press(key);
  assert.match(await app().locator('.notice').innerText(), /read-only/);
  assert.equal(await app().getByRole('dialog').count(), 0);
  await app().locator('#focus-n1').click({ button: 'right' });
  // A change of the view is not a change of the run.
  const offered = await app().getByRole('menuitem').allInnerTexts();
  assert.deepEqual(offered.filter((item) => !/^Move to…/.test(item)), []);
  await page.keyboard.press('Escape');
  await page.keyboard.press('l');
  assert.equal(await app().locator('.inspect').getByRole('group', { name: 'Actions' }).count(), 0);
  assert.equal((await state(app)).digest, digest);
  assert.equal((await state(app)).branches, '1');
  await page.keyboard.press('.');
  assert.notEqual((await state(app)).digest, digest, 'it can be stepped');
});

test('a locked frame has no link to an unlocked page', { sandbox: 'allow-scripts' },
  async (fixture) => {
    const { open, app } = fixture;
    const full = () => app().getByRole('link', { name: 'Open in full' }).getAttribute('href');
    await open({ query: 'embed=1&edit=0&api=1&controls=min&try=crash n1', hash: START });
    assert.equal(new URL(await full()).search, '?edit=0');
    assert.equal(await button(app, 'crash n1').count(), 0);
    assert.equal((await ask(fixture, { type: 'act', action: 'crash n1' })).code, 'locked');
    await open({ query: 'embed=1&edit=0&controls=full', hash: START });
    assert.equal(await button(app, 'Share').count(), 0);
    await open({ query: 'embed=1&edit=0', hash: '#/g/no-such-scenario' });
    await app().getByRole('dialog').waitFor();
    assert.equal(await app().getByRole('dialog').locator('textarea').count(), 0);
  });

test('a custom button applies its action at the time of the poster', async ({ open, app, page }) => {
  const action = encodeURIComponent('Crash the leader: crash leader');
  await open({ query: `embed=1&poster=0.5s&try=${action}`, hash: '#/g/raft-first-election' });
  assert.equal((await state(app)).time, '500000');
  await button(app, 'Crash the leader').click();
  await app().locator('#app[data-status=playing]').waitFor();
  assert.match(await page.evaluate(() => interleave.text()), /^at 500ms crash leader$/m);
  await open({ query: 'embed=1&try=crsh n1', hash: START });
  await button(app, 'crsh n1').click();
  assert.match(await app().locator('.notice').innerText(), /crash/);
  assert.equal((await state(app)).status, 'paused');
});

test('an invalid parameter is reported, and tracking parameters are ignored', async ({ open, app, axe }) => {
  await open({ query: 'theme=blue&speed=fast&utm_source=x&=&bare&%', hash: '#/g/ping-first' });
  const notice = app().locator('.notice');
  const text = await notice.innerText();
  assert.match(text, /`theme=blue`; allowed values: auto, light, dark/);
  assert.match(text, /`speed=fast`/);
  assert.doesNotMatch(text, /utm|bare/);
  assert.deepEqual(await axe(), []);
  await notice.getByRole('button', { name: 'Dismiss' }).click();
  assert.equal(await notice.count(), 0);
});

test('a broken link in a frame does not take the focus', { sandbox: 'allow-scripts' },
  async ({ open, app, page }) => {
    await open({ query: 'embed=1', hash: '#/s/1.AAAA' });
    await app().getByRole('dialog').waitFor();
    assert.equal(await page.evaluate(() => document.activeElement.tagName), 'BODY');
    await button(app, 'Keep the current run').click();
    await app().getByRole('dialog').waitFor({ state: 'detached' });
  });

test('the link to the full page keeps all interventions', async ({ open, app, page, fresh }) => {
  await open({ query: 'embed=1&edit=1', hash: '#/g/raft-first-election&t=0.5s' });
  await app().locator('#focus-n1').focus();
  await page.keyboard.press('c');
  await page.keyboard.press('.');
  await page.keyboard.press('.');
  const here = await state(app);
  const link = app().getByRole('link', { name: 'Open in full' });
  const other = await fresh();
  await other.page.goto(await link.getAttribute('href'));
  await other.page.locator(`#app[data-digest="${here.digest}"]`).waitFor();
  assert.equal(await other.page.evaluate(() => interleave.text()), await page.evaluate(() => interleave.text()));
  // While the run plays, the link is created when it is pressed.
  await page.keyboard.press('k');
  await page.waitForFunction((old) => Number(document.getElementById('app').dataset.step) > old, Number(here.step));
  const [opened] = await Promise.all([page.context().waitForEvent('page'), link.click()]);
  const later = await state(app);
  assert.equal(later.status, 'paused');
  await opened.locator(`#app[data-digest="${later.digest}"]`).waitFor();
});

/** The policy of the documentation, with the hashes of this build. */
function policy() {
  const docs = readFileSync(join(project, 'docs/guides/hosting.md'), 'utf8');
  return docs.match(/default-src[\s\S]+?worker-src .*/)[0]
    .replace(/\s+/g, ' ').replace('HASHES', scriptHashes(dist).join(' '));
}
const strict = { base: '/a/b/', headers: { 'content-security-policy': policy() } };

test('below a path and under the policy that the documentation gives', strict, async (fixture) => {
  const { open, app, page, server } = fixture;
  await open({ query: 'speed=1' });
  await more(app);
  await button(app, 'Crash the leader').click();
  await button(app, 'Share').click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    app().getByRole('link', { name: 'Download the scenario' }).click(),
  ]);
  assert.match(await read(await download.createReadStream()), /crash leader/);
  assert.ok(server.requests.every((path) => path.startsWith('/a/b/')));
});

test('the other pages of the site run under the same policy', strict, async ({ page, server }) => {
  await page.addInitScript(() => addEventListener('securitypolicyviolation', (event) => reportError(new Error(event.violatedDirective))));
  for (const path of ['course/', 'lessons/who-is-in-charge/', 'docs/', 'systems/raft/']) await page.goto(server.root + path);
  await page.frameLocator('iframe').locator('#app[data-status=playing]').waitFor();
});

test('in a sandbox under the same policy', { ...strict, sandbox: 'allow-scripts' }, async ({ open, app }) => {
  await open({ query: 'embed=1', hash: START });
  await button(app, 'Details').click();
  await button(app, 'Next event').click();
  await app().locator('#app[data-step="1"]').waitFor();
});

test('the documentation has the keys of the help', async ({ open, app, page }) => {
  await open();
  await page.keyboard.press('?');
  await app().locator('table.keys tr').first().waitFor();
  const rows = await app().locator('table.keys tr').evaluateAll((list) =>
    list.map((row) => [...row.children].map((cell) => cell.textContent)));
  assert.ok(rows.length > 20);
  const cell = (text) => text.replaceAll('|', '\\|');
  const lines = rows.map(([keys, what]) => `| ${cell(keys)} | ${cell(what)} |`);
  const table = ['| key | does |', '|---|---|', ...lines].join('\n');
  const path = join(project, 'docs/reference/embed-reference.md');
  const docs = readFileSync(path, 'utf8');
  const region = /(<!-- generated: keys -->\n)[\s\S]*?(<!-- \/generated -->)/;
  assert.match(docs, region);
  const wanted = docs.replace(region, (_, begin, end) => `${begin}${table}\n${end}`);
  if (process.env.UPDATE_EXPECT) writeFileSync(path, wanted);
  const stale = 'UPDATE_EXPECT=1 writes the table of docs/reference/embed-reference.md anew';
  assert.ok(docs === wanted || process.env.UPDATE_EXPECT, `${stale}; it should be\n${table}`);
});

for (const colorScheme of ['light', 'dark']) {
  test(`axe finds nothing in any form of the frame, ${colorScheme}`, { colorScheme },
    async ({ open, app, axe }) => {
      const hash = '#/g/raft-first-election&t=0.5s';
      for (const query of ['controls=none', 'controls=full', 'panels=state,log', 'edit=0&links=0']) {
        await open({ query: `embed=1&${query}`, hash });
        await app().locator('#stage').waitFor();
        assert.deepEqual(await axe(), [], query);
      }
    });
}

test('a lesson in a frame reports the outcome of its tasks', { sandbox: FRAMES.opaque, clock: { frameMs: 0 } }, async (fixture) => {
  const { open, app } = fixture;
  await open({ path: 'lessons/who-is-in-charge/', query: 'api=1', hash: '' });
  assert.equal((await ask(fixture, { type: 'hello' })).type, 'ready');
  const choices = app().locator('.predict .choice');
  const { steps } = JSON.parse(await app().locator('#lesson').textContent());
  await app().locator('.lesson-steps button').nth(steps.findIndex((step) => step.task.Predict)).click();
  await hearOut(app());
  await choices.first().click();
  await button(app, 'Show the result now').click();
  const outcome = await waitForMessage(fixture, 'outcome');
  assert.deepEqual([outcome.lesson, outcome.task], ['who-is-in-charge', 'prediction']);
  const current = await app().locator('.lesson-steps [aria-current=step]').getAttribute('aria-label');
  assert.ok(current.startsWith(`Step ${outcome.step} of `), current);
  const verdict = await app().locator('.predict [role=status] strong').innerText();
  assert.equal(outcome.right, verdict.startsWith('Correct'));
  assert.deepEqual([outcome.answerText, outcome.attempts, outcome.hints, outcome.shown],
    [await choices.first().innerText(), 1, 0, false]);
  const { Choices: written } = steps[outcome.step - 1].task.Predict.answers;
  assert.equal(outcome.answer, written?.findIndex(({ text }) => text === outcome.answerText) ?? 0);
});

test('the script leaves out the line numbers of Sphinx, inline and in a table', async ({ page, context, server }) => {
  const lines = ['interleave 1', 'title "Numbered"', 'ping nodes=2'];
  const inline = lines.map((line, at) => `<span class="linenos">${at + 1}</span>${line}\n`).join('');
  const table = `<table><tr><td class="linenos"><pre>1\n2\n3</pre></td><td class="code"><pre>${lines.join('\n')}</pre></td></tr></table>`;
  const blocks = [`<pre>${inline}</pre>`, table].map((it) => `<div class="highlight-interleave"><div class="highlight">${it}</div></div>`);
  const body = `<!doctype html><link rel="icon" href="data:,"><script type="module" src="embed.js"></script>${blocks.join('')}`;
  await context.route('**/notes.html', (route) => route.fulfill({ body, contentType: 'text/html' }));
  await page.goto(`${server.root}notes.html`);
  await page.locator('iframe[title^=Numbered]').nth(1).waitFor();
});
