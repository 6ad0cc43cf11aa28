// `only-owner-releases` for code. A client that loses a race of GETSETs has overwritten the value, but knows that it
// has no lock. So a lock that is taken over stays its former holder's too, until the new one begins its work. If the
// value holds a deadline, any client may delete the key after that deadline.
import { deadline, isOver, later } from '../model/time.ts';
import { onlyOwnerReleases } from '../properties/only-owner-releases.ts';
import type { Deadline, Ms, NodeId, Property } from '../types/index.ts';

/** `until` is the key's expiry, and `ends` the deadline in its value. */
type Holder = { readonly who: NodeId; readonly until: Deadline; readonly ends: Deadline | null };
type Owners = {
  readonly holder: Holder | null;
  readonly former: readonly NodeId[];
  /** Their deadlines may have passed before they got the lock. */
  readonly heldUp: readonly NodeId[];
  readonly broken: (typeof onlyOwnerReleases)['start'];
};

const withAll = (some: readonly NodeId[], ...others: NodeId[]): readonly NodeId[] =>
  [...new Set([...some, ...others])].sort();

export const onlyOwnersRelease = (lease?: Ms): Property<Owners> => ({
  ...onlyOwnerReleases,
  start: { holder: null, former: [], heldUp: [], broken: null },
  observe(state, event, now) {
    const { holder, former, heldUp, broken } = state;
    if (lease !== undefined && event.kind === 'paused') return { ...state, heldUp: withAll(heldUp, event.who) };
    if (lease !== undefined && event.kind === 'delayed')
      return { ...state, heldUp: withAll(heldUp, event.from, event.to) };
    if (event.kind === 'granted') {
      const ends = lease === undefined ? null : holder?.who === event.who ? holder.ends : deadline(later(now, lease));
      return { ...state, holder: { who: event.who, until: deadline(event.until), ends } };
    }
    if (event.kind === 'answered') return event.who === holder?.who ? { ...state, former: [] } : state;
    if (event.kind !== 'freed') return state;
    const isTakenOver = event.by === null && holder !== null && !isOver(holder.until, now);
    if (isTakenOver) return { ...state, holder: null, former: withAll(former, event.whose) };
    const hasEnded = heldUp.includes(event.whose) || (holder?.ends != null && isOver(holder.ends, now));
    const isAllowed = hasEnded || (event.by !== null && former.includes(event.by));
    return {
      holder: null,
      former: [],
      heldUp,
      broken: isAllowed ? broken : onlyOwnerReleases.observe(broken, event, now),
    };
  },
  holds: ({ broken }) => broken === null,
  violation: ({ broken }, world, wording) => onlyOwnerReleases.violation(broken, world, wording),
});
