// A client believes in its lock from the answer until it starts to release it, notices that the lease is over, or
// crashes. A paused client still believes, since it cannot check its clock. No lock that expires can guarantee this
// property; the course shows how it breaks.
import { deadline, isOver } from '../model/time.ts';
import { listed } from '../model/words.ts';
import type { Deadline, NodeId, Property, Removal, Wording, World } from '../types/index.ts';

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
  violation: (state, world, wording) => `${believersWords(state, 1, wording)}: ${causeWords(state, world, wording)}.`,
};

function believersWords(believers: readonly Believer[], holders: number, { name, hold }: Wording): string {
  const names = believers.map(({ who }) => name(who));
  if (holders > 1) return `${listed(names)} all believe they hold a permit, but there are only ${holders}`;
  const both = listed(names.slice(0, 2));
  return hold === null ? `${both} both work on the data` : `${both} both believe they hold the lock`;
}

function causeWords([first, second]: readonly Believer[], { now }: World, { name, hold }: Wording): string {
  if (!first || !second) return '';
  const a = name(first.who);
  const b = name(second.who);
  if (first.cause === 'its lock was deleted') return `another client deleted ${a}’s lock`;
  if (first.cause === 'the service ended it') return `the service ended ${a}’s lock, and ${a} does not know yet`;
  if (first.cause === 'its lease ended in a pause') return `${a}’s ${hold} ended while it was paused`;
  if (first.until === null) return `nothing kept ${b} out`;
  return isOver(first.until, now)
    ? `${a}’s ${hold} ended and ${a} has not noticed`
    : `${b} got it before ${a}’s ${hold} expired`;
}

/** The same claim for a semaphore. */
export function atMostBelievers(holders: number): Property<readonly Believer[]> {
  return {
    ...oneBeliever,
    title: `At most ${holders} clients believe that they hold a permit.`,
    holds: (state) => state.length <= holders,
    violation: (state, _, wording) => `${believersWords(state, holders, wording)}.`,
  };
}

type WithCause = { readonly believers: readonly Believer[]; readonly removed: Removal | null };

const REMOVALS = {
  evict: 'a server evicted the lock to free memory',
  break: 'the lock was broken by hand while its holder was alive',
};

/** Also remembers that a server lost the lock, which may happen before its holder has the answer. */
export function withRemovals(claim: Property<readonly Believer[]>, holders: number): Property<WithCause> {
  return {
    ...claim,
    start: { believers: claim.start, removed: null },
    observe: ({ believers, removed }, event, now) => ({
      believers: claim.observe(believers, event, now),
      removed: event.kind === 'removed' ? event.how : removed,
    }),
    holds: ({ believers }, world, ended) => claim.holds(believers, world, ended),
    violation: ({ believers, removed }, world, wording) =>
      removed === null
        ? claim.violation(believers, world, wording)
        : `${believersWords(believers, holders, wording)}: ${REMOVALS[removed]}.`,
  };
}

function change(state: readonly Believer[], id: NodeId, how: (believer: Believer) => Believer): readonly Believer[] {
  return state.some(({ who }) => who === id) ? state.map((one) => (one.who === id ? how(one) : one)) : state;
}
