// The result of a first answer, and how it differs from an earlier one.
import { isAbove, type Level, type Point, type Rubric } from '../rubric.ts';
import { saidIn, type Turn } from './interview.ts';

/** `ticked` has positions in the rubric. `mistakes` is null for an attempt from before the grader. */
export type Score = { readonly ticked: readonly number[]; readonly mistakes: number | null };

export function scoreOf(rubric: Rubric, answer: Turn): Score {
  const { points, mistakes } = saidIn(rubric, answer);
  const wrongChoices = (answer.notes ?? []).filter(({ severity }) => severity === 'wrong');
  return {
    ticked: rubric.points.flatMap(({ id }, at) => (points.includes(id) ? at : [])),
    mistakes: mistakes.length + wrongChoices.length,
  };
}

/** The points that an answer is expected to make: those up to its level that the learner had been taught. */
export function countedPoints({ points }: Rubric, level: Level, untaught: readonly string[] = []): readonly Point[] {
  return points.filter((point) => !isAbove(point.level, level) && !untaught.includes(point.id));
}

/** An attempt from before the grader has no score until the learner ticks a point. */
export const isScored = ({ ticked, mistakes }: Score): boolean => mistakes !== null || ticked.length > 0;

export function compareScores(rubric: Rubric, before: Score, now: Score): Record<'gained' | 'lost', readonly Point[]> {
  const onlyIn = (one: Score, other: Score) =>
    rubric.points.filter((_, at) => one.ticked.includes(at) && !other.ticked.includes(at));
  return { gained: onlyIn(now, before), lost: onlyIn(before, now) };
}
