// An exercise about a database: two sessions run one function, and the learner picks the order of their statements.
import type { CodeReview, Exercise, Repair } from '../exercise.ts';

export type SqlSession = 'A' | 'B';

export const sqlSessions: readonly SqlSession[] = ['A', 'B'];

/** `why` says in a sentence or two why it holds or breaks. A right repair has `deciding` statements of its own. */
export type SqlRepair = Repair & { readonly why: string; readonly deciding?: readonly string[] };

/**
 * `source` is JavaScript, and is run as it is shown. Its `sql` tag sends one statement on the session's own connection,
 * and returns the rows and their `rowCount`. A block comment at its top is SQL that is run once, after `schema`.
 */
export type SqlExercise = Pick<Exercise, 'id' | 'title' | 'task' | 'source' | 'lesson'> & {
  readonly review: CodeReview;
  readonly repairs: readonly SqlRepair[];
  /** Words from each statement whose result the learner predicts, such as `UPDATE seats`. */
  readonly deciding: readonly string[];
  /** What each session runs, such as `pay('gift', 80)`. */
  readonly calls: Readonly<Record<SqlSession, string>>;
  /** Creates the tables. The first column of each identifies a row. */
  readonly schema: string;
  /** Inserts the rows that every order starts with. */
  readonly rows: string;
  /**
   * Checks `task` at the end of an order, and returns `holds` and a `sentence`. Beside the tables, it can read
   * `calls (session, answer)`. The answer of a call that threw an error is 'error'.
   */
  readonly check: string;
};

/** The listing as given, and then each repair. A record has its programs in this order. */
export const sourcesOf = ({ source, repairs }: SqlExercise): readonly string[] => [
  source,
  ...repairs.map((repair) => repair.source),
];
