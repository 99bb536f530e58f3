// Golden tours: what a screen reader finds in the panels and dialogs, and where each control leads.
//
// A file of tests/golden/page has a scenario, and then steps, each on a line that begins with `>`. Under
// a step stands its result: the outline of a part of the page after `read`, or else the position of the
// run and the latest announcement, if they have changed. `UPDATE_EXPECT=1` writes the results.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { assert, eventually, journey, project } from './support.mjs';

const FOLDER = join(project, 'tests/golden/page');
const DESK = { viewport: { width: 1366, height: 768 }, clock: { frameMs: 0 } };

/** Finds `button Undo` by its role and name, and anything else as a CSS selector. */
function find(page, target) {
  const [, role, name] = /^([a-z]+) (.+)$/.exec(target) ?? [];
  return role ? page.getByRole(role, { name, exact: true }).first() : page.locator(target).first();
}

async function take(page, step) {
  const [, verb, target, value] = /^(\w+) (.+?)(?: := (.*))?$/.exec(step);
  if (verb === 'press') return page.keyboard.press(target);
  if (verb === 'click') return find(page, target).click();
  if (verb === 'focus') return find(page, target).focus();
  if (verb === 'fill') return find(page, target).fill(value);
  if (verb === 'choose') return find(page, target).selectOption({ label: value });
  assert.equal(verb, 'read');
}

async function resultOf({ page, server }, step) {
  if (step.startsWith('read ')) {
    const outline = await find(page, step.slice('read '.length)).ariaSnapshot();
    // The length of a link depends on the digits of the port.
    return outline.replaceAll(server.origin, '').replace(/link has \d+ characters/, 'link has … characters');
  }
  return page.locator('#app').evaluate(({ dataset: { status, step, time } }) =>
    `${status} at ${time}us, event ${step}: ${document.querySelector('#spoken').textContent}`.trim());
}

/** Returns a result once it has stopped changing. Only an update has no result to wait for. */
async function settled(read) {
  for (let last; ; await sleep(500)) {
    const result = await read();
    if (result === last) return result;
    last = result;
  }
}

for (const name of readdirSync(FOLDER)) {
  journey(`the golden tour ${name} is unchanged`, DESK, async (fixture) => {
    const [scenario, ...parts] = readFileSync(join(FOLDER, name), 'utf8').split(/^> /m);
    await fixture.open({ hash: `#/text/${encodeURIComponent(scenario)}` });
    let [updated, position] = [scenario, ''];
    for (const part of parts) {
      const [step, ...lines] = part.trim().split('\n');
      const read = () => resultOf(fixture, step);
      await take(fixture.page, step);
      const result = process.env.UPDATE_EXPECT ? await settled(read) : lines.join('\n') || position;
      await eventually(async () => assert.equal(`${step}\n${await read()}`, `${step}\n${result}`));
      updated += result === position ? `> ${step}\n` : `> ${step}\n${result}\n`;
      if (!step.startsWith('read ')) position = result;
    }
    if (process.env.UPDATE_EXPECT) writeFileSync(join(FOLDER, name), updated);
  });
}
