// According to the lock service, each key has at most one holder at a time. This is about the records of the servers,
// not about what clients believe.
// A client has a record on a server from 'granted' to 'freed'. It is the holder once enough servers have its record
// (`of`, for Redlock a majority). A crashed server has no records, so after a failover only those of the new primary
// count. So a failover that forgets a lock breaks one-believer, but not this property.
// With Redlock it always holds, since two majorities share a server. Redlock's failures show in one-believer.
import type { Fence, NodeId, Property } from '../types/index.ts';

type Entry = {
  readonly server: NodeId;
  readonly key: string;
  readonly who: NodeId;
  readonly fence: Fence;
  readonly of: number;
};

export const oneHolder: Property<readonly Entry[]> = {
  id: 'one-holder',
  title: 'The lock service never records two holders at the same time.',
  kind: 'always',
  start: [],
  observe(state, event) {
    switch (event.kind) {
      case 'granted': {
        const { server, key, who, fence, of = 1 } = event;
        const entry: Entry = { server, key, who, fence, of };
        if (state.some((other) => isSame(other, entry))) return state;
        return [...state, entry].sort(byPlace);
      }
      case 'freed': {
        const { server, key, whose, fence } = event;
        const gone = { server, key, who: whose, fence };
        return state.some((entry) => isSame(entry, gone)) ? state.filter((entry) => !isSame(entry, gone)) : state;
      }
      case 'crashed':
        return state.some(({ server }) => server === event.who)
          ? state.filter(({ server }) => server !== event.who)
          : state;
      default:
        return state;
    }
  },
  holds: (state) => state.length <= 1 || named(state).length <= 1,
  violation(state, _, { name }) {
    const [first, second] = named(state);
    if (!first || !second) return '';
    const a = first.servers.map(name).join(', ');
    const b = second.servers.map(name).join(', ');
    if (a === b) return `${a} records two holders at the same time: ${name(first.who)} and ${name(second.who)}.`;
    const verb = (servers: readonly NodeId[]) => (servers.length === 1 ? 'names' : 'name');
    return `${a} ${verb(first.servers)} ${name(first.who)} as the holder, and ${b} ${verb(second.servers)} ${name(second.who)}.`;
  },
};

/** The same claim for a semaphore. */
export function atMostHolders(holders: number): Property<readonly Entry[]> {
  return {
    ...oneHolder,
    title: `The lock service never records more than ${holders} holders at the same time.`,
    holds: (state) => named(state).length <= holders,
    violation: (state) => `The service records ${named(state).length} holders, but there are only ${holders} permits.`,
  };
}

type Named = { readonly who: NodeId; readonly key: string; readonly servers: readonly NodeId[] };

/** The holders of the first key that has more than one; empty if there is none. */
function named(state: readonly Entry[]): readonly Named[] {
  for (const key of new Set(state.map((entry) => entry.key))) {
    const holders: Named[] = [];
    for (const who of new Set(state.map((entry) => entry.who))) {
      const own = state.filter((entry) => entry.key === key && entry.who === who);
      const servers = [...new Set(own.map(({ server }) => server))];
      if (own.some(({ of }) => servers.length >= of)) holders.push({ who, key, servers });
    }
    if (holders.length > 1) return holders;
  }
  return [];
}

function isSame(a: Omit<Entry, 'of'>, b: Omit<Entry, 'of'>): boolean {
  return a.server === b.server && a.key === b.key && a.who === b.who && a.fence === b.fence;
}

/** Sorts the records, so that equal worlds have equal states. */
function byPlace(a: Entry, b: Entry): number {
  for (const part of ['server', 'key', 'who'] as const) if (a[part] !== b[part]) return a[part] < b[part] ? -1 : 1;
  return a.fence - b.fence;
}
