// What the board of an SQL exercise plays, and whether its end passes the exercise.
import { attemptOf, type SqlAttempt, type SqlTurn } from '#lib/code/sql/attempt.ts';
import type { SqlExercise, SqlSession } from '#lib/code/sql/exercise.ts';
import { playOrder, shortestBreakingOrder } from '#lib/code/sql/orders.ts';
import type { SqlProgram } from '#lib/code/sql/predictions.ts';
import type { SqlRecord } from '#lib/code/sql/record.ts';
import { replayOf } from '#lib/code/sql/replay.ts';

export type SqlRound = SqlProgram & {
  /** Empty if the learner picks the order. */
  readonly replay: readonly SqlSession[];
  /** The replay is the learner's order. */
  readonly isOwn: boolean;
  /** The learner's run through the given code. */
  readonly own: SqlAttempt;
  readonly isSound: boolean;
};

/** `tried` is the program that the learner has chosen, after `turns` on the given code. */
export function roundOf(
  exercise: SqlExercise & { readonly record: SqlRecord },
  tried?: number,
  turns: readonly SqlTurn[] = [],
): SqlRound {
  const { record, deciding, repairs, review } = exercise;
  const given = { record, program: 0, deciding };
  const own = attemptOf(given, turns);
  const isSound = review.lines.length === 0;
  if (tried === undefined) return { ...given, own, isSound, replay: [], isOwn: false };

  const isOwn = own.run.verdict?.holds === isSound;
  const replay = replayOf(
    record,
    tried,
    isOwn ? own.order : (shortestBreakingOrder(record, 0) ?? ['A', 'B', 'A', 'B']),
  );
  const round = { record, program: tried, own, isSound, replay, isOwn };
  const breaking = shortestBreakingOrder(record, tried);
  if (!breaking) return { ...round, deciding: repairs[tried - 1]?.deciding ?? deciding };
  // A wrong repair may survive this one order, and must not look right for that.
  const survives = playOrder(record, tried, replay).verdict?.holds;
  return { ...round, deciding: [], ...(survives && { replay: breaking, isOwn: false }) };
}

/** Says whose order breaks a wrong repair. Nothing if the learner brought no order, or has left the replay. */
export function replayNoteOf(
  { replay, isOwn, own, isSound }: SqlRound,
  order: readonly SqlSession[],
): string | undefined {
  if (own.run.verdict?.holds !== isSound || order.join() !== replay.join()) return undefined;
  return isOwn ? 'This is your order, replayed.' : 'Your order holds with this change, so this is another one.';
}

/** The earliest part that the learner must do again. */
export type SqlShortfall = 'review' | 'order' | 'earlier-prediction' | 'prediction';

/** For the end of a round whose program holds in every order. Null is a pass. */
export function shortfallOf(round: SqlRound, attempt: SqlAttempt, isReviewRight: boolean): SqlShortfall | null {
  if (round.isSound && !isReviewRight) return 'review';
  if (round.replay.length > 0 && !round.isOwn) return 'order';
  if (round.own.hasMiss) return 'earlier-prediction';
  return attempt.hasMiss ? 'prediction' : null;
}
