// The rules of the placement test. Only the first answer to a question counts, so a second try changes nothing.

import { isDontKnow, type QuizResponse } from './quiz.ts';
import type { Sureness } from './sureness.ts';

type Given = { readonly given: QuizResponse; readonly sureness: Sureness | null };

/**
 * “I don’t know” in the placement test. Nothing was taught yet, so it is no miss. It is saved without a sureness, while
 * “I don’t know” anywhere else has `notStated`.
 */
export const isPlacementPass = ({ given, sureness }: Given): boolean => isDontKnow(given) && sureness === null;

/** For a question of the placement test: whether this answer can be from that test, and not from a lesson or review. */
export const mayBeFromPlacement = (answer: Given): boolean =>
  isDontKnow(answer.given) ? isPlacementPass(answer) : answer.sureness !== null;

/** Right, and not marked as a guess. A lesson does not ask how sure the reader is, and its answers show nothing. */
export const showsKnowledge = ({ correct, sureness }: { correct: boolean; sureness: Sureness | null }): boolean =>
  correct && sureness !== null && sureness !== 1;
