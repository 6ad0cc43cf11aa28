// Carries an order over from the given code to a repair. The same letters would not do: after an added BEGIN they mean
// other statements, and a session that waits cannot take its turn.
import type { SqlSession } from './exercise.ts';
import { eventsOf, playOrder, type SqlRun } from './orders.ts';
import type { SqlRecord } from './record.ts';

type NamedStatement = { readonly line: number; readonly name: string };

/** The command, and its table or lock. A repair that only adds a condition or FOR UPDATE keeps these. */
function kindOf(sql: string): string {
  const subject = /(?:^UPDATE |INTO |FROM |pg_advisory_(?:xact_)?)(\w+)/.exec(sql)?.[1] ?? '';
  return `${sql.split(' ')[0]} ${subject}`;
}

/** In the order of the listing. Statements of the same kind are numbered. */
function namedStatementsOf(record: SqlRecord, program: number): readonly NamedStatement[] {
  const kinds = new Map(eventsOf(record, program).map(({ lines, sql }) => [lines[0], kindOf(sql)]));
  const sorted = [...kinds].sort(([one], [other]) => one - other);
  return sorted.map(([line, kind], at) => ({
    line,
    name: `${kind} ${sorted.slice(0, at).filter(([, earlier]) => earlier === kind).length}`,
  }));
}

/**
 * A whole order of `program`, in which each statement comes when it did in `own`, or as soon as its session stops
 * waiting. A new statement comes just before the next old one, or at once if there is none.
 */
export function replayOf(record: SqlRecord, program: number, own: readonly SqlSession[]): readonly SqlSession[] {
  const given = namedStatementsOf(record, 0);
  const repaired = namedStatementsOf(record, program);
  const sent = playOrder(record, 0, own).steps.map(
    ({ sent: { session, lines } }) => `${session} ${given.find(({ line }) => line === lines[0])!.name}`,
  );

  function turnOf({ session, lines, sql }: SqlRun['next'][number]): number {
    const turns = repaired
      .filter(({ line }) => line >= lines[0])
      .map(({ name }) => sent.indexOf(`${session} ${name}`))
      .filter((turn) => turn >= 0);
    // A BEGIN that has moved up must not delay the statements that now follow it.
    return sql.startsWith('BEGIN') ? Math.min(...turns) : (turns[0] ?? -1);
  }

  const order: SqlSession[] = [];
  for (;;) {
    const [first] = playOrder(record, program, order).next.toSorted((one, other) => turnOf(one) - turnOf(other));
    if (!first) return order;
    order.push(first.session);
  }
}
