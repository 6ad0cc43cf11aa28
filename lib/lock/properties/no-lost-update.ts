// Each accepted write adds one to the value, so the value must equal the number of accepted writes.
import type { NodeId, Property } from '../types/index.ts';

type Counted = {
  readonly accepted: number;
  readonly last: NodeId | null;
  readonly lost: { readonly by: NodeId; readonly whose: NodeId | null; readonly value: number } | null;
};

export const noLostUpdate: Property<Counted> = {
  id: 'no-lost-update',
  title: 'No accepted update is lost.',
  kind: 'always',
  start: { accepted: 0, last: null, lost: null },
  observe(state, event) {
    if (event.kind !== 'accessed' || event.what !== 'write' || !event.accepted || state.lost) return state;
    const accepted = state.accepted + 1;
    if (event.value === accepted) return { accepted, last: event.who, lost: null };
    return { accepted, last: event.who, lost: { by: event.who, whose: state.last, value: event.value } };
  },
  holds: (state) => state.lost === null,
  violation({ lost, accepted }, _, { name, showsCounter }) {
    if (!lost) return '';
    const sum = showsCounter ? `${accepted} increments were accepted, but the value is ${lost.value}: ` : '';
    return `${sum}${name(lost.by)} overwrote ${name(lost.whose ?? 'another client')}’s update without reading it.`;
  },
};
