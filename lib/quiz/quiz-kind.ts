// The kind of a question in words, shown above it.
import { depthWord } from '#lib/cards/depth.ts';
import type { Quiz, QuizKind } from './quiz.ts';

export const quizKinds: Readonly<Record<QuizKind, string>> = {
  single: 'Choose one',
  several: 'Choose all that apply',
  order: 'Put in order',
  number: 'Type a number',
  predict: 'Predict the outcome',
  trace: 'Check a run',
  drill: 'Do the maths',
};

/** With the level of interview that it is for, unless it is for all. */
export function quizKindWords({ kind, depth }: Quiz): string {
  return quizKinds[kind] + depthWord(depth);
}
