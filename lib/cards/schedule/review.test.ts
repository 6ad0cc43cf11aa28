// Today's share of a deck: it fits, it ends, and so does a backlog.
import * as fc from 'fast-check';
import { State } from 'ts-fsrs';
import { expect, test } from 'vitest';
import { type Day, dayAt } from '#lib/day.ts';
import { chance } from '#lib/seeded-random.ts';
import { isOwnId } from '../card.ts';
import { moreOf } from '../review/more.ts';
import { cardsLeft, startSession } from '../review/session-state.ts';
import type { DeckEntry } from './priority.ts';
import { isDue, isNew } from './queue.ts';
import { type Learner, type Planned, reviewOf } from './review.ts';
import { type GradeNumber, graded, newMemory, retrievability } from './schedule.ts';

const timeOn = (day: number): number => Date.UTC(2026, 8, 1 + day, 20);
const dayOf = (day: number): Day => dayAt(timeOn(day), 'UTC');
const today = dayOf(0);
const learner: Learner = { level: 'senior', minutes: 25, path: ['main'], planned: null };

const fresh = (id: string, facts: Partial<DeckEntry['card']> = {}): DeckEntry => ({
  card: { id, lesson: 'main', depth: 'mid', ...facts },
  memory: null,
});

function pressed(entry: DeckEntry, grade: GradeNumber, day = 0): DeckEntry {
  const at = timeOn(day);
  const memory = graded(entry.card.id, entry.memory ?? newMemory(at), grade, at);
  return { ...entry, memory, begunAt: isNew(entry) ? at : entry.begunAt };
}

const { memory: faded } = pressed(fresh(''), 4, -20);
const due: typeof fresh = (id, facts) => ({ ...fresh(id, facts), memory: faded });
const many = (count: number, name: string, make = due): DeckEntry[] =>
  Array.from({ length: count }, (_, at) => make(`${name}${at}`));
const asked = (deck: readonly DeckEntry[], who = learner): string[] =>
  reviewOf(deck, who, today).cards.map(({ card }) => card.id);
const knowing = (deck: readonly DeckEntry[], ids: readonly string[]): DeckEntry[] =>
  deck.map((entry) => (ids.includes(entry.card.id) ? pressed(entry, 4) : entry));

test('the share fits the minutes, and grading any part of it leaves exactly the rest', { tags: 'slow' }, async () => {
  const count = fc.nat(70);
  await fc.assert(
    fc.property(
      fc.tuple(count, count, count, count),
      fc.integer({ min: 5, max: 60 }),
      fc.nat(),
      (sizes, minutes, seed) => {
        const deck = sizes.flatMap((size, at) => many(size, `${at < 2 ? 'own_' : ''}${at}-`, at % 2 ? fresh : due));
        const who = { ...learner, minutes };
        const draw = chance(seed);
        const { cards } = reviewOf(deck, who, today);
        expect(cards.reduce((sum, card) => sum + (isNew(card) ? 45 : 20), 0)).toBeLessThanOrEqual(minutes * 60);
        expect(cards.filter(isNew).length).toBeLessThanOrEqual(20);
        const share = asked(deck, who);
        const done = share.filter(() => draw(2) === 0);
        expect(asked(knowing(deck, done), who)).toEqual(share.filter((id) => !done.includes(id)));
        expect(asked(knowing(deck, share), who)).toEqual([]);
      },
    ),
    { seed: 1, numRuns: 150 },
  );
});

test('a mistake comes first, then core cards, weaker ones, the path, and last what is beyond the level', () => {
  const deck = [
    { ...due('wrong', { lesson: 'missed' }), missedAt: timeOn(-1) },
    due('core', { core: true }),
    pressed(fresh('weaker'), 4, -25),
    due('path'),
    due('in depth', { lesson: 'other' }),
    due('staff', { lesson: 'other', depth: 'staff' }),
    fresh('new'),
  ];
  expect(asked(deck.toReversed())).toEqual(deck.map(({ card }) => card.id));
});

test('an imported pile gets a third of a full evening, and does not hold back the course’s new cards', () => {
  const pile = [...many(500, 'own_due'), ...many(500, 'own_new', fresh)];
  expect(asked([...pile, ...many(200, 'due')]).filter(isOwnId)).toHaveLength(25);
  expect(asked([...pile, ...many(200, 'new', fresh)]).filter((id) => !isOwnId(id))).toHaveLength(14);
  expect(asked(pile)).toHaveLength(75);
});

/** The learner forgets as the scheduler expects, and repeats each card until it is learnt. */
function afterEvening(deck: readonly DeckEntry[], who: Learner, day: number): readonly DeckEntry[] {
  const share = new Set(reviewOf(deck, who, dayOf(day)).cards.map(({ card }) => card));
  const draw = chance(day);
  return deck.map((entry) => {
    if (!share.has(entry.card)) return entry;
    const recall = entry.memory ? retrievability(entry.memory, timeOn(day)) : 0.75;
    let after = pressed(entry, draw(100) < recall * 100 ? 3 : 1, day);
    while (after.memory?.state !== State.Review) after = pressed(after, 3, day);
    return after;
  });
}

