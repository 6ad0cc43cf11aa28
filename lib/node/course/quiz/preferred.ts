// Which questions a plan and a first round ask before any others.
import { preferredQuestions } from '#content/preferred-questions.ts';
import type { Quiz } from '#lib/quiz/quiz.ts';

export const isPreferred = ({ id, core }: Quiz): boolean => core === true || preferredQuestions.includes(id);

/** The learner judges a design, as in an interview, instead of recalling a sentence. */
export const hasCodeOrClaim = ({ code, question }: Quiz): boolean =>
  code !== undefined || question.includes('A candidate says');
