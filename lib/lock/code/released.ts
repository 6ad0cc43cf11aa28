// Part of `nobody-stuck` for code that means to release its lock. If no fault has struck, a client that has finished
// must not keep others waiting until its lease ends.
import { isFault } from '../faults/fault.ts';
import { deadline, isOver, later } from '../model/time.ts';
import type { Deadline, Instant, Ms, NodeId, Property } from '../types/index.ts';

/** The code need not await its release. */
export const MAX_RELEASE_TICKS: Ms = 4;

/** `due`: the holder has finished, and by then the lock must be free. */
type Held = { readonly who: NodeId; readonly until: Deadline; readonly due: Deadline | null };
type Release = { readonly held: Held | null; readonly waiting: readonly NodeId[] } | 'excused' | 'broken';

function isLate(state: Release, now: Instant): boolean {
  if (typeof state === 'string') return state === 'broken';
  return state.held?.due != null && isOver(state.held.due, now) && state.waiting.length > 0;
}

export const releasedInTime: Property<Release> = {
  id: 'nobody-stuck',
  title: 'A client that has finished has released the lock.',
  kind: 'always',
  start: { held: null, waiting: [] },
  observe(state, event, now) {
    if (typeof state === 'string') return state;
    if (isLate(state, now)) return 'broken';
    if (isFault(event)) return 'excused';
    const { held, waiting } = state;
    switch (event.kind) {
      case 'asked':
        // A client that comes after the lease has ended has not waited for it.
        return { held: held && isOver(held.until, now) ? null : held, waiting: [...waiting, event.who].sort() };
      case 'answered':
        return { held, waiting: waiting.filter((who) => who !== event.who) };
      case 'granted':
        return { held: { who: event.who, until: deadline(event.until), due: null }, waiting };
      case 'freed':
        return { held: null, waiting };
      case 'finished': {
        const due = later(now, MAX_RELEASE_TICKS + 1);
        return held?.who === event.who && !isOver(held.until, due)
          ? { held: { ...held, due: deadline(due) }, waiting }
          : state;
      }
      default:
        return state;
    }
  },
  holds: (state, { now }) => !isLate(state, now),
  violation: () => 'A client has finished, but its lock still keeps the others waiting.',
};
