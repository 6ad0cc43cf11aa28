// After the last fault, a client that wants the lock gets it within `within` ms. This is a liveness property that a
// search can check: "eventually" has no finite counterexample, but "within 60 ms" has.
// The time counts from the latest of these: the oldest waiting client asked; a client got the lock; a holder left it;
// the last fault ended. Pauses, delays and partitions last for a while, and the time does not run meanwhile. A crash
// counts as over at once, so the lease of a dead holder, or a service that stays down, can break the property. Renewals
// do not restart the time, so a holder that never stops breaks it too (F11a).
// A run that ends while a client still waits also breaks it.
import { isFault } from '../faults/fault.ts';
import { deadline, FOREVER, instantOf, isOver, later } from '../model/time.ts';
import type { Cut, Deadline, Instant, LockEvent, Ms, NodeId, Property } from '../types/index.ts';

/** `due`: after this instant the client has waited too long. */
type Wish = { readonly who: NodeId; readonly due: Deadline };
export type Waiting = {
  /** The clients that want the lock, in the order in which they asked. */
  readonly wishes: readonly Wish[];
  /** During a pause or a delay: the `due` that follows from its end. */
  readonly trouble: Deadline | null;
  /** The same for partitions, which can also be healed early. */
  readonly cut: Deadline | null;
  readonly holder: { readonly who: NodeId; readonly dead: boolean } | null;
  /** The clients that were waiting when the property broke. */
  readonly stuck: readonly NodeId[] | null;
};

export function nobodyStuck(within: Ms): Property<Waiting> {
  const dueAfter = (calm: Instant) => deadline(later(calm, within + 1));
  /** Is the fault that this `due` comes from still going on? */
  const goesOn = (due: Deadline | null, now: Instant) => due !== null && !isOver(due, later(now, within + 1));

  const cutUntil = (sofar: Deadline | null, { until }: Cut) => furthest(sofar, dueAfter(until));

  const isLate = ({ wishes: [oldest], cut }: Waiting, now: Instant) =>
    oldest !== undefined && isOver(oldest.due, now) && (cut === null || isOver(cut, now));

  /** Makes the time of all waiting clients start at `calm`. */
  const excuse = (state: Waiting, calm: Instant): Waiting => {
    const due = dueAfter(calm);
    return { ...state, wishes: state.wishes.map((wish) => (wish.due.$until < due.$until ? { ...wish, due } : wish)) };
  };

  const asks = (state: Waiting, who: NodeId, now: Instant): Waiting => {
    const due = furthest(state.trouble, dueAfter(now));
    return { ...state, wishes: [...state.wishes.filter((wish) => wish.who !== who), { who, due }] };
  };

  const read = (state: Waiting, event: LockEvent, now: Instant): Waiting => {
    switch (event.kind) {
      case 'asked':
        return event.op === 'acquire' ? asks(state, event.who, now) : state;
      case 'answered': {
        if (event.op !== 'acquire') return state;
        const answered = without(state, event.who);
        return event.result.ok ? excuse({ ...answered, holder: { who: event.who, dead: false } }, now) : answered;
      }
      case 'left':
        return excuse({ ...state, holder: state.holder?.who === event.who ? null : state.holder }, now);
      case 'finished':
        return without(state, event.who);
      case 'crashed': {
        const holder = state.holder?.who === event.who ? { who: event.who, dead: true } : state.holder;
        return excuse({ ...without(state, event.who), holder }, now);
      }
      case 'paused':
      case 'delayed':
        return excuse({ ...state, trouble: furthest(state.trouble, dueAfter(event.until)) }, event.until);
      case 'cut':
        return { ...excuse(state, now), cut: event.cuts.reduce(cutUntil, state.cut) };
      case 'healed':
        return excuse({ ...state, cut: null }, now);
      default:
        return isFault(event) ? excuse(state, now) : state;
    }
  };

  /** Drops faults that have ended. */
  const forget = (state: Waiting, now: Instant): Waiting => {
    const trouble = goesOn(state.trouble, now) ? state.trouble : null;
    if (state.cut === null || goesOn(state.cut, now)) {
      return trouble === state.trouble ? state : { ...state, trouble };
    }
    const healed = instantOf({ $until: state.cut.$until - within - 1 });
    return { ...excuse(state, healed), trouble, cut: null };
  };

  return {
    id: 'nobody-stuck',
    title: 'Once faults stop, a waiting client gets the lock within a set time.',
    kind: 'always',
    start: { wishes: [], trouble: null, cut: null, holder: null, stuck: null },
    observe(state, event, now) {
      if (state.stuck) return state;
      // The time was over before this event.
      if (isLate(state, now)) return { ...state, stuck: state.wishes.map(({ who }) => who) };
      return read(forget(state, now), event, now);
    },
    holds(state, world, ended) {
      if (state.stuck) return false;
      if (isLate(state, world.now)) return false;
      const cutForEver = state.cut !== null && state.cut.$until >= FOREVER;
      return !(ended && state.wishes.length > 0 && !cutForEver);
    },
    violation({ wishes, holder, stuck }, world, { name, time }) {
      const names = (stuck ?? wishes.map(({ who }) => who)).map(name).join(' and ');
      const ended = stuck === null && world.pending.length === 0;
      const waits = ended
        ? `${names} will wait for the lock forever`
        : `After ${time(within)} without a fault, ${names} still cannot get the lock`;
      if (holder === null) return `${waits}, although no client is using it.`;
      if (holder.dead && name(holder.who) === names) return `${waits}: it held the lock itself before it crashed.`;
      return holder.dead
        ? `${waits}: ${name(holder.who)} crashed while holding it.`
        : `${waits}: ${name(holder.who)} has not released it.`;
    },
  };
}

function without(state: Waiting, id: NodeId): Waiting {
  return state.wishes.some(({ who }) => who === id)
    ? { ...state, wishes: state.wishes.filter(({ who }) => who !== id) }
    : state;
}

function furthest(sofar: Deadline | null, one: Deadline): Deadline {
  return sofar !== null && sofar.$until >= one.$until ? sofar : one;
}
