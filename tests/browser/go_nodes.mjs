// Builds the nodes in `tests/nodes/go`, and tests them with the command line.

import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { project } from './site.mjs';

const FOLDER = join(project, 'target/browser/nodes');

/** The reason to skip what needs them, if there is one. */
export const missing = !spawnSync('go', ['tool', 'dist', 'list']).stdout?.includes('wasip1') && 'Go 1.21 or later is not installed';

/** Returns the path of `go` or `go.wasm`. */
export function build(name) {
  const env = { ...process.env, CGO_ENABLED: '0', ...(name.endsWith('.wasm') && { GOOS: 'wasip1', GOARCH: 'wasm' }) };
  execFileSync('go', ['build', '-buildvcs=false', '-o', join(FOLDER, name)], { cwd: join(project, 'tests/nodes/go'), env });
  return join(FOLDER, name);
}

/** Returns the JSON of `interleave test`. */
export function tested(program, bin, flags) {
  const words = flags.split(' ');
  const output = join(FOLDER, `${words[1]}.html`);
  return JSON.parse(spawnSync(program, ['test', '--seed', '1', '--json', '--bin', bin, '--output', output, ...words]).stdout);
}
