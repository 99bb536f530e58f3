// Builds the site for the npm package. npm runs this as the script `prepare`: for `npm pack`, for an
// installation from a git URL, and also when a contributor installs the tools, which needs no site.

import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';

/** Settings of the calling npm that would misdirect the build's own `npm ci`. */
const CALLERS_SETTINGS = /^npm_config_(global|location|prefix|local_prefix|omit|dry_run)$/i;

const { npm_command: command, npm_config_local_prefix: project = '.', npm_config_ignore_scripts: ignore } = process.env;
const isPacked = command === 'pack' || command === 'publish';
const isDependency = realpathSync(project) !== realpathSync('.');

// Before version 11, `npm pack --ignore-scripts` runs this script all the same.
if ((isPacked || isDependency) && ignore !== 'true') build();

function build() {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !CALLERS_SETTINGS.test(name)));
  // Standard output belongs to npm, which prints the name of the packed file there.
  const { error, status } = spawnSync('cargo', ['xtask', 'build'], { env, stdio: ['ignore', process.stderr, 'inherit'] });
  if (error) {
    console.error(
      `Building the site needs Rust, and cargo did not start: ${error.message}.\n` +
        'Install Rust from https://rustup.rs, or install a packed interleave-site-VERSION.tgz, which needs none.',
    );
  }
  process.exitCode = status ?? 1;
}
