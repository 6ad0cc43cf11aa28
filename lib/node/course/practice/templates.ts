// Makes a question's template for one level, without the grader's patterns.
import { targetOf } from '#content/attacks.ts';
import { isAbove, type Level } from '#lib/practice/rubric.ts';
import type { AnswerTemplate } from '#lib/practice/template/template.ts';
import type { CourseQuestion } from './questions.ts';

export function templateOf(question: CourseQuestion, level: Level): AnswerTemplate {
  const { id: questionId, useCase, locks, lease } = question;
  const { isModelled, actor, store, writes, transactional } = targetOf(questionId);
  const points = question.points
    .filter((point) => point.isAlwaysSaid || !isAbove(point.level, level))
    .map(({ id, label, lead, section, onlyWith, ways, level: expectedAt }) => ({
      id,
      label,
      lead,
      section,
      onlyWith,
      isGiven: isAbove(expectedAt, level),
      ways: ways.map(({ id, says, flaw, template }) => ({ id, says, flaw, ...template })),
    }));
  const target = { isModelled, actor, store, writes, transactional };
  return { questionId, level, useCase, locks, lease, points, target };
}
