// Asks what a deciding statement will do. The right answer comes from the record, so it depends on the order so far.
import type { SqlSession } from './exercise.ts';
import { eventsOf, playOrder, type SqlStep } from './orders.ts';
import type { SqlEvent, SqlRecord } from './record.ts';

/** One program of a record. `deciding` is as in `SqlExercise`. */
export type SqlProgram = { readonly record: SqlRecord; readonly program: number; readonly deciding: readonly string[] };

export type SqlQuestion = {
  /** What really happens. */
  readonly step: SqlStep;
  readonly about: keyof SqlStep;
  readonly choices: readonly string[];
  readonly right: number;
};

/** A statement that closes a deadlock also waits a moment before it fails, so “Waits” alone would be true of it. */
const waits = 'Waits until the other session goes on';
const fails = 'Fails with an error';
const findsNothing = 'Finds no row';

/** Recorded results and their words. A result is offered together with the others of its group. */
const groups: readonly Readonly<Record<string, string>>[] = [
  { '1 row changed': 'Changes one row', '0 rows changed': 'Changes no row' },
  { '1 row inserted': 'Inserts one row', '0 rows inserted': 'Inserts no row' },
  { committed: 'Commits' },
  { 'has the lock': 'Gets the lock at once' },
];

function outcomeOf({ kind, result }: SqlEvent): string {
  if (kind !== 'done') return kind === 'waits' ? waits : fails;
  if (result === 'no rows') return findsNothing;
  return groups.find((group) => result in group)?.[result] ?? `Returns ${result}`;
}

const isSameStatement = (one: SqlEvent, other: SqlEvent): boolean => one.lines[0] === other.lines[0];

/** They are the same in every order, so they do not give the answer away. */
function choicesOf({ record, program }: SqlProgram, event: SqlEvent): readonly string[] {
  const endings = eventsOf(record, program).filter(
    (one) => one.kind === 'done' && one.session === event.session && isSameStatement(one, event),
  );
  const group = groups.find((one) => endings.some(({ result }) => result in one));
  const results = new Set(group ? Object.values(group) : endings.map(outcomeOf).sort());
  if (!group && results.size === 1) results.add(findsNothing);
  return [waits, ...results, fails];
}

/**
 * The question before the last step of `order`, if any. A deciding statement is asked about when the second session
 * reaches it, and again when its wait ends.
 */
export function questionOf(of: SqlProgram, order: readonly SqlSession[]): SqlQuestion | null {
  const { steps } = playOrder(of.record, of.program, order);
  const step = steps[order.length - 1];
  if (!step) return null;
  for (const about of ['sent', 'woken'] as const) {
    const event = step[about];
    if (!event || !of.deciding.some((words) => event.sql.includes(words))) continue;
    // A statement that only takes a lock has no result to predict after its wait.
    if (about === 'woken' && event.result === 'has the lock') continue;
    const senders = steps.flatMap(({ sent }) => (isSameStatement(sent, event) ? sent.session : []));
    if (senders.length !== 2 || senders[0] === event.session) continue;
    const choices = choicesOf(of, event);
    return { step, about, choices, right: choices.indexOf(outcomeOf(event)) };
  }
  return null;
}
