// For anything that may happen only once, such as one purchase or one run of a job. All clients and all their retries
// ask for the same thing, and each accepted write is one “yes”.
import type { NodeId, Property } from '../types/index.ts';

type Confirmed = { readonly count: number; readonly first: NodeId | null; readonly second: NodeId | null };

export const noDoubleEffect: Property<Confirmed> = {
  id: 'no-double-effect',
  title: 'At most one request succeeds.',
  kind: 'always',
  start: { count: 0, first: null, second: null },
  observe(state, event) {
    if (event.kind !== 'accessed' || event.what !== 'write' || !event.accepted) return state;
    const count = state.count + 1;
    if (state.first === null) return { ...state, count, first: event.who };
    return { ...state, count, second: state.second ?? event.who };
  },
  holds: (state) => state.count <= 1,
  violation({ count, first, second }, _, { name }) {
    if (first === null || second === null) return '';
    if (count > 2)
      return `${count} requests succeeded, but only one should. The first two were ${name(first)} and ${name(second)}.`;
    if (first === second) return `${name(first)}’s request took effect twice, but it should only once.`;
    return `${name(first)} and ${name(second)} both succeeded, but only one should.`;
  },
};
