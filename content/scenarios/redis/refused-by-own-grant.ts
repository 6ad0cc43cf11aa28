// The lock was granted, but the answer is lost (failure F7). If the client just asks again, its own lock refuses it.
// The solution is to check whose lock it is: the value of the key is A's own.
import type { Scenario } from '#lib/lock/index.ts';
import { failing } from '../programs/standard.ts';

export const refusedByOwnGrant: Scenario = failing('F7', {
  id: 'refused-by-own-grant',
  title: 'A client blocked by its own lock',
  lesson: 'lost-replies',
  point:
    'The reply to A’s acquire is lost, so A does not know that it has the lock, and its own key blocks everyone until it expires.',
  expect: { 'nobody-stuck': 'violated', 'one-believer': 'holds' },
  states: 271,
  script: [
    'A: acquire',
    'B: acquire',
    'deliver A→redis: SET lock A1 NX PX 30',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver redis→B: nil',
    'lose redis→A: OK token 1',
    'timer A: no answer',
    'timer A: ask again',
    'deliver A→redis: SET lock A1 NX PX 30',
    'deliver redis→A: nil',
    'timer B: ask again',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver redis→B: nil',
    'timer A: ask again',
    'deliver A→redis: SET lock A1 NX PX 30',
    'deliver redis→A: nil',
    'timer B: ask again',
  ],
});
