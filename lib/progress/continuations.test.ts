import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { afterPlan, continuationsOf } from './continuations.ts';
import { answerTo, classicDone, row } from './next-steps.fixture.ts';

const noCards = { left: 0, unmet: 0, first: null, mistakesFirst: 0, essentials: null, openMistakes: 0, at: 0 };
const reading = { slug: 'a', number: 1, title: 'A', question: 'Why?', minutesLeft: 8, isBegun: false, at: 0 };
const quiz = { href: '/quiz?seed=1', title: 'The essentials', answered: 3, total: 10 };
const offered = ({ cards, ...more }) =>
  continuationsOf({
    rows: [],
    answers: [],
    reading,
    quiz: null,
    hasTakenQuiz: false,
    questionById: (id: string) => ({ title: id, asks: `${id}?` }),
    cards: { ...noCards, ...cards },
    ...more,
  });

test('what was done last leads, and the others follow in at most three rows', async () => {
  const kinds = ['cards', 'reading', 'quiz', 'answer'];
  const times = fc.uniqueArray(fc.integer({ min: 1, max: 99 }), { minLength: 4, maxLength: 4 });
  await fc.assert(
    fc.property(times, (at) => {
      const all = offered({
        cards: { left: 3, at: at[0] },
        reading: { ...reading, isBegun: true, at: at[1] },
        quiz: { ...quiz, at: at[2] },
        answers: [answerTo('a', { at: at[3], unfinished: { href: '/a', at: at[3] } })],
      });
      const last = kinds[at.indexOf(Math.max(...at))];
      expect(all.map(({ kind }) => kind)).toEqual([last, ...kinds.filter((kind) => kind !== last)]);
      expect(afterPlan(all, null, 100).map(({ kind }) => kind)).toEqual([
        'plan',
        ...all.slice(0, 3).map(({ kind }) => kind),
      ]);
      expect(afterPlan(all, null, 0)).toEqual(all);
    }),
  );
});

test('after one card, the essentials go on, with the first chapter, the quiz and the template beside them', () => {
  const [main, ...rows] = offered({ cards: { left: 7, at: 1, essentials: { grades: ['knew'], total: 8 } } });
  expect(main).toMatchObject({ title: 'One down, seven to go', href: '/review', round: { done: [true], total: 8 } });
  expect(rows.map(({ href }) => href)).toEqual(['/lessons/a', '/quiz', '/practice/which-lock/build']);
});

test('a template goes on in own words, and an answer of today leads only while it needs something', () => {
  const [afterTemplate] = offered({ answers: [answerTo('a', { state: 'template', last: null })] });
  expect(afterTemplate).toMatchObject({ href: '/practice/a', button: 'Answer in your own words' });
  expect(offered({ answers: [answerTo('a', { isToday: true })] })[0].kind).toBe('reading');
  const [toFix] = offered({ answers: [answerTo('a', { isToday: true, last: { gap: { topic: 'the TTL' } } })] });
  expect(toFix).toMatchObject({
    href: '/practice/a',
    button: 'Answer it again',
    text: 'Last time, you missed the TTL.',
  });
  const waiting = { isToday: true, last: { need: 'unconfirmed', opinionHref: '/practice/a/1' } };
  expect(offered({ answers: [answerTo('a', waiting)] })[0]).toMatchObject({
    href: '/practice/a/1',
    button: 'Finish your answer',
  });
});

test('an unfinished mock does not give its question away', () => {
  const [main] = offered({ answers: [answerTo('secret', { unfinished: { href: '/practice/mock/1', at: 1 } })] });
  expect(JSON.stringify(main)).not.toContain('secret');
});

test('mistakes are counted only if all the open ones come first', () => {
  const why = (mistakesFirst: number) => offered({ cards: { left: 9, mistakesFirst, openMistakes: 5 } })[0].why;
  expect([5, 3, 0].map(why)).toEqual([
    'Your 5 mistakes come first',
    'Your earlier mistakes come first',
    'They are due today',
  ]);
});

test('with nothing due, a learner who has only reviewed cards is offered the next ones', () => {
  const rows = [
    { ...row('a', 'unread'), cards: 6, seen: 6 },
    { ...row('b', 'unread'), cards: 6, seen: 0 },
  ];
  expect(offered({ rows, cards: { at: 1 } })[0].href).toBe('/review?lesson=b');
  expect(offered({ rows })[0].href).toBe('/lessons/a');
});

test('a chapter’s cards that were begun go on, before the essentials and the earlier chapters', () => {
  const rows = [
    { ...row('a', 'unread'), cards: 6, seen: 0 },
    { ...row('b', 'unread'), cards: 6, seen: 2 },
  ];
  const [main] = offered({ rows, cards: { at: 1, lesson: 'b', unmet: 8 } });
  expect(main).toMatchObject({ href: '/review?lesson=b', button: 'Continue its cards' });
});

test('essentials that were never met are offered, and not called due', () => {
  const [main] = offered({ cards: { unmet: 8 } });
  expect(main).toMatchObject({ href: '/review', title: 'Eight essential cards', button: 'Start the cards' });
});

test('a learner who has done everything still gets a button', () => {
  const all = offered({ reading: null, hasTakenQuiz: true, answers: [classicDone] });
  expect(all.map(({ href }) => href)).toEqual(['/practice/mock']);
});
