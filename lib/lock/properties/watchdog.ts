// Adds to `nobody-stuck` a lease that is renewed for a client that no longer wants it. The next client would wait for
// it, even if all clients of the run have given up. A server does not report when a lease ends, so only a renewal
// proves that the lock is still blocked.
import { deadline, isOver, later } from '../model/time.ts';
import type { Deadline, Json, Ms, NodeId, Property } from '../types/index.ts';
import { usersAfter } from './latecomer.ts';

type Renewed = {
  readonly inner: Json;
  readonly users: readonly NodeId[];
  /** The client that has a lease and no use for it. A renewal from `due` on breaks the property. */
  readonly orphan: { readonly who: NodeId; readonly due: Deadline } | null;
  readonly broken: boolean;
};

export function withWatchdog(stuck: Property, within: Ms): Property<Renewed> {
  return {
    ...stuck,
    start: { inner: stuck.start, users: [], orphan: null, broken: false },
    observe(before, event, now) {
      if (before.broken) return before;
      const { orphan } = before;
      const users = usersAfter(before.users, event);
      const state: Renewed = { ...before, users, inner: stuck.observe(before.inner, event, now) };
      // A crash may end the lease without an event. If it does not, the next renewal shows that.
      const mayBeFree = event.kind === 'crashed' || (event.kind === 'freed' && event.whose === orphan?.who);
      if (mayBeFree) return { ...state, orphan: null };
      if (event.kind !== 'granted' || users.includes(event.who)) return state;
      if (event.who === orphan?.who) return { ...state, broken: isOver(orphan.due, now) };
      return { ...state, orphan: { who: event.who, due: deadline(later(now, within + 1)) } };
    },
    holds: ({ inner, broken }, world, ended) => !broken && stuck.holds(inner, world, ended),
    violation: ({ inner, orphan, broken }, world, wording) =>
      broken && orphan
        ? `After ${wording.time(within)}, the next client still cannot get the lock: ${wording.name(orphan.who)} gave up before its grant arrived, and its watchdog keeps renewing the lease.`
        : stuck.violation(inner, world, wording),
  };
}
