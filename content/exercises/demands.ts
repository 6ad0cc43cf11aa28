// What the exercises demand, in words and as goals. Exercises share their demands, so that none gives its bug away.
import type { Goal } from '#lib/code/question.ts';

const everyLock =
  'Free the lock after the work or a crash, and never extend or delete another client’s lock. Clients may pause, ' +
  'and their clocks may jump.';

export const leaseTask = `Allow one holder until its lease ends. ${everyLock}`;

const renewAndFence =
  'Keep the lock during work that outlasts the lease, and give the work a token that rises with each grant.';

export const fencingTask = `${renewAndFence} ${everyLock}`;

// No lease keeps a paused holder from working, so under a pause only what it does to the lock is judged.
const leaseGoals: readonly Goal[] = [
  { trouble: 'none', guarantee: 'one-believer' },
  { trouble: 'none', guarantee: 'only-owner-releases' },
  { trouble: 'none', guarantee: 'nobody-stuck' },
  { trouble: 'crash', guarantee: 'nobody-stuck' },
  { trouble: 'crash', guarantee: 'one-believer' },
  { trouble: 'pause', guarantee: 'only-owner-releases' },
  { trouble: 'pause', guarantee: 'only-owner-renews' },
  { trouble: 'clockJump', guarantee: 'one-believer' },
];

export const fencingGoals: readonly Goal[] = [
  { trouble: 'none', guarantee: 'one-believer' },
  { trouble: 'none', guarantee: 'rising-tokens' },
  { trouble: 'longWork', guarantee: 'one-believer' },
  { trouble: 'pause', guarantee: 'rising-tokens' },
  { trouble: 'pause', guarantee: 'no-stale-write' },
  ...leaseGoals.slice(1),
  { trouble: 'clockJump', guarantee: 'rising-tokens' },
];

/** All goals, starting with the one that shows the exercise's point. */
export const goalsFrom = (first: Goal, goals: readonly Goal[] = leaseGoals): readonly Goal[] => [
  first,
  ...goals.filter(({ trouble, guarantee }) => trouble !== first.trouble || guarantee !== first.guarantee),
];
