// The answer to a release was lost, so the client sends it again (failure F8). It deletes the lock by its name, and by
// then the lock belongs to another client.
import type { Scenario } from '#lib/lock/index.ts';
import { failing } from '../programs/standard.ts';

export const releaseSentTwice: Scenario = failing('F8', {
  id: 'release-sent-twice',
  title: 'A release that is sent twice',
  lesson: 'lost-replies',
  point: 'The reply to A’s DEL is lost, so A retries and deletes the lock that B now holds.',
  expect: { 'only-owner-releases': 'violated' },
  states: 543,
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
    'timer B: ask again',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver redis→B: nil',
    'A: write',
    'timer B: ask again',
    'deliver A→store: write 1 (token 1)',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver store→A: written 1',
    'A: release',
    'deliver redis→B: nil',
    'deliver A→redis: DEL lock',
    'lose redis→A: deleted 1',
    'timer A: no answer',
    'timer B: ask again',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver A→redis: DEL lock',
  ],
});
