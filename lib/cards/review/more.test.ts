// The offer at the end of a review: its order, and that its link deals what it promised.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dayMs } from '#lib/time.ts';
import type { DeckEntry } from '../schedule/priority.ts';
import { type Learner, type Review, reviewOf } from '../schedule/review.ts';
import { type GradeNumber, graded, newMemory } from '../schedule/schedule.ts';
import { moreIn, moreOf, moreUpTo, reviewOfMore } from './more.ts';
import type { DueCard } from './pick-study.ts';
import { begin, cardOf, start, today } from './session.fixture.ts';
import { placeWords, type SessionState, showNext, startSession } from './session-state.ts';
import { step } from './session-step.ts';

type Entry = DueCard & DeckEntry;
const learner: Learner = { level: 'senior', minutes: 5, path: ['fencing'], planned: null };

function studied(id: string, grade: GradeNumber, daysAgo: number): Entry {
  const at = start - daysAgo * dayMs;
  return { card: cardOf(id), version: 1, memory: graded(id, newMemory(at), grade, at) };
}

const answered = (state: SessionState, grade: GradeNumber): SessionState =>
  step(step(state, { kind: 'reveal', typed: null }), { kind: 'grade', grade, id: `${state.done.length}`, now: start });

/** Knows every card of the review, each of which must come once. */
function afterKnowing(deck: readonly Entry[], { cards, planned }: Review<Entry>): readonly Entry[] {
  let state = startSession(cards, start, today, {}, null, planned);
  while (state.shown) state = answered(state, 3);
  expect(state.done).toHaveLength(cards.length);
  return deck.map((entry) => state.cards.find(({ id }) => id === entry.card.id) ?? entry);
}

test('waiting cards come first, then the unseen core, extras and reference, then cards ahead of time', () => {
  const deck = [
    studied('ahead', 4, 1),
    studied('known', 3, 0),
    studied('due', 3, 9),
    { ...studied('aside', 3, 9), aside: true },
  ];
  const course = [
    { ...cardOf('reference'), lesson: 'clocks' },
    cardOf('extra'),
    { ...cardOf('staff'), depth: 'staff' },
    { ...cardOf('core'), core: true },
    cardOf('aside'),
  ] as const;
  expect(moreOf(deck, course, learner, today, [])).toEqual(['due', 'core', 'extra', 'reference', 'ahead']);
});

test('the offer has one card of a note, and none of a note that was dealt', () => {
  const deck = ['a1', 'a2', 'b1', 'b2'].map((id) => ({ card: { ...cardOf(id), siblingKey: id[0] }, memory: null }));
  expect(moreOf(deck, [], learner, today, deck.slice(0, 1))).toEqual(['b1']);
});

test('with any plan or none, each offer is dealt as promised and only once, until every card was asked', {
  tags: 'slow',
}, async () => {
  const history = fc.tuple(fc.constantFrom<GradeNumber>(1, 2, 3, 4), fc.constantFrom(0, 1, 30));
  const plan = { date: today.date, cards: [], since: today.start };
  const plans = fc.constantFrom<Learner['planned']>(null, plan, { ...plan, isStopped: true });
  const check = fc.property(fc.array(history, { maxLength: 30, size: 'max' }), plans, (histories, planned) => {
    const who = { ...learner, planned };
    let deck: readonly Entry[] = histories.map(([grade, daysAgo], at) => studied(`c${at}`, grade, daysAgo));
    let review = reviewOf(deck, who, today);
    for (;;) {
      const ids = moreOf(deck, [], who, today, review.cards);
      deck = afterKnowing(deck, review);
      if (!ids) break;
      review = reviewOfMore(deck, who, today, moreIn(ids.join()));
      expect(review.cards.map(({ card }) => card.id)).toEqual(ids);
      expect(reviewOfMore(afterKnowing(deck, review), who, today, ids).cards).toEqual([]);
    }
    expect(deck.filter(({ memory }) => memory?.lastReview !== start)).toEqual([]);
  });
  await fc.assert(check, { numRuns: 40 });
});

test('a link names at most eight cards, each once, and a released or damaged one names none', () => {
  expect(moreIn('a,a,b,c,d,e,f,g,h,i')).toEqual([...'abcdefg']);
  expect([undefined, '', '40', ['a', 'b'], 'a\0'].flatMap(moreIn)).toEqual([]);
});

test('a released link fills the day up to its number, by twenty cards at most', () => {
  const deck = Array.from({ length: 60 }, (_, at) => studied(`card-${at}`, 3, 9));
  const counts = ['1', '22', '99', 'a', undefined].map((value) => moreUpTo(value, deck, learner, today).length);
  expect(counts).toEqual([15, 22, 35, 0, 0]);
  const review = reviewOfMore(deck, learner, today, moreUpTo('22', deck, learner, today));
  expect(moreUpTo('22', afterKnowing(deck, review), learner, today)).toEqual([]);
});

test('a missed card repeats without changing the promised total', () => {
  let state = begin('a', 'b');
  const places = ([1, 3, 3] as const).map((grade) => {
    state = answered(state, grade);
    return placeWords(state, start);
  });
  expect(places).toEqual(['Card 2 of 2, 1 to repeat', 'Once more, 1 left', '']);
});

test('a card that repeats before the last one says which card is still to come', () => {
  const later = start + 120_000;
  const state = showNext(answered(begin('a', 'b'), 1), later);
  expect(placeWords(state, later)).toBe('Once more, before card 2 of 2');
  expect(placeWords(answered(state, 3), later)).toBe('Card 2 of 2');
});

test('a card that was failed yesterday is one of the mistakes, in the share, the offer and the session', () => {
  const known = Array.from({ length: 40 }, (_, at) => studied(`known${at}`, 3, 9));
  const unseen = { card: { ...cardOf('failed'), lesson: 'clocks' }, memory: null, version: 0 };
  const shown = step(startSession([unseen], start, today), { kind: 'reveal', typed: null });
  const failed = step(shown, { kind: 'grade', grade: 1, id: 'a', now: today.start - 1 }).cards[0]!;
  const deck = [...known, failed, { ...studied('mistake', 3, 1), missedAt: today.start - 2 }];
  const state = startSession(reviewOf(deck, learner, today).cards, start, today);
  expect([state.shown, answered(state, 3).shown]).toEqual(['mistake', 'failed']);
  expect(moreOf(deck, [], learner, today, []).slice(0, 2)).toEqual(['mistake', 'failed']);
});

test('a new card that was known only when it repeated comes before one that was known at once', () => {
  const missed = studied('missed', 1, 1);
  const repeated = { ...missed, memory: graded('missed', missed.memory, 3, missed.memory.due) };
  expect(startSession([studied('known', 3, 1), repeated], start, today).shown).toBe('missed');
});
