// What a browser sends to the server, possibly days later. Browsers store these, so the names of the fields are permanent.
import type { GradeNumber, Memory } from '#lib/cards/schedule/schedule.ts';

type Stamp = {
  readonly reviewId: string;
  /** When the learner pressed, by the server's clock. Older releases stored no time. */
  readonly at?: number;
};

export type CardOperation = Stamp & { readonly cardId: string; readonly seenVersion: number } & (
    | { readonly kind: 'grade'; readonly grade: GradeNumber }
    | { readonly kind: 'aside' }
    /** `restores` is the memory before the step that is undone. Only the browser uses it, since it has no log to fold. */
    | { readonly kind: 'undo'; readonly undoes?: string; readonly restores?: Memory }
  );

/** Something done in a lesson, with the input of its server action. */
export type LessonWork =
  | { readonly kind: 'read'; readonly input: { readonly slug: string } }
  | { readonly kind: 'keep'; readonly input: { readonly id: string; readonly cardId: string } }
  | { readonly kind: 'answer' | 'prediction' | 'miss'; readonly input: { readonly id: string } };

export type Operation = CardOperation | (Stamp & LessonWork);

export type CardState = { readonly version: number; readonly memory: Memory | null; readonly aside?: boolean };

export type Answer =
  | ({ readonly kind: 'saved' | 'stale' } & CardState)
  | { readonly kind: 'no-such-card' | 'nothing-to-undo' | 'bad-input' };

/** An operation, with the server's answer once there is one. */
export type Change = Operation & { readonly answer?: Answer };

export function cardIdOf(operation: Operation): string | null {
  if (operation.kind === 'keep') return operation.input.cardId;
  return 'cardId' in operation ? operation.cardId : null;
}

export function withoutUndone(changes: readonly Change[]): readonly Change[] {
  const undone = new Set(changes.map((change) => change.kind === 'undo' && change.undoes));
  return changes.filter(({ reviewId }) => !undone.has(reviewId));
}

/** Stands for a learner who has saved nothing yet. Their first operation makes them a guest. */
export const visitorId = 'visitor';
/** Operations in one request. */
export const largestBatch = 50;
/** Characters of JSON. No real operation is half as long. */
export const longestOperation = 2_000;
