import { expect, test } from 'vitest';
import { answerTo, classicDone, row } from './next-steps.fixture.ts';
import { nextAnswerOf, nextChapterOf } from './next-steps.ts';

const inOrder = (slugs: readonly string[]) => new Map(slugs.map((slug, at) => [slug, { at }]));
const chapterAfter = (rows, { places = [], read = [] }) =>
  nextChapterOf({ rows, places: inOrder(places), read: inOrder(read) })?.id;
const nextHref = (rows, more = [classicDone]) =>
  nextAnswerOf({ rows, answers: [...rows.flatMap(({ answer }) => answer ?? []), ...more] })?.href;

test('a place in a chapter that is read does not hold the learner there', () => {
  expect(chapterAfter([row('a', 'whole'), row('b', 'unread')], { places: ['a'] })).toBe('b');
});

test('reading goes on after the chapter last read, and then with those that were left out', () => {
  const rows = [row('a', 'unread'), row('b', 'whole'), row('c', 'unread'), row('d', 'whole')];
  expect(chapterAfter(rows, { read: ['d', 'b', 'reference'] })).toBe('c');
  expect(chapterAfter(rows, { read: ['b', 'd'] })).toBe('a');
});

test('the classic template is offered until it is filled, whatever else was read or answered', () => {
  const rows = [row('a', 'whole', { unfinished: { href: '/a', at: 1 } }), row('b', 'part'), row('c', 'whole')];
  const template = '/practice/which-lock/build';
  expect(nextHref([], [])).toBe(template);
  expect(nextHref(rows, [])).toBe(template);
  expect(nextHref(rows, [answerTo('which-lock', { unfinished: { href: '/practice/which-lock', at: 2 } })])).toBe(
    template,
  );
  expect(nextHref(rows, [answerTo('which-lock', { hasFilledTemplate: true })])).toBe('/a');
});

test('an answer in own words takes it away only once its question is ready', () => {
  const after = (answer: object) => nextHref([row('a', 'whole')], [answerTo('which-lock', answer)]);
  expect([{ isToday: true }, { state: 'ready' }].map(after)).toEqual(['/practice/which-lock/build', '/practice/a']);
});

test('a flawed answer comes before a missing one, and that before a weak one', () => {
  const rows = [row('a', 'whole', { last: { share: 0.4 } }), row('b', 'whole')];
  const flawed = row('c', 'whole', { last: { share: 1, hasFlaw: true, correction: 'A holder can pause.' } });
  expect([nextHref([...rows, flawed]), nextHref(rows)]).toEqual(['/practice/c', '/practice/b']);
});

test('an answer is asked for again until it is ready, but not on its own day', () => {
  const after = (answer: object) => nextHref([row('a', 'whole', answer)]);
  expect([{}, { isToday: true }, { state: 'ready' }].map(after)).toEqual(['/practice/a', undefined, undefined]);
});
