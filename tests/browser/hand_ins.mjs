// Result links and archives for the tests and the benchmark of grading, written without the program.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32, deflateRawSync } from 'node:zlib';
import { project } from './site.mjs';

/** A lesson with a prediction, whose first choice is right, and an exercise. */
export const LESSON = readFileSync(join(project, 'tests/releases/homework/lesson.md'), 'utf8');
export const FINGERPRINT = '16a8fd6003b4ac7d';
/** An attempt that solves the exercise. */
export const SOLUTION = { actions: ['at 1.2s/1 isolate leader'], until: 2_200_000 };

/** Packs a text as `crates/scenario/src/link/mod.rs` describes it. */
export function packed(prefix, text) {
  const body = deflateRawSync(text);
  const length = body.length < 128 ? [body.length] : [(body.length & 127) | 128, body.length >> 7];
  const sum = numbers([4, crc32(`\0\0\0\0${text}`)]);
  const payload = Buffer.concat([Buffer.from(length), sum, Buffer.from([0]), body]);
  return `https://lab.example/${prefix}1.${payload.toString('base64url')}`;
}

/** The result link of a student who has finished LESSON. */
export function resultLink({ name = '', answer = 0, solution = SOLUTION, revisions = [] } = {}) {
  const record = { title: '', answer: null, solution: null, words: [], right: true, attempts: 1, hints: 0, shown: false };
  const records = [{ ...record, step: 0, answer }, { ...record, step: 1, solution }];
  const results = { title: 'Two leaders', fingerprint: FINGERPRINT, name, finished: true, records, revisions };
  return packed('#/result/', JSON.stringify(results));
}

/** A platform's zip file with a folder for each student, given pairs of a name and a text. */
export function submissions(students) {
  const [parts, directory] = [[], []];
  let offset = 0;
  for (const [place, [student, text]] of students.entries()) {
    const name = Buffer.from(`${student}_${1000 + place}_assignsubmission_onlinetext/onlinetext.html`);
    const content = Buffer.from(`<!DOCTYPE html><html><body><p>${text}</p></body></html>`);
    const body = deflateRawSync(content);
    // Version 2.0, names in UTF-8, deflate, the first of January 1980.
    const common = numbers([2, 20], [2, 0x800], [2, 8], [2, 0], [2, 33], [4, crc32(content)],
      [4, body.length], [4, content.length], [2, name.length], [2, 0]);
    const entry = Buffer.concat([numbers([4, 0x04034b50]), common, name, body]);
    directory.push(numbers([4, 0x02014b50], [2, 20]), common, Buffer.alloc(10), numbers([4, offset]), name);
    parts.push(entry);
    offset += entry.length;
  }
  const central = Buffer.concat(directory);
  const count = [2, students.length];
  const end = numbers([4, 0x06054b50], [4, 0], count, count, [4, central.length], [4, offset], [2, 0]);
  return { name: 'submissions.zip', mimeType: 'application/zip', buffer: Buffer.concat([...parts, central, end]) };
}

/** The zip file of a class in which no two attempts are equal, so that each must be replayed. */
export function classOf(size) {
  return submissions(Array.from({ length: size }, (_, student) => {
    const solution = { actions: [`at ${1_300_000 + student}us isolate leader`], until: 2_300_000 };
    return [`Student ${student}`, resultLink({ name: `s${student}`, answer: student % 2, solution })];
  }));
}

/** Little-endian numbers, each given with its size in bytes. */
function numbers(...fields) {
  return Buffer.concat(fields.map(([size, value]) => {
    const bytes = Buffer.alloc(size);
    bytes.writeUIntLE(value, 0, size);
    return bytes;
  }));
}
