// Runs the tests of the files that run.mjs names, several at once. They share a process and a
// browser, because loading Playwright takes longer than most tests.

import { availableParallelism } from 'node:os';
import { describe, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { collectTests } from './support.mjs';

// The extra test uses the time in which the others wait. One process cannot drive many more than 8.
const concurrency = Math.min(availableParallelism() + 1, 8);

const tests = collectTests();
for (const file of JSON.parse(process.env.INTERLEAVE_TEST_FILES)) await import(pathToFileURL(file));

describe('browser tests', { concurrency }, () => {
  for (const definition of tests) test(...definition);
});
