// What a real PostgreSQL did in every order of an exercise's statements. e2e/conformance/exercises writes the records.
import type { SqlSession } from './exercise.ts';

export type RecordedValue = string | number | boolean | null;

export type RecordedRow = {
  /** Null for a row whose insert is not committed yet. */
  readonly committed: readonly RecordedValue[] | null;
  /** What a session has written and not committed. The other session cannot see it. */
  readonly pending: { readonly by: SqlSession; readonly values: readonly RecordedValue[] } | null;
  readonly lockedBy: readonly SqlSession[];
};

export type SqlTable = {
  readonly name: string;
  readonly columns: readonly string[];
  readonly rows: readonly RecordedRow[];
};

/** A statement, and what became of it. */
export type SqlEvent = {
  readonly session: SqlSession;
  /** Its first and last line in the listing, from 1. */
  readonly lines: readonly [number, number];
  /** On one line, with the values filled in. */
  readonly sql: string;
  readonly kind: 'done' | 'waits' | 'fails';
  /** A few words: “balance = 100”, “no rows”, “1 row changed”, “waits for A”, or PostgreSQL's error message. */
  readonly result: string;
  /** What the call returned, if this was its last statement. It is 'error' if the call threw. */
  readonly answer: string | null;
};

export type SqlVerdict = { readonly holds: boolean; readonly sentence: string };

/** Indexes: the statement sent, the next state, and the other session's statement if this one ends its wait. */
export type RecordedMove = readonly [event: number, state: number, woken?: number];

/** Orders share a state if it looks the same and has the same future. A state has moves or a verdict. */
export type RecordedState = {
  readonly tables: number;
  readonly moves: readonly RecordedMove[];
  readonly verdict?: number;
};

/** Each value is stored once, and the numbers are indexes into these lists. */
export type SqlRecord = {
  /** A hash of all that was run, so that a test without a database notices a record that is out of date. */
  readonly checksum: string;
  /** The first state of each program, in the order of `sourcesOf`. */
  readonly starts: readonly number[];
  readonly events: readonly SqlEvent[];
  readonly tables: readonly (readonly SqlTable[])[];
  readonly verdicts: readonly SqlVerdict[];
  readonly states: readonly RecordedState[];
};
