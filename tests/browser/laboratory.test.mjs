// The laboratory around the stage: Details, the header, the rules and the knobs.

import { waitForAddress } from './clock.mjs';
import { assert, eventually, journey, more, test } from './support.mjs';

const PING = `interleave 1
ping nodes=3
network delay=10ms
given n2 name Bob
say 0s "First."
say 150ms "Second."
at 400ms crash n3
until 500ms
`;
const hash = `#/text/${encodeURIComponent(PING)}`;
const PHONE = { viewport: { width: 390, height: 800 }, hasTouch: true };

const button = (app, name) => app().getByRole('button', { name, exact: true });
const text = (page) => page.evaluate(() => interleave.text());
const caption = (app) => app().locator('#narration p').innerText();
const time = (app) => app().locator('#app').getAttribute('data-time').then(Number);
const seek = (app, ms) => app().locator('#scrubber').fill(String(ms * 1_000));

journey('Details open the further controls, whose keys always work, and are remembered', { simple: true }, async ({ open, app, page }) => {
  await open({ hash });
  const further = app().locator('#transport, .side');
  assert.equal(await further.count(), 0);
  await page.keyboard.press('.');
  assert.equal(await time(app), 100_000);
  await button(app, 'Details').click();
  await button(app, 'Next event').click();
  assert.equal(await time(app), 110_000);

  await open({ hash, query: 'embed=1' });
  assert.equal(await further.count(), 0);
  await open({ hash });
  assert.equal(await further.count(), 2);
  await button(app, 'Details').click();
  await open({ hash });
  assert.equal(await further.count(), 0);
  await open({ hash, query: 'panels=log,state' });
  assert.deepEqual(await app().getByRole('tab').allInnerTexts(), ['Inspect', 'Events']);
});

test('the scrubber spans the whole scenario before it has run', async ({ open, app, page }) => {
  await open({ hash });
  assert.equal(await app().locator('#scrubber').getAttribute('max'), '500000');
  assert.equal(await app().locator('.guide .clock').innerText(), '0.000 s of 0.5 s');
  assert.equal(await app().locator('#marks .says').count(), 2);
  const { x, y, width, height } = await app().locator('#marks .fault').boundingBox();
  await page.mouse.click(x + width / 2, y + height / 2);
  await app().locator('#node-n3[data-up=false]').waitFor();
  assert.equal(await time(app), 400_000);
  assert.equal(await app().locator('#marks .fault').count(), 1);
});

test('the header leads to the systems and home, and Back returns', async ({ open, app, page }) => {
  await open({ hash: '#/g/ping-first&t=0.2s' });
  await app().getByRole('link', { name: 'Systems' }).click();
  await page.getByRole('heading', { level: 1, name: 'All systems' }).waitFor();
  await page.goBack();
  await page.locator('html[data-place=lab] #app[data-time="200000"]').waitFor();
  assert.equal(await app().getByRole('link', { name: 'Course' }).getAttribute('href'), './course/');
  await app().getByRole('link', { name: 'Interleave' }).click();
  await page.locator('html[data-place=home]').waitFor();
});

for (const storage of [undefined, 'blocked']) {
  test(`the theme switch works${storage ? ' without storage' : ', and is remembered'}`, { storage, simple: true },
    async ({ open, app, page }) => {
      const paper = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
      const dark = app().getByRole('switch', { name: 'Dark mode', includeHidden: true });
      await open({ hash });
      await app().locator('#menu').click();
      await dark.click();
      assert.deepEqual([await paper(), await dark.isChecked()], ['rgb(19, 21, 24)', true]);
      await open({ hash });
      assert.equal(await dark.isChecked(), !storage);
      await open({ hash, query: 'theme=light' });
      assert.equal(await paper(), 'rgb(255, 255, 255)');
    });
}

test('the rules that have just fired are open and lit, with their values', async ({ open, app }) => {
  await open({ hash });
  assert.equal(await app().getByRole('tab').first().innerText(), 'Rules');
  const opened = app().locator('.rules [aria-expanded=true]');
  await seek(app, 115);
  assert.deepEqual(await opened.allInnerTexts(), ['When a question arrives']);
  assert.match(await app().locator('.rule-group.now .source').innerText(), /^Bob, 0\.110 s/);
  await seek(app, 125);
  assert.deepEqual(await opened.allInnerTexts(), ['When an answer arrives']);
  assert.equal(await app().locator('.rules .lit small').innerText(), 'answer to question 1');
  await button(app, 'When a question is due').click();
  assert.equal(await opened.count(), 2);
  assert.equal(await app().locator('.rules .lit').count(), 1);
});

journey('a rule is switched off to see why it exists, and on again', async ({ open, app, page, axe }) => {
  await open({ hash });
  await seek(app, 160);
  await button(app, 'When a question arrives').click();
  const rule = app().getByRole('switch', { name: 'Answer with the same number.' });
  await rule.focus();
  await page.keyboard.press('Space');
  await app().locator('.rules .off').waitFor();
  assert.match(await text(page), /^flaw answer_unasked$/m);
  assert.equal(await caption(app), 'Answer 2 arrived, but no question has that number.');
  assert.deepEqual(await axe(), []);
  await page.keyboard.press('Space');
  await app().locator('.rules .off').waitFor({ state: 'detached' });
  assert.deepEqual([await text(page), await caption(app), await time(app)], [PING, 'Second.', 160_000]);
});

test('the switch of a feature that is off does not look on', async ({ open, app }) => {
  await open({ hash: '#/g/microservices-slow-service' });
  await app().getByRole('tab', { name: 'Rules' }).click();
  const group = app().getByRole('button', { name: 'When a job needs another service' });
  if (await group.getAttribute('aria-expanded') !== 'true') await group.click();
  const rule = app().getByRole('switch', { name: 'With bulkheads' });
  await app().getByText('The switch has no effect without bulkheads=on.').waitFor();
  assert.deepEqual([await rule.getAttribute('aria-checked'), await rule.isDisabled()], ['false', true]);
});

journey('a knob works by key, and the link keeps it', async ({ open, app, page }) => {
  await open({ hash });
  const knob = app().getByRole('slider', { name: 'Time between questions' });
  await knob.focus();
  await page.keyboard.press('ArrowRight');
  await eventually(async () => assert.match(await text(page), /^ping nodes=3 interval=300ms$/m));
  await waitForAddress(page);
  await open({ hash: new URL(page.url()).hash });
  assert.equal(await knob.getAttribute('aria-valuetext'), '300ms');
});

test('a choice among words is a list', async ({ open, app, page }) => {
  await open({ hash: '#/g/mvcc-lost-update' });
  await app().getByRole('combobox', { name: 'Isolation level' }).selectOption({ label: 'snapshot' });
  await eventually(async () => assert.match(await text(page), /level=snapshot/));
});

test('a knob works by touch, and undo takes it back', PHONE, async ({ open, app, page }) => {
  await open({ hash });
  const knob = app().getByRole('slider', { name: 'Time between questions' });
  await knob.tap({ position: { x: 4, y: 16 } });
  await eventually(async () => assert.match(await text(page), /interval=10ms/));
  await button(app, 'Undo').tap();
  await eventually(async () => assert.equal(await knob.getAttribute('aria-valuetext'), '100ms'));
  await more(app);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
});

journey('the events use names and sentences', async ({ open, app }) => {
  await open({ hash });
  await seek(app, 450);
  await app().getByRole('tab', { name: 'Events' }).click();
  await app().locator('.events').getByText('Bob receives Ping from n1').first().waitFor();
  assert.equal(await app().locator('.events .action .what').innerText(), 'n3 crashes');
});
