import { hearDesign } from '#content/attacks.ts';
import type { Subject } from '#lib/practice/interview/interview.ts';
import type { Rubric } from '#lib/practice/rubric.ts';

export function subjectOf(questionId: string, rubric: Rubric): Subject {
  return { rubric, hearDesign: (text, heard, before) => hearDesign(questionId, text, heard, before) };
}
