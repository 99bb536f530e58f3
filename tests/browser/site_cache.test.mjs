// A development build reuses the static pages, but never stale ones.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { cachedSite, writeSite } from '../../xtask/site.mjs';
import { assert, journey } from './support.mjs';

const FILES = ['Cargo.lock', 'Cargo.toml', 'build.rs', 'crates/sim/lib.rs', 'docs/concepts/load.md', 'src/site/home.js'];

journey('the site is made again after any change outside of src/ui', async ({ t }) => {
  const root = mkdtempSync(join(tmpdir(), 'interleave-site-'));
  t.after(() => rmSync(root, { recursive: true }));
  for (const file of [...FILES, 'src/ui/mod.rs']) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), '');
  }

  let [begunMs, made] = [Date.now() + 60_000, 0];
  /** Builds, with an edit just after the last build began. Returns whether the site was made. */
  async function buildAfter(edited, template = 'template') {
    if (edited) utimesSync(join(root, edited), new Date(), new Date(begunMs + 2_000));
    begunMs += 10_000;
    const [program, before] = [`program-${begunMs}`, made];
    const make = async () => ({ program, pages: ++made, files: new Map([['a/index.html', Buffer.from(`é ${program}`)]]) });
    writeSite(await cachedSite({ root, cache: join(root, 'cache'), template, begunMs }, make), root, program);
    assert.equal(readFileSync(join(root, 'a/index.html'), 'utf8'), `é ${program}`);
    return made > before;
  }

  assert.equal(await buildAfter(), true);
  assert.equal(await buildAfter('src/ui/mod.rs'), false);
  for (const edited of [...FILES, 'crates/sim']) assert.equal(await buildAfter(edited), true, edited);
  assert.equal(await buildAfter(), false);
  assert.equal(await buildAfter(undefined, 'another template'), true);
});
