// Judges a filled template with the grader of its question.
import { type Judgement, judge } from '#lib/practice/template/rules.ts';
import type { Blanks } from '#lib/practice/template/template.ts';
import { hearAnswer } from './grader.ts';
import type { Question } from './questions.ts';

export function judgeTemplate(question: Question, blanks: Blanks): Judgement {
  return judge(blanks, question, (text) => hearAnswer(question.id, text));
}
