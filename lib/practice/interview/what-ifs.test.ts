// @module-tag slow
import { expect, test } from 'vitest';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { levels } from '../rubric.ts';
import { countedPoints } from '../verdict/score.ts';
import { beginInterview } from './begin.ts';
import { begin, hearing, rubric } from './interview.fixture.ts';
import { turnOf } from './interview.ts';
import { whatIfsOf } from './what-ifs.ts';

test('every answer gets a question on a point of its level, and then the trap', () => {
  for (const question of allQuestions())
    for (const level of levels)
      for (const points of [[], question.points.map(({ id }) => ({ id, sure: true, evidence: [] }))]) {
        const start = beginInterview(question, turnOf('Words.', { ...hearing(), points }), level);
        const [first, ...rest] = whatIfsOf(question, start);
        const askable = countedPoints(question, level).filter((one) => !one.onlyWith && one.id !== question.trap.point);
        expect(
          askable.map(({ ask }) => ask),
          question.id,
        ).toContain(first.question);
        expect(rest).toMatchObject([{ question: question.trap.ask }]);
      }
});

test('a fault is asked about first, and then the heaviest missing point that was taught', () => {
  const firstOn = (interview) => whatIfsOf({ ...rubric, trap: { point: 'payment-order' } }, interview)[0].gap;
  const answer = begin('no-lock-first', 'conditional-update');
  expect(firstOn(begin('lock-alone'))).toBe('lock-alone');
  expect(firstOn(answer)).toBe('expiring-hold');
  expect(firstOn({ ...answer, untaught: ['expiring-hold'] })).toBe('unique-constraint');
});
