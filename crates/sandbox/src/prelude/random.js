// `Math.random` from a seed, by Chris Doty-Humphrey's generator sfc32.

import { settings } from './host.js';

let [a, b, c, counter] = [0, 0, 0, 1];

/** @param {[number, number]} halves */
export function seedRandom([high, low]) {
  b = low | 0;
  c = high | 0;
  // Similar seeds need a few rounds to drift apart.
  for (let round = 0; round < 12; round++) next();
}

/** Has 53 random bits, so that ids made of it collide as rarely as elsewhere. */
export function random() {
  // Invariants must not change which numbers the node draws.
  if (settings.isReporting) return 0;
  return ((next() >>> 5) * 0x4000000 + (next() >>> 6)) / 0x20000000000000;
}

function next() {
  const result = (a + b + counter++) | 0;
  a = b ^ (b >>> 9);
  b = (c + (c << 3)) | 0;
  c = (((c << 21) | (c >>> 11)) + result) | 0;
  return result;
}
