// Optimizes every Wasm file of a folder for size, as `wasm-opt -Oz` does. There are more than a
// hundred files, and that command would take seconds to start for each.
// Usage: node xtask/optimize.mjs DIRECTORY

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import binaryen from 'binaryen';

const folder = process.argv[2];
binaryen.setOptimizeLevel(2);
binaryen.setShrinkLevel(2);
// Inlining large functions saves bytes, but the result compresses worse.
binaryen.setOneCallerInlineMaxSize(20);
// So does code that keeps a repeated expression in a variable.
binaryen.addPassToSkip('local-cse');

for (const file of readdirSync(folder).filter((name) => name.endsWith('.wasm'))) {
  const module = binaryen.readBinary(readFileSync(join(folder, file)));
  // The second round removes what the first one has made unnecessary.
  module.optimize();
  module.optimize();
  // Instances of a generic function compress better next to each other.
  module.runPasses(['reorder-functions-by-name', 'strip-producers']);
  writeFileSync(join(folder, file), module.emitBinary());
  module.dispose();
}
