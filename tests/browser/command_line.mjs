// The command line, for tests that compare the page with it.

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { assert, project } from './support.mjs';

/** Runs a program without blocking the other tests, and returns its output. */
export async function output(file, args, input) {
  const running = promisify(execFile)(file, args, { cwd: project, maxBuffer: 64 * 1024 * 1024 });
  running.child.stdin.end(input);
  return (await running).stdout;
}

/** Returns the path of the command line. It is built, unless the suite has done that. */
export async function program() {
  if (process.env.INTERLEAVE) return process.env.INTERLEAVE;
  const build = ['build', '--locked', '--release', '--bin', 'interleave', '--message-format', 'json'];
  const messages = (await output('cargo', build)).split('\n').filter(Boolean).map((line) => JSON.parse(line));
  const found = messages.findLast(({ executable, target }) => executable && target.name === 'interleave');
  assert.ok(found, 'cargo names the program that it has built');
  return found.executable;
}
