// ESLint checks every script except those that are older than this check: xtask/unlinted.json.
// jsconfig.json checks the types of the same scripts, except tests.

import { readFileSync } from 'node:fs';
import js from '@eslint/js';
import globals from 'globals';

/** @type {string[]} */
const unlinted = JSON.parse(readFileSync(new URL('xtask/unlinted.json', import.meta.url), 'utf8'));

/** @type {import('eslint').Linter.Config[]} */
export default [
  { ignores: ['**/target/', '**/dist/', ...unlinted] },
  js.configs.recommended,
  { languageOptions: { globals: globals.node } },
  { files: ['crates/**', 'src/**', 'static/**', 'examples/*/**'], languageOptions: { globals: globals.browser } },
  // The code of nodes, whose interface crates/sandbox/src/prelude defines.
  { files: ['tests/data/code/**', 'tests/releases/code/**'], languageOptions: { globals: { node: 'readonly' } } },
  { files: ['static/boot.js'], languageOptions: { sourceType: 'script' } },
  {
    // Tests pass functions to the browser, where the page defines `interleave`.
    files: ['tests/browser/**'],
    languageOptions: { globals: { ...globals.browser, interleave: 'readonly' } },
  },
];