test.each([
  [25, 5],
  [15, 12],
])('after 17 evenings and 10 days away, %i minutes clear the backlog within %i evenings', (minutes, most) => {
  const who = { ...learner, minutes };
  let deck: readonly DeckEntry[] = many(400, '', (id) => fresh(id, { lesson: Number(id) % 2 ? 'main' : 'other' }));
  for (let day = -27; day < -10; day += 1) deck = afterEvening(deck, { ...who, minutes: 60 }, day);
  const late = deck.filter(({ memory }) => memory && isDue(memory, today));
  expect(late.length).toBeGreaterThan(200);
  let day = 0;
  let isBehind = true;
  for (; isBehind && day < 100; day += 1) {
    const { cards, sharedOver } = reviewOf(deck, who, dayOf(day));
    isBehind = sharedOver > 0;
    if (isBehind) expect(cards.filter(isNew)).toEqual([]);
    deck = afterEvening(deck, who, day);
  }
  expect(day).toBeLessThanOrEqual(most);
  expect(deck.filter((entry) => late.includes(entry))).toEqual([]);
});

const gaps = (count: number, siblingKey: string, make = fresh): DeckEntry[] =>
  many(count, `own_${siblingKey}`, (id) => make(id, { siblingKey }));

test('a day asks one card of a note, also after its grade', () => {
  const deck = [...gaps(3, 'a'), ...gaps(2, 'b', due)];
  expect(asked(deck)).toEqual(['own_b0', 'own_a0']);
  const done = knowing(deck, ['own_a0', 'own_b1']);
  expect(reviewOf(done, learner, today)).toMatchObject({ cards: [], nextDue: today.end });
  expect(reviewOf(done, learner, dayOf(1)).cards.map(({ card }) => card.id)).toEqual(['own_b0', 'own_a1']);
});

test('a failed card stays the one of its note, and a plan cannot add a sibling', () => {
  const deck = gaps(3, 'a');
  const who = { ...learner, planned: { date: today.date, cards: ['own_a1', 'own_a2'], since: today.start } };
  expect(asked(deck, who)).toEqual(['own_a1']);
  const failed = deck.with(2, pressed(deck[2]!, 1));
  expect([asked(failed), asked(failed, who)]).toEqual([['own_a2'], []]);
});

test('fewer long cards fit, and even the shortest evening has room for one', () => {
  const long = many(30, 'own_', (id) => due(id, { extraSeconds: 300 }));
  expect(asked(long)).toHaveLength(4);
  expect(asked(knowing(long, asked(long)))).toEqual([]);
  expect(asked(long, { ...learner, minutes: 5 })).toHaveLength(1);
});

test('a card that was missed today does not lengthen the step that the plan promised', () => {
  const who = { ...learner, planned: { date: today.date, cards: ['a0', 'a1'], since: today.start } };
  const deck = [...many(2, 'a'), { ...fresh('missed'), broughtAt: timeOn(0) }];
  expect(asked(deck, who)).toEqual(['a0', 'a1']);
  expect(asked(knowing(deck, ['a0', 'a1']), who)).toEqual(['missed']);
});

test.each([1, 3] as const)('a plan does not deal a new card again that got grade %i in its lesson', (grade) => {
  const who = { ...learner, planned: { date: today.date, cards: ['taught'], since: today.start } };
  const deck = [{ ...pressed(fresh('taught'), grade), broughtAt: timeOn(0) }];
  expect(reviewOf(deck, who, today)).toMatchObject({ cards: [], nextDue: today.end });
});

test('a review belongs to a plan only on its date, and until the plan is stopped', () => {
  const planned = { date: today.date, cards: [], since: today.start };
  const plans = [planned, { ...planned, isStopped: true }, { ...planned, date: dayOf(-1).date }, null];
  expect(plans.map((one) => reviewOf([], { ...learner, planned: one }, today).planned)).toEqual([
    planned,
    undefined,
    undefined,
    undefined,
  ]);
});

const missedOn = (id: string, day: number): DeckEntry => ({ ...pressed(fresh(id), 1, day), missedAt: timeOn(day) });
const date = '2026-09-01';
const planOf = (cards: readonly string[], more: Partial<Planned> = {}): Learner => ({
  ...learner,
  planned: { date, cards, since: today.start, ...more },
});

test.each([
  ['without', learner],
  ['with', planOf(['card', 'missed-open', 'other', 'missed-closed'])],
])('%s a plan, each question comes before every recall card, even one that was missed earlier', (_, who) => {
  const deck = [missedOn('card', -2), due('other'), due('missed-closed'), missedOn('missed-open', -1)];
  const { cards, planned } = reviewOf(deck, who, today);
  const session = startSession(cards, timeOn(0), today, {}, null, planned);
  expect(cardsLeft(session, timeOn(0)).map(({ id }) => id)).toEqual(['missed-open', 'missed-closed', 'card', 'other']);
});

test('a question that the evening cut is not asked after its recall cards, unless the interview is today', () => {
  const before = [due('card'), missedOn('missed-cut', -1), missedOn('cut-card', -1)];
  const who = planOf(['card']);
  expect(moreOf(before, [], who, today, [before[0]])).toEqual(['cut-card']);
  const after = knowing(before, ['card']);
  expect(asked(after, who)).toEqual(['cut-card']);
  expect(asked(after, planOf(['card'], { interview: date }))).toEqual(['missed-cut', 'cut-card']);
  expect(reviewOf(after, planOf([], { date: '2026-09-02' }), dayOf(1)).cards[0].card.id).toBe('missed-cut');
});
