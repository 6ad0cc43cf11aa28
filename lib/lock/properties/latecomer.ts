// Adds a client to `nobody-stuck` that is not in the run: the next one to come. It waits for as long as a server keeps
// the lock for a client that no longer wants it. Without it, clients that all give up in time would hide a lock that is
// blocked forever.
import { keepsSession } from '../model/options.ts';
import { FOREVER } from '../model/time.ts';
import { capitalized } from '../model/words.ts';
import type { BackendOptions, LockEvent, NodeId, Property, Wording } from '../types/index.ts';
import type { Waiting } from './nobody-stuck.ts';

/** `lasts`: the grant does not end by itself. */
type Entry = {
  readonly server: NodeId;
  readonly key: string;
  readonly who: NodeId;
  readonly of: number;
  readonly lasts: boolean;
};
type Watched = {
  readonly waiting: Waiting;
  /** What the servers have granted. */
  readonly entries: readonly Entry[];
  /** The clients between their acquire and the end of their release. */
  readonly users: readonly NodeId[];
};

const NEXT: NodeId = 'the next client';

/** `isImpatient`: the next client would have to time a lease itself, and gives up before that time is over. */
export function withLatecomer(
  stuck: Property<Waiting>,
  options: BackendOptions,
  isImpatient = false,
): Property<Watched> {
  const { holders } = options;
  const endless = isImpatient || keepsSession(options);
  return {
    ...stuck,
    start: { waiting: stuck.start, entries: [], users: [] },
    observe(state, event, now) {
      let waiting = stuck.observe(state.waiting, event, now);
      if (waiting.stuck) return { ...state, waiting };
      const after = { entries: entriesAfter(state.entries, event, endless), users: usersAfter(state.users, event) };
      const was = orphanOf(state, holders) !== null;
      const is = orphanOf(after, holders) !== null;
      if (is && !was) waiting = stuck.observe(waiting, { kind: 'asked', who: NEXT, op: 'acquire' }, now);
      if (was && !is) waiting = stuck.observe(waiting, { kind: 'finished', who: NEXT, outcome: 'done' }, now);
      return { waiting, ...after };
    },
    holds: ({ waiting }, world, ended) => stuck.holds(waiting, world, ended),
    violation(state, world, wording) {
      const { wishes, stuck: late } = state.waiting;
      // It is named only if no client of the run waits.
      const isAlone = (late ?? wishes.map(({ who }) => who)).every((who) => who === NEXT);
      const others = {
        wishes: wishes.filter(({ who }) => who !== NEXT),
        stuck: late?.filter((who) => who !== NEXT) ?? null,
      };
      const told = stuck.violation({ ...state.waiting, ...(!isAlone && others) }, world, wording);
      const words = isAlone ? capitalized(told) : told;
      const deadlock = deadlockWords(state, wording);
      if (deadlock !== null) return deadlock;
      const orphan = orphanOf(state, holders);
      if (orphan === null || state.waiting.holder !== null) return words;
      const why = world.nodes[orphan.who]?.up ? 'no longer wants it' : 'has crashed';
      return `${words} The server still keeps it for ${wording.name(orphan.who)}, which ${why}.`;
    },
  };
}

function deadlockWords({ entries, waiting }: Watched, { name }: Wording): string | null {
  const ofWaiters = entries.filter(({ who }) => waiting.wishes.some((wish) => wish.who === who));
  const [one] = ofWaiters;
  const other = ofWaiters.find(({ who, key }) => who !== one?.who && key !== one?.key);
  if (!one || !other) return null;
  return `Deadlock: ${name(one.who)} has “${one.key}” and ${name(other.who)} has “${other.key}”, and each waits for the other’s lock.`;
}

function orphanOf({ entries, users }: Omit<Watched, 'waiting'>, holders: number): Entry | null {
  const unused = entries.filter(({ who, lasts }) => lasts && !users.includes(who));
  return unused.find(({ key, of }) => unused.filter((other) => other.key === key).length >= of * holders) ?? null;
}

/** `endless`: no lease runs out, also if it has an end. */
function entriesAfter(entries: readonly Entry[], event: LockEvent, endless: boolean): readonly Entry[] {
  if (event.kind === 'crashed') return entries.filter(({ server }) => server !== event.who);
  if (event.kind !== 'granted' && event.kind !== 'freed') return entries;
  const { server, key } = event;
  const who = event.kind === 'granted' ? event.who : event.whose;
  const others = entries.filter((one) => !(one.server === server && one.key === key && one.who === who));
  if (event.kind === 'freed') return others;
  const lasts = endless || event.until.$at >= FOREVER;
  // Sorted, so that equal worlds have equal states.
  return [...others, { server, key, who, of: event.of ?? 1, lasts }].sort((a, b) => (placeOf(a) < placeOf(b) ? -1 : 1));
}

function placeOf({ server, key, who }: Entry): string {
  return `${server} ${key} ${who}`;
}

export function usersAfter(users: readonly NodeId[], event: LockEvent): readonly NodeId[] {
  if (event.kind === 'asked') return users.includes(event.who) ? users : [...users, event.who];
  const isDone =
    event.kind === 'finished' ||
    event.kind === 'crashed' ||
    (event.kind === 'answered' && (event.op === 'release' || (event.op === 'acquire' && !event.result.ok)));
  return isDone ? users.filter((who) => who !== event.who) : users;
}
