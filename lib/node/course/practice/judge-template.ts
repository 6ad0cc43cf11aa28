// Judges a filled template with the grader of its question.
import { targetOf } from '#content/attacks.ts';
import type { Check } from '#lib/practice/attack/design.ts';
import { subjectOf, type Turn } from '#lib/practice/interview/interview.ts';
import { designOfTemplate } from '#lib/practice/template/heard-design.ts';
import { judge } from '#lib/practice/template/rules.ts';
import type { Blanks } from '#lib/practice/template/template.ts';
import { hearAnswer } from './grader.ts';
import type { CourseQuestion } from './questions.ts';

export function judgeTemplate(question: CourseQuestion, blanks: Blanks, paragraph?: string): Turn {
  return judge(blanks, question, (text) => hearAnswer(question.id, text), paragraph);
}

/** The check that the choices and the words of a filled template come to. */
export function heardCheckOf(question: CourseQuestion, blanks: Blanks): Check {
  const subject = subjectOf(question, targetOf(question.id));
  return designOfTemplate(subject, blanks, judgeTemplate(question, blanks))?.check ?? 'none';
}
