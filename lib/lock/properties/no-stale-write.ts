// An older holder's write must not arrive after a newer holder's (the example in Kleppmann's article). It needs tokens
// to tell.

import { tokenWords } from '../model/words.ts';
import type { Fence, NodeId, Property } from '../types/index.ts';

type Writes = {
  readonly highest: Fence;
  readonly by: NodeId | null;
  readonly stale: { readonly who: NodeId; readonly fence: Fence } | null;
};

export const noStaleWrite: Property<Writes> = {
  id: 'no-stale-write',
  title: 'An old holder’s write is never accepted after a newer holder’s write.',
  kind: 'always',
  start: { highest: 0, by: null, stale: null },
  observe(state, event) {
    if (event.kind !== 'accessed' || event.what !== 'write' || !event.accepted || event.fence === 0) return state;
    if (event.fence < state.highest) return { ...state, stale: { who: event.who, fence: event.fence } };
    return { ...state, highest: event.fence, by: event.who };
  },
  holds: (state) => state.stale === null,
  violation({ stale, highest, by }, _, wording) {
    if (!stale || by === null) return '';
    const write = (who: NodeId, fence: Fence) => `${wording.name(who)}’s write with ${tokenWords(fence, wording)}`;
    return `The store accepted ${write(stale.who, stale.fence)} after ${write(by, highest)}.`;
  },
};
