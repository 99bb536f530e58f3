// The screenshots for learners: the switch of a rule, and a practice problem.

export const shots = [
  {
    name: 'majority-rule.png',
    viewport: { width: 1280, height: 600 },
    async take({ page, open }) {
      await open('#/g/raft-first-election&t=0s');
      await page.getByRole('button', { name: 'Details', exact: true }).click();
      await page.getByRole('button', { name: 'When a vote arrives' }).click();
      await page.getByRole('switch', { name: 'Become the leader only' }).waitFor();
      await page.mouse.move(0, 0);
      return page.getByRole('complementary', { name: 'Panels' });
    },
  },
  {
    name: 'practice.png',
    viewport: { width: 960, height: 520 },
    async take({ page, open }) {
      await open('#/practice/raft-winners/17');
      await page.getByRole('button', { name: 'Step 2 of 3' }).click();
      await page.locator('#node-n5').waitFor();
      await page.mouse.move(0, 0);
    },
  },
];
