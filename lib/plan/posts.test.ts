import { expect, test } from 'vitest';
import { addDays } from '#lib/day.ts';
import {
  breakInWords,
  daysLeft,
  doneInWords,
  drawnPosts,
  fenceOf,
  type Post,
  postsInWords,
  postsOf,
  shortDate,
} from './posts.ts';
import { noCuts, type Plan } from './types.ts';

const post = (cards: number, lesson: number, answer: number): Post => ({
  date: '2026-10-07',
  cards,
  lesson,
  answer,
  parts: [],
  state: 'coming',
});

test('describes the evenings in one sentence', () => {
  const posts = [post(5, 12, 8), post(5, 12, 8), post(9, 0, 16), post(17, 0, 8)];
  expect(postsInWords(posts)).toBe('4 evenings: 2 with reading, 2 with answers and cards.');
  expect(postsInWords([post(9, 0, 0)])).toBe('1 evening: 1 with answers and cards.');
});

test('tonight is the first post and says what it is for', () => {
  const plan: Plan = {
    tonight: [
      { kind: 'cards', cards: ['a'], minutes: 5 },
      { kind: 'lesson', slug: 'redlock', passages: ['intro'], minutes: 11 },
      { kind: 'answer', question: 'booking', minutes: 8 },
    ],
    later: [{ date: '2026-10-08', steps: [{ kind: 'cards', cards: [], minutes: 25 }] }],
    leftOut: noCuts,
  };
  expect(postsOf(plan, '2026-10-07', { redlock: 'Redlock', booking: 'Sell each seat once' })).toEqual([
    {
      date: '2026-10-07',
      cards: 5,
      lesson: 11,
      answer: 8,
      parts: ['“Redlock”', '“Sell each seat once” aloud'],
      state: 'coming',
    },
    { date: '2026-10-08', cards: 25, lesson: 0, answer: 0, parts: [], state: 'coming' },
  ]);
});

test('draws weeks for a distant date, and loses no evening', () => {
  const year = Array.from({ length: 365 }, () => post(10, 5, 8));
  expect(drawnPosts(year.slice(0, 90)).areWeeks).toBe(false);
  const { drawn, areWeeks } = drawnPosts(year);
  expect([drawn.length, areWeeks]).toEqual([53, true]);
  expect(drawn.reduce((minutes, { cards }) => minutes + cards, 0)).toBe(3650);
});

const start = '2026-10-07';
const on = (day: number, state: Post['state']): Post => ({ ...post(5, 12, 8), date: addDays(start, day), state });

test('a missed evening is a gap in its place, and stays in the total', () => {
  const fence = fenceOf([on(1, 'done'), on(4, 'coming')], start, addDays(start, 5));
  expect(fence.map(({ state }) => state)).toEqual(['missed', 'done', 'missed', 'missed', 'coming']);
  expect(fence[2]).toMatchObject({ date: '2026-10-09', cards: 0, lesson: 0, answer: 0 });
  expect(postsInWords(fence)).toBe('5 evenings: 3 missed, 1 done, 1 with reading.');
});

test('a past week is as high as what was done in it, and a gap if nothing was', () => {
  const coming = Array.from({ length: 84 }, (_, at) => on(16 + at, 'coming'));
  const { drawn } = drawnPosts(fenceOf([on(3, 'done'), ...coming], start, addDays(start, 100)));
  expect(drawn.slice(0, 3).map(({ state, cards }) => `${state} ${cards}`)).toEqual(['done 5', 'missed 0', 'coming 25']);
});

test('formats dates and the days until the interview', () => {
  expect(shortDate('2026-10-19')).toBe('Mon 19 Oct');
  expect(daysLeft('2026-10-06', '2026-10-19')).toBe('13 days');
  expect(daysLeft('2026-10-18', '2026-10-19')).toBe('1 day');
});

test('after a break, one line says what moved', () => {
  const names = { sagas: 'Sagas' };
  expect(breakInWords({ moved: 'sagas', dropped: [] }, noCuts, names)).toBe(
    'Welcome back. “Sagas” moved to tonight. All chapters and questions fit.',
  );
  expect(breakInWords({ moved: null, dropped: ['sagas', 'a', 'b'] }, noCuts, names)).toBe(
    'Welcome back. “Sagas” and 2 more dropped out.',
  );
});

test.each([
  ['lessons', '2 chapters are left out.'],
  ['shortened', '2 chapters are shortened.'],
  ['questions', '2 questions are left out.'],
  ['askedOnce', 'There is time for every chapter. 2 questions are asked only once.'],
])('a plan with a cut among its %s does not say that it fits', (kind, words) => {
  expect(breakInWords({ moved: null, dropped: [] }, { ...noCuts, [kind]: ['a', 'b'] }, {})).toBe(
    `Welcome back. ${words}`,
  );
});

test.each([
  [5, 9, '5 of 14 evenings done'],
  [5, 7, '5 evenings done, 7 to go'],
  [0, 12, '12 evenings to go'],
  [12, 0, '12 evenings done'],
])('with %i of 14 evenings done and %i left, the count is “%s”', (done, left, words) => {
  expect(doneInWords(done, left, '2026-10-01', '2026-10-15')).toBe(words);
});

test('a single sitting is not counted as “0 of 1”', () => {
  expect(doneInWords(0, 1, '2026-10-01', '2026-10-02')).toBe('1 evening to go');
});
