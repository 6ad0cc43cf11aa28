// Reads a record. `program` is 0 for the listing as given, and 1 for its first repair.
import type { SqlSession } from './exercise.ts';
import type { SqlEvent, SqlRecord, SqlTable, SqlVerdict } from './record.ts';

/** `woken` is the other session's waiting statement, if this step lets it finish. */
export type SqlStep = { readonly sent: SqlEvent; readonly woken: SqlEvent | null };

export type SqlRun = {
  readonly steps: readonly SqlStep[];
  /** After the last step. */
  readonly tables: readonly SqlTable[];
  /** The statement that each session would send next. A session that waits or has returned has none. */
  readonly next: readonly Pick<SqlEvent, 'session' | 'lines' | 'sql'>[];
  /** Null until both calls have ended. */
  readonly verdict: SqlVerdict | null;
};

/** Stops before a session that cannot move, so any order from an address is safe to play. */
export function playOrder(record: SqlRecord, program: number, order: readonly SqlSession[]): SqlRun {
  const { events, states } = record;
  const steps: SqlStep[] = [];
  let state = states[record.starts[program]!]!;
  for (const session of order) {
    const move = state.moves.find(([event]) => events[event]!.session === session);
    if (!move) break;
    const [event, next, woken] = move;
    steps.push({ sent: events[event]!, woken: woken === undefined ? null : events[woken]! });
    state = states[next]!;
  }
  return {
    steps,
    tables: record.tables[state.tables]!,
    next: state.moves.map(([event]) => events[event]!),
    verdict: state.verdict === undefined ? null : record.verdicts[state.verdict]!,
  };
}

/** All that can happen in a program, in any order. */
export function eventsOf(record: SqlRecord, program: number): readonly SqlEvent[] {
  const states = new Set([record.starts[program]!]);
  const events = new Set<number>();
  for (const state of states) {
    for (const [sent, next, woken = sent] of record.states[state]!.moves) {
      states.add(next);
      events.add(sent).add(woken);
    }
  }
  return [...events].map((event) => record.events[event]!);
}

export type SqlOrder = { readonly order: readonly SqlSession[]; readonly holds: boolean };

/** Every complete order. A program has a few hundred at most. */
export function ordersOf(record: SqlRecord, program: number): readonly SqlOrder[] {
  const from = (at: number, order: readonly SqlSession[]): readonly SqlOrder[] => {
    const { moves, verdict } = record.states[at]!;
    if (verdict !== undefined) return [{ order, holds: record.verdicts[verdict]!.holds }];
    return moves.flatMap(([event, next]) => from(next, [...order, record.events[event]!.session]));
  };
  return from(record.starts[program]!, []);
}

export function countOrders(record: SqlRecord, program: number): { readonly all: number; readonly breaking: number } {
  const orders = ordersOf(record, program);
  return { all: orders.length, breaking: orders.filter(({ holds }) => !holds).length };
}

const turnsIn = (order: readonly SqlSession[]): number => order.filter((one, at) => one !== order[at - 1]).length;

/** Of the shortest, the one that changes session least often. Null if every order holds. */
export function shortestBreakingOrder(record: SqlRecord, program: number): readonly SqlSession[] | null {
  const breaking = ordersOf(record, program).flatMap(({ order, holds }) => (holds ? [] : [order]));
  return breaking.sort((a, b) => a.length - b.length || turnsIn(a) - turnsIn(b))[0] ?? null;
}
