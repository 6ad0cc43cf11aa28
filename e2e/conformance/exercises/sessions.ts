// Two calls of a listing on a real PostgreSQL, moved one statement at a time. The server says whether a statement
// waits, so nothing depends on how long it takes.
import pg from 'pg';
import { type SqlExercise, type SqlSession, sqlSessions } from '#lib/code/sql/exercise.ts';
import type { SqlStep } from '#lib/code/sql/orders.ts';
import type { RecordedValue, SqlEvent } from '#lib/code/sql/record.ts';
import { type CallState, literalOf, startCall } from './call.ts';
import type { ExerciseDatabase } from './database.ts';

export type RealSessions = Awaited<ReturnType<typeof startSessions>>;

type Reply = pg.QueryResult<Record<string, RecordedValue>> | pg.DatabaseError;

const otherOf = (session: SqlSession): SqlSession => (session === 'A' ? 'B' : 'A');

function resultOf(reply: Reply): string {
  if (reply instanceof pg.DatabaseError) return reply.message;
  const { command, rowCount, rows, fields } = reply;
  // These functions return no value, so their name is all that the reply says.
  if (/^pg_advisory(_xact)?_lock$/.test(fields[0]?.name ?? '')) return 'has the lock';
  if (rows[0]?.pg_advisory_unlock === true) return 'unlocked';
  if (rows.length > 0) {
    // Without ORDER BY, rows come as they lie on disk, which changes from one reset to the next.
    const valuesOf = (name: string): string[] => rows.map((row) => literalOf(row[name]!)).sort();
    return fields.map(({ name }) => `${name} = ${valuesOf(name).join(', ')}`).join('; ');
  }
  if (command === 'SELECT') return 'no rows';
  if (rowCount === null) return { BEGIN: 'started', COMMIT: 'committed' }[command] ?? 'rolled back';
  return `${rowCount} ${rowCount === 1 ? 'row' : 'rows'} ${command === 'INSERT' ? 'inserted' : 'changed'}`;
}

async function send(client: pg.Client, query: pg.QueryConfig): Promise<Reply> {
  try {
    return await client.query(query);
  } catch (error) {
    if (!(error instanceof pg.DatabaseError)) throw error;
    // The server sends the error first and releases the locks afterwards. When it answers again, both are done.
    await client.query('');
    return error;
  }
}

export async function startSessions(database: ExerciseDatabase, exercise: SqlExercise, source: string) {
  await database.reset(exercise);
  const calls: Record<SqlSession, CallState> = {
    A: await startCall(source, exercise.calls.A),
    B: await startCall(source, exercise.calls.B),
  };
  const unanswered = new Map<SqlSession, Promise<Reply>>();

  function stopOf(session: SqlSession): Exclude<CallState, { answer: string }> {
    const call = calls[session];
    if ('answer' in call) throw new Error(`${session} has ended.`);
    return call;
  }

  /** Null if the statement waits for a lock. */
  async function replyOrWait(session: SqlSession, reply: Promise<Reply>): Promise<Reply | null> {
    let isAnswered = false;
    const answered = reply.finally(() => {
      isAnswered = true;
    });
    while (!isAnswered) if (await database.isBlocked(session)) return null;
    return answered;
  }

  async function eventOf(session: SqlSession, reply: Reply | null): Promise<SqlEvent> {
    const { statement, resume } = stopOf(session);
    const sent = { session, lines: statement.lines, sql: statement.sql };
    if (reply === null) return { ...sent, kind: 'waits', result: `waits for ${otherOf(session)}`, answer: null };
    unanswered.delete(session);
    const next = await resume(reply);
    calls[session] = next;
    const answer = 'answer' in next ? next.answer : null;
    // The error has already aborted the transaction. This only makes the connection usable for the next order.
    if (answer === 'error') await database.clientOf(session).query('ROLLBACK');
    return { ...sent, kind: reply instanceof pg.DatabaseError ? 'fails' : 'done', result: resultOf(reply), answer };
  }

  return {
    movable: (): SqlSession[] => sqlSessions.filter((one) => 'statement' in calls[one] && !unanswered.has(one)),

    answers: (): string[] =>
      sqlSessions.map((one) => calls[one]).flatMap((call) => ('answer' in call ? call.answer : [])),

    /** If the step is `known` from an earlier order, this saves asking whether a statement waits. */
    async move(session: SqlSession, known?: SqlStep): Promise<SqlStep> {
      const client = database.clientOf(session);
      const other = otherOf(session);
      const waiting = unanswered.get(other);
      // If the other session waits, a second wait is a deadlock. PostgreSQL aborts the session that finds it. With the
      // default settings, that is this one whenever the other has waited for over a second.
      if (waiting) await client.query("SET LOCAL deadlock_timeout = '1ms'");
      const reply = send(client, stopOf(session).statement.query);
      unanswered.set(session, reply);
      const mayWait = !waiting && (!known || known.sent.kind === 'waits');
      const sent = await eventOf(session, await (mayWait ? replyOrWait(session, reply) : reply));
      const late = waiting && (await replyOrWait(other, waiting));
      return { sent, woken: late ? await eventOf(other, late) : null };
    },
  };
}
