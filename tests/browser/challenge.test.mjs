// Design challenges: a reader solves one with the editor, and meets its rules.

import { hearOut } from './beats.mjs';
import { assert, eventually, journey, ready, test } from './support.mjs';

const WIDE = { viewport: { width: 1366, height: 768 } };
const PHONE = { viewport: { width: 390, height: 760 }, hasTouch: true, isMobile: true };

const button = (page, name) => page.getByRole('button', { name, exact: true });
const card = (page, part) => page.locator(`#stage .halo[aria-label^="${part}"]`).first();
const says = (page, selector, words) => eventually(async () => assert.match(await page.locator(selector).innerText(), words));

async function visit({ page, server }, path) {
  await page.goto(`${server.root}lessons/${path}`);
  await ready(page);
  await page.locator('#lesson-machines').waitFor();
}

for (const [define, name, screen, press] of [
  [journey, 'mouse', WIDE, (it) => it.click()],
  [test, 'touch', PHONE, (it) => it.tap()],
]) {
  define(`a challenge is solved with the editor by ${name}`, screen, async (fixture) => {
    const { page } = fixture;
    await visit(fixture, 'design-for-load/');
    await says(page, '#lesson-machines', /2 of at most 4/);
    assert.equal(await button(page, 'Add Queue').count(), 0);

    await press(button(page, 'Add Cache'));
    await press(button(page, 'Connect from App'));
    await press(button(page, 'Close the form'));
    await says(page, '#lesson-machines', /3 of at most 4/);
    await press(button(page, 'Test the design'));
    await says(page, '#lesson-result', /load\.errors < 1%.*App server has become the bottleneck/s);

    await press(card(page, 'App'));
    await press(button(page, 'More Replicas'));
    await press(page.getByText('Fixed settings'));
    const workers = page.getByRole('textbox', { name: 'Workers', exact: true });
    await workers.fill('500');
    await workers.press('Enter');
    await says(page, '.design-refusal', /you cannot change “Workers” of App/);
    await press(button(page, 'Close the form'));
    await says(page, '#lesson-result', /^$/);

    await press(button(page, 'Test the design'));
    await says(page, '#lesson-result strong', /^Done/);
    await page.reload();
    await ready(page);
    await press(page.locator('.lesson-steps button').last());
    await hearOut(page, press);
    await says(page, '.hand-in summary', /1 of 2/);
  });
}

test('a failed test shows the crash, and a solution that is shown does not count', WIDE, async (fixture) => {
  const { page } = fixture;
  await visit(fixture, 'design-for-failure/');
  for (let presses = 0; presses < 4; presses += 1) await button(page, 'Add an App server').click();
  await says(page, '#lesson-machines.wrong', /6 of at most 5/);
  await button(page, 'Test the design').click();
  await says(page, '#lesson-result', /6 machines, and the limit is 5/);

  await button(page, 'Start again').click();
  await says(page, '#lesson-machines', /2 of/);
  await button(page, 'Test the design').click();
  await says(page, '#lesson-result', /fails when App crashes/);
  assert.match(await card(page, 'App').getAttribute('aria-label'), /crashed|down/);

  for (let hints = 0; hints < 3; hints += 1) await button(page, 'Give me a hint').click();
  await button(page, 'Show me how').click();
  await says(page, '#lesson-result strong', /does not count as solved/);
  await says(page, '#lesson-machines', /4 of/);
});

test('the test of a challenge is in view, although its options fill the column', WIDE, async (fixture) => {
  const { page } = fixture;
  await visit(fixture, 'challenge-design/');
  await eventually(async () => {
    const { x, y } = await page.locator('#lesson-test').boundingBox();
    assert.equal(await page.evaluate((at) => document.elementFromPoint(...at)?.id, [x + 15, y + 15]), 'lesson-test');
  });
});
