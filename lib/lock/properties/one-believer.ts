// A client believes in its lock from the answer until it starts to release it, notices that the lease is over, or
// crashes. A paused client still believes, since it cannot check its clock. No lock that expires can guarantee this
// property; the course shows how it breaks.
import { deadline, isOver } from '../model/time.ts';
import { listed } from '../model/words.ts';
import type { Deadline, NodeId, Property, Removal } from '../types/index.ts';

type Believer = {
  readonly who: NodeId;
  readonly until: Deadline | null;
  readonly cause: 'its lease ended in a pause' | 'its lock was deleted' | 'the service ended it' | null;
};

export const oneBeliever: Property<readonly Believer[]> = {
  id: 'one-believer',
  title: 'At most one client believes that it holds the lock.',
  kind: 'always',
  start: [],
  observe(state, event) {
    switch (event.kind) {
      case 'answered': {
        if (!event.result.ok || event.op === 'release') return state;
        const until = event.result.validUntil && deadline(event.result.validUntil);
        if (event.op === 'extend') return change(state, event.who, (believer) => ({ ...believer, until }));
        return [...state.filter(({ who }) => who !== event.who), { who: event.who, until, cause: null }];
      }
      case 'left':
      case 'crashed':
        return state.some(({ who }) => who === event.who) ? state.filter(({ who }) => who !== event.who) : state;
      case 'paused':
        return change(state, event.who, (believer) => {
          const { until } = believer;
          const inPause = until !== null && !isOver(until, event.from) && isOver(until, event.until);
          return inPause ? { ...believer, cause: 'its lease ended in a pause' } : believer;
        });
      case 'freed':
        // If the lease has expired, `until` already says why.
        return change(state, event.whose, (believer) => {
          if (!event.rightful) return { ...believer, cause: 'its lock was deleted' };
          return event.by === null && believer.until === null
            ? { ...believer, cause: 'the service ended it' }
            : believer;
        });
      default:
        return state;
    }
  },
  holds: (state) => state.length <= 1,
  violation([first, second], world) {
    if (!first || !second) return '';
    const a = first.who;
    const both = `${a} and ${second.who} both believe they hold the lock`;
    if (first.cause === 'its lock was deleted') return `${both}: another client deleted ${a}’s lock.`;
    if (first.cause === 'the service ended it')
      return `${both}: the service ended ${a}’s lock, and ${a} does not know yet.`;
    if (first.cause === 'its lease ended in a pause') return `${both}: ${a}’s lease ended while it was paused.`;
    if (first.until === null) return `${both}: nothing kept ${second.who} out.`;
    if (isOver(first.until, world.now)) return `${both}: ${a}’s lease ended and ${a} has not noticed.`;
    return `${both}: ${second.who} got it before ${a}’s lease expired.`;
  },
};

/** The same claim for a semaphore. */
export function atMostBelievers(holders: number): Property<readonly Believer[]> {
  return {
    ...oneBeliever,
    title: `At most ${holders} clients believe that they hold a permit.`,
    holds: (state) => state.length <= holders,
    violation: (state) =>
      `${listed(state.map(({ who }) => who))} all believe they hold a permit, but there are only ${holders}.`,
  };
}

type WithCause = { readonly believers: readonly Believer[]; readonly removed: Removal | null };

const REMOVALS = {
  evict: 'a server evicted the lock to free memory',
  break: 'the lock was broken by hand while its holder was alive',
};

/** Also remembers that a server lost the lock, which may happen before its holder has the answer. */
export function withRemovals(claim: Property<readonly Believer[]>): Property<WithCause> {
  return {
    ...claim,
    start: { believers: claim.start, removed: null },
    observe: ({ believers, removed }, event, now) => ({
      believers: claim.observe(believers, event, now),
      removed: event.kind === 'removed' ? event.how : removed,
    }),
    holds: ({ believers }, world, ended) => claim.holds(believers, world, ended),
    violation({ believers, removed }, world) {
      const words = claim.violation(believers, world);
      return removed === null ? words : words.replace(/(: .*|\.)$/, `: ${REMOVALS[removed]}.`);
    },
  };
}

function change(state: readonly Believer[], id: NodeId, how: (believer: Believer) => Believer): readonly Believer[] {
  return state.some(({ who }) => who === id) ? state.map((one) => (one.who === id ? how(one) : one)) : state;
}
