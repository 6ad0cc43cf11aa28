// What to say about a review. It names only the main wrong statement, which has the first of `review.lines`.
import type { CodeReview } from '#lib/code/exercise.ts';
import { spanNameOf, statementAt } from '#lib/code/statements.ts';
import { isRightLine, isRightReview, type ReviewAnswer } from '#lib/practice/code/result.ts';

/** A wrong statement that breaks nothing, or the reverse. “Nothing breaks” is always the last option. */
export const isContradictory = ({ options }: CodeReview, { line, option }: ReviewAnswer): boolean =>
  (line === null) !== (option === options.length - 1);

export function reviewVerdictOf(source: string, review: CodeReview, answer: ReviewAnswer): string {
  const [main] = review.lines;
  const { line } = answer;
  const nameOf = (at: number): string => spanNameOf(statementAt(source, at));
  const truth = main === undefined ? 'this code has no bug' : `the bug is in ${nameOf(main)}`;
  if (isContradictory(review, answer)) return `Wrong: your two answers disagree, and ${truth}.`;
  if (!isRightLine(review, line)) return `Wrong${line === null || main === undefined ? '' : ' statement'}: ${truth}.`;
  const isMain = line === null || main === undefined || nameOf(line) === nameOf(main);
  const place = isMain ? truth : `your pick is part of the bug in ${nameOf(main)}`;
  if (!isRightReview(review, answer)) return `Wrong prediction, but ${place}.`;
  return `Right${line === null ? '' : ' statement'}: ${place}.`;
}
