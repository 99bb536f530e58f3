// The screenshots of the guides to Maelstrom programs, client histories and logs.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, tested } from '../go_nodes.mjs';
import { project } from '../site.mjs';

const PROGRAM = process.env.INTERLEAVE ?? join(project, 'target/debug/interleave');

/** Drops the file that a guide shows under this name onto the laboratory. */
async function dropExample({ page, open }, guide, name) {
  const text = readFileSync(join(project, `docs/guides/${guide}.md`), 'utf8').split(`title="${name}"\n`)[1].split('```')[0];
  await open('#/g/ping-first');
  await page.evaluate(([called, content]) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], called));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, [name, text]);
}

export const shots = [
  {
    name: 'maelstrom-report.png',
    viewport: { width: 800, height: 600 },
    // This node has the same bug as the guide's program, and needs no library from the network.
    async take({ page }) {
      const { report } = tested(PROGRAM, build('go.wasm'), '-w unique-ids --node-count 3 --nemesis crash unique-ids wrong');
      await page.goto(pathToFileURL(report).href);
      return page.locator('#sheet-1');
    },
  },
  {
    name: 'stale-read.png',
    viewport: { width: 800, height: 900 },
    async take(fixture) {
      await dropExample(fixture, 'client-histories', 'stale-read.edn');
      const timeline = fixture.page.getByRole('group', { name: 'Timeline of the contradicting calls' });
      await timeline.evaluate((chart) => { chart.style.padding = '12px'; });
      return timeline;
    },
  },
  {
    name: 'imported-log.png',
    viewport: { width: 800, height: 760 },
    async take(fixture) {
      const { page } = fixture;
      await dropExample(fixture, 'traces', 'shop.log');
      await page.getByRole('button', { name: 'Show the diagram' }).click();
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      return page.locator('.spacetime', { hasText: 'bank' });
    },
  },
];
