// The points that the cheat sheet reminds a learner of, each as one line of advice.
import { countedPoints, isScored, type Score } from '#lib/practice/interview/score.ts';
import type { Level, Point } from '#lib/practice/rubric.ts';
import { allQuestions, questionById } from './questions.ts';

type QuestionScore = Score & { readonly questionId: string; readonly untaught?: readonly string[] };

const maxPoints = 5;

/** The points that count against an answer. */
function lackedBy({ questionId, ticked, untaught }: QuestionScore, level: Level): readonly Point[] {
  const question = questionById(questionId);
  if (!question) return [];
  return countedPoints(question, level, untaught).filter((point) => !ticked.includes(question.points.indexOf(point)));
}

/** Heaviest first, and each idea once. */
function adviceFor(points: readonly Point[]): readonly string[] {
  return points
    .toSorted((one, other) => other.weight - one.weight)
    .filter(({ idea }, at, all) => all.findIndex((other) => other.idea === idea) === at)
    .slice(0, maxPoints)
    .map(({ advice }) => advice);
}

/** What the last answer to each question lacked. `scores` are oldest first; at equal weight, a newer miss wins. */
export function missedPointsOf(scores: readonly QuestionScore[], level: Level): readonly string[] {
  const last = scores
    .filter(isScored)
    .toReversed()
    .filter(({ questionId }, at, all) => all.findIndex((other) => other.questionId === questionId) === at);
  return adviceFor(last.flatMap((score) => lackedBy(score, level)));
}

/** For a learner without missed points: the heaviest point of each of the most asked questions. */
export function keyPoints(): readonly string[] {
  const questions = allQuestions().toSorted((one, other) => one.rank - other.rank);
  return adviceFor(
    questions.flatMap(({ points }) => points.toSorted((one, other) => other.weight - one.weight)[0] ?? []),
  );
}
