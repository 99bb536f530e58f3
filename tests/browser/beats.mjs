// Goes through the pages of a step that is told in beats, and measures them.

import { setTimeout } from 'node:timers/promises';
import { assert, eventually } from './support.mjs';

const CLICK = (button) => button.click();
const DOUBLE_TAP_MS = 600;

/** Goes to the last page of the present step, and calls `look` on every page. */
export async function hearOut(lesson, press = CLICK, look = () => {}) {
  await lesson.locator('.lesson-nav').waitFor();
  const onward = lesson.locator('.telling #lesson-play');
  await look();
  while (await onward.count() > 0) {
    await press(onward);
    await look();
  }
}

export async function nextStep(lesson) {
  await hearOut(lesson);
  await lesson.locator('#lesson-next').click();
}

/** Gives some answer to a generated problem. */
export async function fillIn(lesson, press = CLICK) {
  const first = lesson.locator('.blank :is(.choice, select)').first();
  if (await lesson.locator('.blank select').count() > 0) await first.selectOption('1');
  else await press(first);
  if (await lesson.locator('#lesson-check').count() === 0) return;
  await press(lesson.locator('#lesson-check'));
  // *Continue* takes the button's place, and ignores the second half of a double tap.
  if (press !== CLICK) await setTimeout(DOUBLE_TAP_MS);
}

/** Checks that a page needs no scrolling, with text of at least 12 px and targets of 44 px. */
export const fitsPhone = (page, title) => eventually(async () => {
  const faults = await page.evaluate(() => {
    const foot = document.querySelector('.lesson-nav').getBoundingClientRect();
    const pane = document.querySelector('.lesson').getBoundingClientRect();
    const parts = '.beat, .question, #lesson-result p, .lesson :is(.choice, select), .lesson-nav :is(a, button)';
    return [...document.querySelectorAll(parts)].flatMap((element) => {
      const { top, bottom, left, right, width, height } = element.getBoundingClientRect();
      if (width <= 1) return [];
      const end = element.closest('.lesson-nav') ? innerHeight : foot.top;
      const isTarget = element.matches('a, select, button:enabled');
      const found = [
        (top < pane.top - 0.5 || bottom > end + 0.5) && `needs scrolling by ${Math.round(Math.max(bottom - end, pane.top - top))} px`,
        (left < 0 || right > innerWidth) && 'is too wide',
        parseFloat(getComputedStyle(element).fontSize) < 12 && 'is small print',
        isTarget && Math.min(width, height) < 43.5 && `is a target of ${width}×${height}`,
      ];
      return found.filter(Boolean).map((fault) => `“${element.textContent}” ${fault}`);
    });
  });
  assert.deepEqual(faults, [], `${title}: ${faults}`);
});
