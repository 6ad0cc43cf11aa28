// Makes a question's template for one level, without the grader's patterns.
import { targetOf } from '#content/attacks.ts';
import { isAbove, type Level } from '#lib/practice/rubric.ts';
import type { AnswerTemplate } from '#lib/practice/template/template.ts';
import type { CourseQuestion } from './questions.ts';

export function templateOf(question: CourseQuestion, level: Level): AnswerTemplate {
  const { id: questionId, title, asks, brief, prompt, answers, points } = question;
  const { isModelled, actor, store, writes, transactional } = targetOf(questionId);
  return {
    questionId,
    title,
    asks,
    brief,
    prompt,
    level,
    answers,
    points: points.map(({ id, label, section, level: from }) => ({
      id,
      label,
      section,
      isGiven: isAbove(from, level),
    })),
    target: { isModelled, actor, store, writes, transactional },
  };
}
