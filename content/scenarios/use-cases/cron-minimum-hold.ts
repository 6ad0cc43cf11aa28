// ShedLock's `lockAtLeastFor`: the release of a quick job only shortens the lease. The minimum is longer than the
// clocks differ.
import { type Choices, code, type Scenario } from '#lib/lock/index.ts';
import { plain, standard } from '../programs/standard.ts';
import { cronWords } from '../programs/words.ts';
import { cronHosts } from './cron-two-clocks.ts';

export const minimumHold: Choices = { ...plain, task: 'charge', recheck: false, stagger: 15, patience: 0, minHold: 20 };

export const cronMinimumHold: Scenario = standard(minimumHold, {
  id: 'cron-minimum-hold',
  title: 'A cron job with a minimum holding time',
  lesson: 'clocks',
  point: 'A finishes quickly but keeps the lock for its minimum time, so B, whose clock is behind, skips the job.',
  words: { ...cronWords, fine: `held for at least ${minimumHold.minHold} s: B skips` },
  does: 'run the job of 02:00',
  says: {
    acquire: code`const ${'held'} = await lock.acquire('backup', ${'options'});`,
    work: 'await backUp();',
    write: "await db.append('backup ran');",
    release: code`await lock.release(${'held'}, { atLeastFor: ${'minHold'} });`,
  },
  outcomes: { done: 'ran the job', held: 'skipped the job' },
  groups: cronHosts,
  expect: { 'no-double-effect': 'holds', 'somebody-finishes': 'holds' },
  states: 16,
  script: [
    'A: acquire',
    'B: work',
    'deliver A→redis: SET lock A1 NX PX 30',
    'deliver redis→A: OK token 1',
    'A: work',
    'A: write',
    'deliver A→store: write 1 (token 1)',
    'deliver store→A: written 1',
    'A: release',
    'deliver A→redis: SET lock A1 IFEQ A1 PX 13',
    'deliver redis→A: OK',
    'B: acquire',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver redis→B: nil',
  ],
});
