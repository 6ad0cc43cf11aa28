// A template's answer that the learner says from memory, heard by the real grader.
// @module-tag slow
import { expect, test } from 'vitest';
import { turnOf } from '#lib/node/course/practice/grader.fixture.ts';
import { allQuestions, questionById } from '#lib/node/course/practice/questions.ts';
import { templateOf } from '#lib/node/course/practice/templates.ts';
import { completed } from '../template/template.fixture.ts';
import { fillingOf } from '../template/template.ts';
import { textOfAnswer } from '../template/whole-answer.ts';
import { fromMemoryOf } from './from-memory.ts';
import { isQuestion, tasksOf } from './needs.ts';
import { goodLineOf } from './wording.ts';

const leader = questionById('leader');

function recalled(question, text, choices = { lock: question.answers[0].id }, pick = undefined, level = 'senior') {
  const template = templateOf(question, level);
  const filling = fillingOf(template, completed(template, choices, pick));
  return fromMemoryOf(question, filling, level, turnOf(question.id, text));
}

test('other words are shown beside their points, and a point that was not found is asked about', () => {
  const text =
    "so i'd go with etcd since it's consensus backed and i care about being right here fifteen second lease keep alive " +
    'every five if the leader dies somebody else picks it up you can still get two leaders after a gc pause so each ' +
    'one gets a number that only goes up and the store throws away anything with an older number';
  const answer = recalled(leader, text);
  expect(Object.fromEntries(answer.points.map((point) => [point.id, point.text]))).toEqual({
    'lease-timing': expect.stringContaining('fifteen second lease'),
    'split-brain': expect.stringContaining('two leaders'),
    'epoch-check': expect.stringContaining('older number'),
    'step-down': '',
  });
  expect(tasksOf(answer).map(({ need, point }) => `${need} ${point.id}`)).toEqual([
    'ask step-down',
    'confirm epoch-check',
  ]);
});

test.each(allQuestions())('each template of $id only asks, and has the sentences of its own ways', (question) => {
  for (const whole of question.answers) {
    const answer = recalled(question, textOfAnswer(whole), { lock: whole.id });
    expect(tasksOf(answer).filter(({ need }) => !isQuestion(need))).toEqual([]);
    expect(tasksOf(answer).map(({ point }) => point.id)).toEqual(expect.arrayContaining(question.deciding));
    for (const { id, advice } of answer.points) {
      const point = question.points.find((one) => one.id === id);
      expect(advice).toBe(point.ways.find((way) => way.id === whole.ways[id]).advice ?? point.advice);
    }
  }
});

test('no good line stands above words from memory, whatever was picked in the template', () => {
  const missing =
    (isMissed) =>
    ({ blank, misses }) =>
      isMissed(blank) && misses.length === 0 ? blank.wrong[0] : blank.right;
  const after = (isMissed) => recalled(leader, 'I use etcd.', undefined, missing(isMissed));
  const once = after(({ points }) => points.includes('step-down'));
  expect(once.points.filter(({ by }) => by === 'shown')).toMatchObject([{ id: 'step-down' }]);
  expect([once, after(() => true)].map(goodLineOf)).toEqual([undefined, undefined]);
});

test('a point above the level is left out', () => {
  const { points } = recalled(leader, 'I use etcd.', undefined, undefined, 'mid');
  expect(points.map(({ id }) => id)).toEqual(leader.points.flatMap(({ id, level }) => (level === 'mid' ? id : [])));
});
