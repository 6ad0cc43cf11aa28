// How strong a learner's answers to the practice questions were, for the level that they prepare for.
import 'server-only';
import type { Depth } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { dateAt, type LocalDay } from '#lib/day.ts';
import type { ListedScore } from '#lib/node/store/attempts.ts';
import { assumedShare, weaknessOf } from '#lib/plan/question-choice.ts';
import type { LastAnswer, Strength } from '#lib/plan/types.ts';
import type { Point, Rubric } from '#lib/practice/rubric.ts';
import { isScored, type Score } from '#lib/practice/verdict/score.ts';
import type { QuestionStanding } from './standing.ts';

type Answer = Score & Pick<ListedScore, 'untaught'>;

/** A point that the learner was not taught, and did not bring up, was not asked. */
const wasUnasked = ({ untaught, ticked }: Answer, { id }: Point, at: number): boolean =>
  untaught.includes(id) && !ticked.includes(at);

/** An answer counts for the points that were taught. */
export function strengthOf({ points }: Rubric, answer: Answer, level: Depth): Strength {
  const { ticked, mistakes } = answer;
  const weights = points.map((point, at) =>
    isBeyond(point.level, level) || wasUnasked(answer, point, at) ? 0 : point.weight,
  );
  const expected = weights.reduce((sum, weight) => sum + weight, 0);
  const said = ticked.reduce((sum, at) => sum + (weights[at] ?? 0), 0);
  return { share: said / Math.max(1, expected), hasMistake: (mistakes ?? 0) > 0 };
}

/** `scores` are oldest first. Only checked ones show a strength, and a template only while there are no own words. */
function lastStrength(
  rubric: Rubric,
  scores: readonly ListedScore[],
  level: Depth,
  zone: string,
): Omit<LastAnswer, 'on'> {
  const checked = scores.filter(isScored);
  const spoken = checked.filter(({ isSpoken }) => isSpoken);
  const answers = spoken.length > 0 ? spoken : checked;
  const strengths = answers.map((score) => strengthOf(rubric, score, level));
  const weak = answers.slice(strengths.findLastIndex((strength) => !weaknessOf(strength)) + 1);
  const weakDays = new Set(weak.map(({ at }) => dateAt(at.getTime(), zone))).size;
  return { ...(strengths.at(-1) ?? { share: assumedShare }), weakDays };
}

/**
 * An answer that came before its lesson does not count, so the plan asks again after the lesson. Only the points that
 * every level expects show that: a plan waits for those before it asks, and may never teach the others.
 */
export function lastAnswers(
  standings: readonly QuestionStanding[],
  level: Depth,
  { date, zone }: LocalDay,
): ReadonlyMap<string, LastAnswer> {
  return new Map(
    standings.flatMap(({ question, scores, last: judged, isRepeated, isReady }) => {
      const wasEarly = (score: ListedScore): boolean =>
        question.points.some((point, at) => point.level === 'mid' && wasUnasked(score, point, at));
      const own = scores.map((row) => (row.id === judged?.id ? judged : row)).filter((row) => !wasEarly(row));
      const last = own.at(-1);
      if (!last) return [];
      // A template puts off the question's return only for its own day.
      const isToday = dateAt(last.at.getTime(), zone) === date;
      const on = isToday ? date : dateAt((own.findLast(({ isSpoken }) => isSpoken) ?? last).at.getTime(), zone);
      const kind = own.some(({ isSpoken }) => isSpoken) ? {} : { isOnlyTemplate: true };
      return [
        [question.id, { ...lastStrength(question, own, level, zone), ...kind, on, isRepeated, isReady }] as const,
      ];
    }),
  );
}
