// A client whose lease has ended must not release the lock of the next holder (F9). Expired leases do not count.
import type { NodeId, Property } from '../types/index.ts';

export const onlyOwnerReleases: Property<{ readonly by: NodeId; readonly whose: NodeId } | null> = {
  id: 'only-owner-releases',
  title: 'Only the holder releases the lock.',
  kind: 'always',
  start: null,
  observe(state, event) {
    if (event.kind !== 'freed' || event.rightful || event.by === null || state) return state;
    return { by: event.by, whose: event.whose };
  },
  holds: (state) => state === null,
  violation: (state, _, { name }) =>
    state === null
      ? ''
      : `${name(state.by)} deleted ${name(state.whose)}’s lock: a bare delete does not check the owner.`,
};
