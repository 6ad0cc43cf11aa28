// The steps that practise the whole subject, and no single chapter.
import type { Step } from './types.ts';

/** Six blanks with their verdicts, the built answer, and that answer from memory with its verdict. */
export const minutesForTemplate = 5;

export const templateStep = (question: string): Step => ({ kind: 'template', question, minutes: minutesForTemplate });
