// The job is done and the lock is free again before the slower clock reaches two (failure F17). Nothing fails and the
// lease is long enough; but a lock says nothing about what has already happened.
import { code, type Scenario } from '#lib/lock/index.ts';
import { failing } from '../programs/standard.ts';
import { cronWords } from '../programs/words.ts';

export const cronHosts = { 'host 1': ['A'], 'host 2': ['B'] };

export const cronTwoClocks: Scenario = failing('F17', {
  id: 'cron-two-clocks',
  title: 'A cron job that runs twice',
  lesson: 'use-cases',
  point: 'When B’s slow clock reaches 02:00, A has already run the job and released the lock, so B runs it again.',
  words: cronWords,
  does: 'run the job of 02:00',
  says: {
    acquire: code`const ${'held'} = await lock.acquire('backup', ${'options'});`,
    read: code`const log = await db.read(${'readToken'});`,
    write: code`await db.append('backup ran'${'token'});`,
  },
  outcomes: { done: 'ran the job' },
  groups: cronHosts,
  expect: { 'no-double-effect': 'violated' },
  states: 29,
  script: [
    'A: acquire',
    'B: work',
    'deliver A→redis: SET lock A1 NX PX 30',
    'deliver redis→A: OK token 1',
    'A: read',
    'deliver A→store: read (token 1)',
    'deliver store→A: value 0',
    'A: work',
    'A: write',
    'deliver A→store: write 1 (token 1)',
    'deliver store→A: written 1',
    'A: release',
    'deliver A→redis: DELEX lock IFEQ A1',
    'deliver redis→A: deleted 1',
    'B: acquire',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver redis→B: OK token 2',
    'B: read',
    'deliver B→store: read (token 2)',
    'deliver store→B: value 1',
    'B: work',
    'B: write',
    'deliver B→store: write 2 (token 2)',
  ],
});
