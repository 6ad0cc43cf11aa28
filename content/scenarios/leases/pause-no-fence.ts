// One pause is enough, although the client checks its lease just before it writes: the pause comes after the check.
// Only A is paused. Both clients run the same program, so pausing B would find the same again.
import type { Choices, Scenario } from '#lib/lock/index.ts';
import { addOne, quiet } from '../programs/increment.ts';
import { standard } from '../programs/standard.ts';

export const onePause: Choices = {
  ...quiet,
  faults: [{ kind: 'pause', atMost: 1, target: 'A', lasts: 60 }],
  maxStates: 1_000_000,
};

export const pauseNoFence: Scenario = standard(onePause, {
  outline: addOne,
  id: 'pause-no-fence',
  title: 'A paused holder, no fencing',
  lesson: 'fencing',
  point: 'A freezes until its lock has expired, then wakes up and overwrites B’s update.',
  expect: {
    'one-believer': 'violated',
    'no-stale-write': 'violated',
    'no-lost-update': 'violated',
    'one-holder': 'holds',
  },
  states: 17_426,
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
    'pause A for 60 ms',
    'timer B: ask again',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver redis→B: OK token 2',
    'B: read',
    'deliver B→store: read (token 2)',
    'deliver store→B: value 0',
    'B: work',
    'B: still mine?',
    'B: write',
    'deliver B→store: write 1 (token 2)',
    'deliver store→B: written 1',
    'B: release',
    'deliver B→redis: DELEX lock IFEQ B1',
    'deliver redis→B: deleted 1',
    'A: write',
    'deliver A→store: write 1 (token 1)',
  ],
});
