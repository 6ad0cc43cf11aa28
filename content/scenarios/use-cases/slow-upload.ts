// A file is uploaded under a lock with a timeout (failure F15). The check says “still mine”, which is true, but the
// upload takes longer than the rest of the lease. Two solutions: limit the upload to the rest of the lease, and let the
// store compare tokens.
import { code, type Scenario } from '#lib/lock/index.ts';
import { failing } from '../programs/standard.ts';
import { fileWords } from '../programs/words.ts';

export const slowUpload: Scenario = failing('F15', {
  id: 'slow-upload',
  title: 'An upload that outlasts the lock',
  lesson: 'use-cases',
  point: 'A starts its upload just before its lock expires, and it arrives late and overwrites B’s file.',
  words: fileWords,
  does: 'append to a file',
  says: {
    acquire: code`const ${'held'} = await lock.acquire('report.lock', ${'options'});`,
    read: "const body = await files.read('report');",
    work: 'const next = body + line;',
    write: "await files.write('report', next);",
  },
  outcomes: { done: 'stored' },
  groups: { 'writer 1': ['A'], 'writer 2': ['B'] },
  expect: { 'no-stale-write': 'violated' },
  states: 105753,
  script: [
    'A: acquire',
    'B: acquire',
    'deliver A→redis: SET lock A1 NX PX 30',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver redis→A: OK token 1',
    'A: read',
    'deliver redis→B: nil',
    'deliver A→store: read (token 1)',
    'timer B: ask again',
    'deliver store→A: value 0 @ 23',
    'A: work',
    'A: still mine?',
    'A: write',
    'deliver B→redis: SET lock B1 NX PX 30 @ 37',
    'deliver redis→B: OK token 2',
    'B: read',
    'deliver B→store: read (token 2)',
    'deliver store→B: value 0',
    'B: work',
    'B: still mine?',
    'B: write',
    'deliver B→store: write 1 (token 2)',
    'deliver A→store: write 1 (token 1)',
  ],
});
