// External consistency, which Spanner needs TrueTime for: if a transaction begins after another one was answered, it
// gets a later timestamp, even in another group. Overlapping transactions may have timestamps in any order. It always
// holds for locks without timestamps. The state keeps timestamps as instants, not deadlines, since a clock may be
// wrong.
import type { Instant, NodeId, Property } from '../types/index.ts';

type Stamp = { readonly who: NodeId; readonly at: Instant };
/** An open transaction: the latest answered one when it began, and its own timestamp or null. */
type Open = { readonly who: NodeId; readonly before: Stamp | null; readonly own: Instant | null };
type Stamps = {
  readonly answered: Stamp | null;
  readonly open: readonly Open[];
  readonly broken: { readonly first: Stamp; readonly second: Stamp } | null;
};

export const externalConsistency: Property<Stamps> = {
  id: 'external-consistency',
  title: 'A transaction that starts after another has finished gets a later timestamp.',
  kind: 'always',
  start: { answered: null, open: [], broken: null },
  observe(state, event) {
    if (state.broken) return state;
    switch (event.kind) {
      case 'asked':
        if (state.open.some(({ who }) => who === event.who)) return state;
        return withOpen(state, { who: event.who, before: state.answered, own: null });
      case 'committed': {
        const { who, timestamp } = event;
        const begun = state.open.find((one) => one.who === who);
        if (!begun) return state;
        const { before } = begun;
        const second: Stamp = { who, at: timestamp };
        if (before && timestamp.$at <= before.at.$at) return { ...state, broken: { first: before, second } };
        return withOpen(state, { ...begun, own: timestamp });
      }
      case 'answered': {
        const own = state.open.find(({ who }) => who === event.who)?.own ?? null;
        if (own === null && event.result.ok) return state;
        const later = own !== null && (state.answered === null || own.$at > state.answered.at.$at);
        return { ...without(state, event.who), answered: later ? { who: event.who, at: own } : state.answered };
      }
      case 'finished':
      case 'crashed':
        return state.open.some(({ who }) => who === event.who) ? without(state, event.who) : state;
      default:
        return state;
    }
  },
  holds: ({ broken }) => broken === null,
  violation({ broken }, _, { name }) {
    if (!broken) return '';
    const { first, second } = broken;
    return `${name(second.who)}’s transaction started after ${name(first.who)}’s finished, but its timestamp ${second.at.$at} is not later than ${first.at.$at}.`;
  },
};

/** Sorted by name, so that equal worlds have equal states. */
function withOpen(state: Stamps, one: Open): Stamps {
  const open = [...state.open.filter(({ who }) => who !== one.who), one].sort((a, b) => (a.who < b.who ? -1 : 1));
  return { ...state, open };
}

function without(state: Stamps, id: NodeId): Stamps {
  return { ...state, open: state.open.filter(({ who }) => who !== id) };
}
