// The downloads of a release, as someone without Rust and npm unpacks and uses them.

import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { output, program } from './command_line.mjs';
import { assert, browser, dist, project, serve, test } from './support.mjs';

/** Packs a part, and returns the folder into which its zip file was unpacked. */
async function unpacked(t, part, source) {
  const folder = mkdtempSync(join(tmpdir(), 'interleave-downloads-'));
  t.after(() => rmSync(folder, { recursive: true }));
  await output(process.execPath, ['xtask/package.mjs', part, source, folder]);
  const zip = readdirSync(folder).find((name) => name.endsWith('.zip'));
  await output('unzip', ['-q', join(folder, zip), '-d', join(folder, 'unpacked')]);
  return join(folder, 'unpacked');
}

test('the zip file of the site grades released homework below a path', async ({ t }) => {
  const host = await serve({ base: '/chair/lab/', directory: await unpacked(t, 'site', dist) });
  const page = await (await browser()).newPage({ serviceWorkers: 'block' });
  t.after(() => page.close().then(() => host.close()));
  await page.goto(`${host.root}#/grade`);
  await page.setInputFiles('#assignment-files', join(project, 'tests/data/homework/course.md'));
  await page.setInputFiles('#hand-ins-files', join(project, 'tests/data/homework/released-result.txt'));
  assert.match(await page.locator('tbody .num').innerText(), /^3 of /);
});

test('the packed command line fuzzes JavaScript without npm', async ({ t }) => {
  const folder = await unpacked(t, 'program', await program());
  const args = ['fuzz', join(project, 'crates/user_code/src/examples/echo.scenario'), '--seeds', '2'];
  const { stdout } = await promisify(execFile)(join(folder, 'interleave'), args, { cwd: folder, env: { HOME: folder } });
  assert.match(stdout, /surviv/i);
  assert.match(readFileSync(join(folder, 'licences.txt'), 'utf8'), /^wasmtime [^]*^QuickJS-NG /m);
});
