// In some run, a client finishes after all allowed faults have happened. If not, other properties may hold only because
// nothing happens.
import { isFault } from '../faults/fault.ts';
import type { Property } from '../types/index.ts';

export const somebodyFinishes: Property<boolean> = {
  id: 'somebody-finishes',
  title: 'A client can still finish its work after all the faults.',
  kind: 'sometimes',
  start: false,
  observe(state, event) {
    if (event.kind === 'finished') return state || event.outcome === 'done';
    return isFault(event) ? false : state;
  },
  holds: (state, world) => state && Object.values(world.faultsLeft).every((left) => left === 0),
  violation: () => 'The search found no run in which a client finishes after the faults.',
};
