// A clock can be wrong without a jump (failure F6). This one runs at one and a half times its speed. That is far more
// than real drift, so that the difference shows within one lease.
import type { Scenario } from '#lib/lock/index.ts';
import { failing } from '../programs/standard.ts';

export const fastServerClock: Scenario = failing('F6', {
  id: 'fast-server-clock',
  title: 'A lock server whose clock runs fast',
  lesson: 'clocks',
  point: 'The server expires the lease early and grants the lock to B while A still relies on it.',
  expect: { 'one-believer': 'violated' },
  states: 2772,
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
    'timer B: ask again',
    'deliver B→redis: SET lock B1 NX PX 30',
    'the clock of redis ticks 3 in 2',
    'deliver redis→B: nil',
    'timer B: ask again',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver redis→B: nil',
    'timer B: ask again',
    'A: write',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver A→store: write 1 (token 1)',
    'deliver redis→B: OK token 2',
  ],
});
