import { expect, test } from 'vitest';
import { nextAnswerOf, nextStepsOf } from './next-steps.ts';

const named = (id: string) => ({ id, title: id });
const row = (id: string, reading: string, answer?: object) => ({
  ...named(id),
  reading,
  aside: 0,
  question: named(id),
  answer: answer ? { question: named(id), state: 'once', last: { share: 1 }, ...answer } : null,
});
const stepsOf = (rows, more = {}) =>
  nextStepsOf({
    due: 0,
    mistakes: 0,
    allMistakes: 0,
    places: [],
    read: [],
    rows,
    answers: rows.flatMap(({ answer }) => answer ?? []),
    ...more,
  });
const actions = (rows, more = {}) => stepsOf(rows, more).map(({ action }) => action);

test('cards come first, then an unfinished answer, then the chapter that is begun', () => {
  const rows = [row('a', 'unread'), row('b', 'part'), row('c', 'whole', { unfinished: { href: '/c', at: 1 } })];
  expect(stepsOf(rows, { due: 5, mistakes: 2, allMistakes: 2 })).toEqual([
    { action: 'Review 5 cards', why: 'Your 2 mistakes come first.', href: '/review' },
    { action: 'Finish your answer', why: 'c.', href: '/c', questionId: 'c' },
    { action: 'Finish “b”', why: 'Chapter 2 of 3.', href: '/lessons/b' },
  ]);
});

test('a place in a chapter that is read does not hold the learner there', () => {
  expect(actions([row('a', 'whole'), row('b', 'unread')], { places: ['a'] })).toEqual(['Read “b”', 'Answer “a”']);
});

test('a flawed answer comes before a missing one, and that before a weak one', () => {
  const rows = [row('a', 'whole', { last: { share: 0.4 } }), row('b', 'whole')];
  const flawed = row('c', 'whole', { last: { share: 1, hasFlaw: true, correction: 'A holder can pause.' } });
  expect([actions([...rows, flawed]), actions(rows)]).toEqual([['Answer “c” again'], ['Answer “b”']]);
});

test('an answer is asked for again until it is ready, but not on its own day', () => {
  const after = (answer: object) => actions([row('a', 'whole', answer)]);
  expect([{}, { isToday: true }, { state: 'ready' }].map(after)).toEqual([['Answer “a” again'], [], []]);
});

test('when some open mistakes wait for tomorrow, both numbers are named', () => {
  expect(stepsOf([], { due: 9, mistakes: 3, allMistakes: 5 })[0].why).toBe('You begin with 3 of your 5 open mistakes.');
});

test('with nothing due, a learner who has only drilled is offered the next cards', () => {
  const rows = (seen: number) => [
    { ...row('a', 'unread'), cards: 6, seen },
    { ...row('b', 'unread'), cards: 6, seen: 0 },
  ];
  expect(stepsOf(rows(6)).map(({ href }) => href)).toEqual(['/review?lesson=b', '/lessons/a']);
  expect(actions(rows(0))).toEqual(['Read “a”']);
});

test('reading goes on after the chapter last read, and then with those that were left out', () => {
  const rows = [row('a', 'unread'), row('b', 'whole'), row('c', 'unread'), row('d', 'whole')];
  expect(actions(rows, { read: ['d', 'b', 'reference'] })[0]).toBe('Read “c”');
  expect(actions(rows, { read: ['b', 'd'] })[0]).toBe('Read “a”');
});

test('Practice gets the answer that home offers', () => {
  const rows = [row('a', 'unread'), row('b', 'whole')];
  const begun = { question: named('c'), unfinished: { href: '/c', at: 1 } };
  for (const answers of [[], [begun]])
    expect(stepsOf(rows, { answers })).toContainEqual(nextAnswerOf({ rows, answers }));
});
