// `only-owner-releases` for code. A client that loses a race of GETSETs has overwritten the value, but knows that it
// has no lock. So a lock that is taken over stays its former holder's too, until the new one begins its work.
import { deadline, isOver } from '../model/time.ts';
import { onlyOwnerReleases } from '../properties/only-owner-releases.ts';
import type { Deadline, NodeId, Property } from '../types/index.ts';

type Owners = {
  readonly holder: { readonly who: NodeId; readonly until: Deadline } | null;
  readonly former: readonly NodeId[];
  readonly broken: (typeof onlyOwnerReleases)['start'];
};

export const onlyOwnersRelease: Property<Owners> = {
  ...onlyOwnerReleases,
  start: { holder: null, former: [], broken: null },
  observe(state, event, now) {
    const { holder, former, broken } = state;
    if (event.kind === 'granted') return { ...state, holder: { who: event.who, until: deadline(event.until) } };
    if (event.kind === 'answered') return event.who === holder?.who ? { ...state, former: [] } : state;
    if (event.kind !== 'freed') return state;
    const isTakenOver = event.by === null && holder !== null && !isOver(holder.until, now);
    if (isTakenOver) return { holder: null, former: [...new Set([...former, event.whose])].sort(), broken };
    const isFormer = event.by !== null && former.includes(event.by);
    return { holder: null, former: [], broken: isFormer ? broken : onlyOwnerReleases.observe(broken, event, now) };
  },
  holds: ({ broken }) => broken === null,
  violation: ({ broken }, world) => onlyOwnerReleases.violation(broken, world),
};
