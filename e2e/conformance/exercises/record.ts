// Plays every order of an exercise's programs from the start, and stores equal results once.
import assert from 'node:assert/strict';
import { checksumOf } from '#content/exercises/sql/checksum.fixture.ts';
import { type SqlExercise, sourcesOf } from '#lib/code/sql/exercise.ts';
import type { SqlStep } from '#lib/code/sql/orders.ts';
import type { RecordedMove, RecordedState, SqlEvent, SqlRecord, SqlTable, SqlVerdict } from '#lib/code/sql/record.ts';
import type { ExerciseDatabase } from './database.ts';
import { type RealSessions, startSessions } from './sessions.ts';

/** Stops a retry that never ends. */
const maxOrderLength = 30;

function distinct<T>(): { readonly values: T[]; indexOf(value: T): number } {
  const values: T[] = [];
  const indexes = new Map<string, number>();
  const indexOf = (value: T): number => {
    const key = JSON.stringify(value);
    if (!indexes.has(key)) indexes.set(key, values.push(value) - 1);
    return indexes.get(key)!;
  };
  return { values, indexOf };
}

export async function recordExercise(database: ExerciseDatabase, exercise: SqlExercise): Promise<SqlRecord> {
  const events = distinct<SqlEvent>();
  const tables = distinct<readonly SqlTable[]>();
  const verdicts = distinct<SqlVerdict>();
  const states = distinct<RecordedState>();

  async function replay(source: string, steps: readonly SqlStep[]): Promise<RealSessions> {
    const sessions = await startSessions(database, exercise, source);
    for (const step of steps) assert.deepEqual(await sessions.move(step.sent.session, step), step);
    return sessions;
  }

  /** States are merged only after all their orders have run, so merging cannot hide an order. */
  async function explore(source: string, steps: readonly SqlStep[], current: RealSessions): Promise<number> {
    assert.ok(steps.length <= maxOrderLength, 'An order does not end.');
    const seen = tables.indexOf(await database.readTables());
    const moves: RecordedMove[] = [];
    for (const session of current.movable()) {
      const sessions = moves.length === 0 ? current : await replay(source, steps);
      const step = await sessions.move(session);
      const move = [events.indexOf(step.sent), await explore(source, [...steps, step], sessions)] as const;
      moves.push(step.woken ? [...move, events.indexOf(step.woken)] : move);
    }
    if (moves.length > 0) return states.indexOf({ tables: seen, moves });
    assert.equal(current.answers().length, 2, 'A call has ended with its transaction open.');
    const verdict = verdicts.indexOf(await database.check(exercise, current.answers()));
    return states.indexOf({ tables: seen, moves, verdict });
  }

  const starts: number[] = [];
  for (const source of sourcesOf(exercise)) {
    await database.create(exercise.schema, source);
    starts.push(await explore(source, [], await replay(source, [])));
  }
  return {
    checksum: checksumOf(exercise),
    starts,
    events: events.values,
    tables: tables.values,
    verdicts: verdicts.values,
    states: states.values,
  };
}

/** JSON with one entry on each line, so that a change is easy to read. */
export function textOf({ checksum, starts, ...lists }: SqlRecord): string {
  const blocks = Object.entries(lists).map(
    ([name, list]) => `"${name}":[\n${list.map((entry) => JSON.stringify(entry)).join(',\n')}\n]`,
  );
  return `{"checksum":"${checksum}","starts":[${starts}],\n${blocks.join(',\n')}}\n`;
}
