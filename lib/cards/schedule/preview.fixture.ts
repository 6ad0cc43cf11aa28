import { type GradeNumber, graded, type Memory, type Weights } from './schedule.ts';

/** What each of the four grades would do. */
export function preview(
  cardId: string,
  memory: Memory,
  now: number,
  weights?: Weights,
): readonly { grade: GradeNumber; after: Memory }[] {
  return ([1, 2, 3, 4] as const).map((grade) => ({ grade, after: graded(cardId, memory, grade, now, weights) }));
}
