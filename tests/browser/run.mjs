// Runs browser tests and prints their results: `node tests/browser/run.mjs FILE…`.

import { run } from 'node:test';
import { spec } from 'node:test/reporters';
import { fileURLToPath } from 'node:url';

// suite.mjs runs in a child process, which inherits this variable.
process.env.INTERLEAVE_TEST_FILES = JSON.stringify(process.argv.slice(2));

const stop = new AbortController();
for (const signal of ['SIGHUP', 'SIGINT', 'SIGTERM']) process.once(signal, () => stop.abort());

const suite = fileURLToPath(new URL('suite.mjs', import.meta.url));
const tests = run({ files: [suite], signal: stop.signal });
tests.on('test:fail', () => { process.exitCode = 1; });
tests.compose(new spec()).pipe(process.stdout);
