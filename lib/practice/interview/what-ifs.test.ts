// @module-tag slow
import { expect, test } from 'vitest';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { levels } from '../rubric.ts';
import { countedPoints } from '../verdict/score.ts';
import { begin, finish, hearing, rubric } from './interview.fixture.ts';
import { turnOf } from './interview.ts';
import { beginInterview } from './moves.ts';
import { transcriptOf } from './transcript.ts';
import { whatIfsOf } from './what-ifs.ts';

test('every answer gets a question on a point of its level, and then the trap', () => {
  for (const question of allQuestions())
    for (const level of levels)
      for (const points of [[], question.points.map(({ id }) => ({ id, sure: true, evidence: [] }))]) {
        const start = beginInterview(question, turnOf('Words.', { ...hearing(), points }), level);
        const [first, ...rest] = finish(question, start).replies.map(({ to }) => to);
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

test('a returning question asks every other one before it repeats the oldest, each with its own strong reply', () => {
  for (const question of allQuestions()) {
    const askable = [question.trap, ...countedPoints(question, 'senior').filter(({ onlyWith }) => !onlyWith)];
    const earlier = [];
    while (earlier.length <= askable.length) {
      const begun = beginInterview(question, turnOf('Words.', hearing()), 'senior', {}, earlier);
      expect(begun.whatIfs).toHaveLength(earlier.length > 0 ? 1 : 2);
      expect(whatIfsOf(question, { ...begun, mock: {} }, earlier)).toHaveLength(2);
      for (const { question: asked, strong } of transcriptOf(question, finish(question, begun)))
        expect(strong).toEqual({ text: askable.find(({ ask }) => ask === asked).reply });
      earlier.push(...begun.whatIfs);
    }
    expect(new Set(earlier.map((one) => one.question)).size).toBe(askable.length);
    expect(earlier.at(-1)).toEqual(earlier[0]);
  }
});
