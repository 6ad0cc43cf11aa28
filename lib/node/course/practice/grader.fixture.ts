// Hears and attacks a text as the site does.
import { targetOf } from '#content/attacks.ts';
import { attacked } from '#lib/practice/attack/attack.fixture.ts';
import type { Design } from '#lib/practice/attack/design.ts';
import { designOfTurn } from '#lib/practice/interview/designs.ts';
import { subjectOf, type Turn } from '#lib/practice/interview/interview.ts';
import type { Heard } from '#lib/practice/rubric.ts';
import { hearAnswer } from './grader.ts';
import { rubricOf } from './rubrics.ts';

export const sure = (heard: readonly Heard[]): string[] => heard.filter((one) => one.sure).map(({ id }) => id);
export const dictated = (text: string): string =>
  `um so ${text
    .toLowerCase()
    .replace(/(?<=\d):/g, ' ')
    .replace(/[.,:;?“”]/g, '')}`;

export function turnOf(question: string, text: string, replyTo?: string): Turn {
  return { text, hearing: hearAnswer(question, text, replyTo), corrections: {} };
}

export function designIn(question: string, text: string): Design | null {
  return designOfTurn(subjectOf(rubricOf(question), targetOf(question)), turnOf(question, text));
}

/** The threat that breaks the design, or else `holds`, `unknown` or `unread`. */
export function verdictOn(question: string, text: string): string {
  const design = designIn(question, text);
  const result = design && attacked(question, design);
  return result?.kind === 'broken' ? result.threat : (result?.kind ?? 'unread');
}
