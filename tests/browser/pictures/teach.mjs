// The screenshots of the guides for lecturers.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LESSON, packed, resultLink, submissions } from '../hand_ins.mjs';
import { project } from '../site.mjs';

const read = (path) => readFileSync(join(project, path), 'utf8');
const button = (page, name) => page.getByRole('button', { name, exact: true });

const GERMAN = `---
title: Zwei Leader
lang: de
question: Kann ein Cluster zwei Leader haben?
topic: Leader-Wahl
about: raft
description: Ein Leader von Raft macht eine Pause.
---

~~~scenario
interleave 1
title "Drei Server"
raft nodes=3 clients=0
seed 1
at 1s pause leader for 100ms
until 3s
~~~

## Eine Pause

~~~stage
at: 0.99s
beat: Drei Server haben [einen Leader](see: "leader") gewählt.
~~~

~~~predict
question: Der Leader pausiert für 100 ms. Was tun die anderen Server?
run to: 1.2s
choice: Sie behalten ihren Leader | all.current_term = 1
choice: Sie beginnen eine Wahl | all.current_term > 1
~~~

~~~words
${read('crates/lesson/src/language/de.txt')}~~~
`;

export const shots = [
  {
    name: 'teach-course-editor.png',
    viewport: { width: 1040, height: 620 },
    async take({ page, open }) {
      const [, course] = /title="spring-course.md"\n([^`]*)/.exec(read('docs/guides/courses.md'));
      await open('#/course');
      await button(page, 'Text').click();
      await page.locator('#lesson-markdown').fill(course);
      await button(page, 'Contents').click();
      await page.frameLocator('iframe').getByText('Who is in charge?').waitFor();
      await page.getByText('No errors').waitFor();
    },
  },
  {
    name: 'teach-grades.png',
    viewport: { width: 960, height: 704 },
    async take({ page, open }) {
      const crash = { actions: ['at 1.3s crash leader'], until: 2_300_000 };
      const lesson = { name: 'two-leaders.md', mimeType: 'text/plain', buffer: Buffer.from(LESSON) };
      await open('#/grade');
      await page.setInputFiles('#assignment-files', lesson);
      await button(page, 'Choose another').waitFor();
      await page.setInputFiles('#hand-ins-files', submissions([
        ['Ada Alpha', resultLink({ name: 'Ada' })],
        ['Bob Beta', resultLink({ name: 'Bob', solution: crash })],
        ['Cem Gamma', 'Sorry, next week.'],
      ]));
      await button(page, 'Download the CSV').waitFor();
    },
  },
  {
    name: 'teach-german.png',
    viewport: { width: 1040, height: 520 },
    async take({ page, open }) {
      // The choices are shuffled.
      await page.addInitScript(() => { Math.random = () => 0.5; });
      await open(new URL(packed('#/l/', GERMAN)).hash);
      await button(page, 'Fortsetzen').click();
      await button(page, 'Sie beginnen eine Wahl').waitFor();
      await page.mouse.move(0, 0);
    },
  },
];
