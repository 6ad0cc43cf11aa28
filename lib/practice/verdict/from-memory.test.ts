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
import { tasksOf } from './needs.ts';
import { goodLineOf, selfCheckOf } from './wording.ts';

const leader = questionById('leader');

function recalled(question, text, choices = { lock: question.answers[0].id }, level = 'senior') {
  const template = templateOf(question, level);
  const filling = fillingOf(template, completed(template, choices));
  return fromMemoryOf(question, filling, level, turnOf(question.id, text));
}

test('other words are shown beside their points', () => {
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
});

test.each(allQuestions())(
  'each template of $id asks about every part in order, and has the sentences of its own ways',
  (question) => {
    for (const whole of question.answers) {
      const answer = recalled(question, textOfAnswer(whole), { lock: whole.id });
      expect(tasksOf(answer)).toEqual(answer.points.map((point) => ({ point, need: 'ask' })));
      expect(answer.points.map(({ id }) => id)).toEqual(expect.arrayContaining(question.deciding));
      for (const { id, advice } of answer.points) {
        const point = question.points.find((one) => one.id === id);
        expect(advice).toBe(point.ways.find((way) => way.id === whole.ways[id]).advice ?? point.advice);
      }
    }
  },
);

test('the check goes on after a No, and then counts only the parts that got a Yes', () => {
  const answer = recalled(leader, 'I use etcd.');
  const after = (...replies) => ({
    ...answer,
    points: answer.points.map((point, at) => ({ ...point, said: replies[at] })),
  });
  expect(selfCheckOf(after(false))).toEqual({ line: 'Check your own answer', place: '2 of 4' });
  expect(tasksOf(after(false)).map(({ need }) => need)).toEqual(['ask', 'ask', 'ask', 'add']);
  expect(selfCheckOf(after(false, answer.text, false, answer.text))).toEqual({ line: 'You confirmed 2 of 4 parts.' });
});

test('no good line stands above words from memory', () => {
  expect(goodLineOf(recalled(leader, 'I use etcd.'))).toBeUndefined();
});

test('a point above the level is left out', () => {
  const { points } = recalled(leader, 'I use etcd.', undefined, 'mid');
  expect(points.map(({ id }) => id)).toEqual(leader.points.flatMap(({ id, level }) => (level === 'mid' ? id : [])));
});
