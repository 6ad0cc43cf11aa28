// The rules of the placement test. Only the first answer to a question counts, so a second try changes nothing.

import type { QuizResponse } from './quiz.ts';
import type { Sureness } from './sureness.ts';

/** The answer “I don’t know”. It chooses no option, and is saved as wrong. */
export const dontKnow: QuizResponse = [];
export const isDontKnow = (given: QuizResponse): boolean => typeof given !== 'number' && given.length === 0;

/** Right, and not marked as a guess. A lesson does not ask how sure the reader is, and its answers show nothing. */
export const showsKnowledge = ({ correct, sureness }: { correct: boolean; sureness: Sureness | null }): boolean =>
  correct && sureness !== null && sureness !== 1;
