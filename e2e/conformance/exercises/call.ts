// Runs a listing as it is shown, and stops it before each statement until the test answers.
import vm from 'node:vm';
import pg from 'pg';
import type { RecordedValue, SqlEvent } from '#lib/code/sql/record.ts';

export type Statement = Pick<SqlEvent, 'lines' | 'sql'> & { readonly query: pg.QueryConfig };

/** A call is about to send a statement, or has ended. */
export type CallState =
  | { readonly statement: Statement; readonly resume: (reply: pg.QueryResult | pg.DatabaseError) => Promise<CallState> }
  | { readonly answer: string };

export const literalOf = (value: RecordedValue): string =>
  typeof value === 'string' ? `'${value}'` : String(value ?? 'NULL');

function statementOf(parts: readonly string[], values: RecordedValue[], line: number): Statement {
  const filled = (valueAt: (at: number) => string): string =>
    parts.reduce((text, part, at) => text + valueAt(at - 1) + part);
  const shown = filled((at) => literalOf(values[at] ?? null));
  return {
    lines: [line, line + shown.split('\n').length - 1],
    sql: shown.replace(/\s+/g, ' ').replaceAll('( ', '(').trim(),
    query: { text: filled((at) => `$${at + 1}`), values },
  };
}

export function startCall(source: string, call: string): Promise<CallState> {
  let stop: (state: CallState) => void;
  let crash: (error: unknown) => void;
  const nextStop = () =>
    new Promise<CallState>((resolve, reject) => {
      stop = resolve;
      crash = reject;
    });
  const sql = (parts: readonly string[], ...values: RecordedValue[]) => {
    const line = Number(/listing:(\d+)/.exec(new Error().stack ?? '')?.[1]);
    return new Promise((resolve, reject) => {
      const resume = (reply: pg.QueryResult | pg.DatabaseError) => {
        if (reply instanceof pg.DatabaseError) reject(reply);
        else resolve(Object.assign([...reply.rows], { rowCount: reply.rowCount }));
        return nextStop();
      };
      stop({ statement: statementOf(parts, values, line), resume });
    });
  };
  const first = nextStop();
  const ended: Promise<string> = vm.compileFunction(`${source}return ${call};`, ['sql'], { filename: 'listing' })(sql);
  ended.then(
    (answer) => stop({ answer }),
    // Class 42 is a mistake in the SQL, which no order causes.
    (error) =>
      error instanceof pg.DatabaseError && !error.code?.startsWith('42') ? stop({ answer: 'error' }) : crash(error),
  );
  return first;
}
