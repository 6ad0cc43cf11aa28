// The same pause with a release that compares the value first: `DELEX lock IFEQ A1`, or a Lua script before Redis 8.4.
// That is one atomic step; between a GET and a DEL the lock could change hands. The answer 0 tells the client that it
// had lost the lock.
import { code, type Scenario } from '#lib/lock/index.ts';
import { addOne } from '../programs/increment.ts';
import { standard } from '../programs/standard.ts';
import { shortPause } from './blind-delete.ts';

export const safeDelete: Scenario = standard(shortPause, {
  outline: addOne,
  says: { release: code`await redis.delex('lock', { ifeq: ${'held'}.value });` },
  id: 'safe-delete',
  title: 'Release by compare-and-delete',
  lesson: 'redis',
  point: 'A wakes up late, and its release deletes nothing, because the key now has B’s value.',
  expect: { 'only-owner-releases': 'holds' },
  states: 12_048,
  script: [
    'A: acquire',
    'B: acquire',
    'deliver A→redis: SET lock A1 NX PX 30',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver redis→A: OK token 1',
    'deliver redis→B: nil',
    'A: read',
    'deliver A→store: read (token 1)',
    'deliver store→A: value 0',
    'A: work',
    'A: still mine?',
    'A: write',
    'deliver A→store: write 1 (token 1)',
    'deliver store→A: written 1',
    'pause A for 30 ms',
    'timer B: ask again',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver redis→B: OK token 2',
    'B: read',
    'deliver B→store: read (token 2)',
    'deliver store→B: value 1',
    'B: work',
    'A: release',
    'B: still mine?',
    'B: write',
    'deliver A→redis: DELEX lock IFEQ A1',
    'deliver B→store: write 2 (token 2)',
    'deliver redis→A: deleted 0',
  ],
});
