// The screenshots of `docs/guides/designs.md`, taken by following its steps.

const viewport = { width: 1000, height: 520 };

const button = (page, name) => page.getByRole('button', { name, exact: true });

/** Waits until an edit has been made, and the run has been computed again. */
async function edited(page, what) {
  await page.locator(`#undo[title^="Undo: ${what}"]`).waitFor({ state: 'attached' });
  await page.waitForSelector('html:not([data-status=seeking])', { state: 'attached' });
}

async function add(page, part) {
  await button(page, `Add ${part}`).click();
  await page.getByRole('heading', { name: part, exact: true }).waitFor();
}

async function connect(page, from, to) {
  await button(page, `Connect ${from} to another part`).click();
  await page.locator('#stage').getByRole('button', { name: `Connect ${from} to ${to}` }).click();
  await edited(page, `${from} calls ${to}`);
}

async function set(page, part, label, value) {
  await button(page, 'Close the form').click();
  await button(page, `Edit ${part}`).click();
  await page.getByRole('textbox', { name: label, exact: true }).fill(value);
  await page.keyboard.press('Enter');
}

async function overload({ page, root }) {
  await page.goto(root);
  await page.getByRole('link', { name: 'Design your own system' }).click();
  for (const part of ['Balancer', 'Service', 'Database']) await add(page, part);
  await connect(page, 'Users', 'Balancer');
  await connect(page, 'Balancer', 'Service');
  await connect(page, 'Service', 'Database');
  await set(page, 'Service', 'Replicas', '3');
  await edited(page, 'Service: ');
  await set(page, 'Database', 'Query time', '30ms');
  await edited(page, 'Database: ');
  await set(page, 'Users', 'Rate', '400');
  await page.getByText('400 a second').waitFor();
  await page.getByRole('slider', { name: 'Position' }).press('End');
  await page.getByText('fewer than 1 % fail: 75.4 %').waitFor();
  await page.evaluate(() => document.activeElement.blur());
}

async function compare({ page, root }) {
  await overload({ page, root });
  await button(page, 'Compare').click();
  await page.locator('#lane-second[aria-pressed=true]').waitFor();
  await add(page, 'Cache');
  await connect(page, 'Service', 'Cache');
  await page.getByText('99 % within 300 ms: 43.4 ms').waitFor();
  await page.evaluate(() => document.activeElement.blur());
  return page.getByRole('region', { name: 'Stage', exact: true });
}

export const shots = [
  { name: 'design-overloaded.png', viewport, take: overload },
  { name: 'design-compared.png', viewport: { width: 1280, height: 760 }, take: compare },
];
