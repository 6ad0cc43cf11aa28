// What a round deals and promises, followed day by day through the real queue.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { returnsOf } from '#lib/cards/review/returns.ts';
import { cardsLeft, placeWords, type SessionState, startSession } from '#lib/cards/review/session-state.ts';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';
import { dayAt, type LocalDay } from '#lib/day.ts';
import { cardById, recallTable } from '#lib/node/course/cards.ts';
import type { Query } from '#lib/query.ts';
import { openSite, type Site } from '../../fresh-site.fixture.ts';
import { storeLessonRead } from '../../lessons/reading.ts';
import { loadDeck } from '../../plan/due-cards.ts';
import { storeEnding, storeSettings } from '../../plan/plan.ts';
import { appendEvent } from '../reviews.ts';
import { loadReturns } from './lesson-returns.ts';
import { loadStudy } from './review-data.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const zone = 'Europe/Berlin';
/** The clocks change on day 4. */
const timeOn = (day: number): number => Date.UTC(2026, 2, 25 + day, 19);
const dayOf = (day: number): LocalDay => dayAt(timeOn(day), zone);
const card = cardById('seat-14a-race')!;
const essentials = recallTable().map(({ id }) => id);

const put = (user: string, cardId: string, what: GradeNumber | 'miss' | 'aside', at: number): Promise<unknown> =>
  appendEvent(
    user,
    {
      id: randomUUID(),
      cardId,
      seenVersion: 'any',
      ...(typeof what === 'number' ? { kind: 'grade', grade: what } : { kind: what }),
    },
    at,
  );

const plan = (user: string, interviewOn: number): Promise<void> =>
  storeSettings(user, { interview: dayOf(interviewOn).date, minutes: 25, level: 'mid', zone, kept: [] }, timeOn(-9));

async function roundOn(user: string, day: number, query: Query = {}): Promise<SessionState> {
  const { cards, planned } = await loadStudy(user, query, dayOf(day));
  return startSession(cards, timeOn(day), dayOf(day), {}, null, planned);
}

const idsLeft = (state: SessionState): readonly string[] => cardsLeft(state, state.today.start).map(({ id }) => id);

async function daysUntilAsked(user: string, from: number): Promise<number> {
  let days = 0;
  while (days < 60 && (await loadDeck(user, dayOf(from + days))).cards.every((one) => one.card.id !== card.id))
    days += 1;
  return days;
}

const wordsFor = (days: number, today: string): string => [today, 'due tomorrow'][days] ?? `due in ${days} days`;

const habits: Record<string, (user: string) => Promise<unknown>> = {
  'without a plan': async () => {},
  'with a plan': (user) => plan(user, 45),
  'after a plan has ended': (user) =>
    plan(user, -2).then(() => storeEnding(user, null, true, dayOf(-1).date, timeOn(-1))),
};

test.each(Object.keys(habits))('%s, a card returns on the day that its grade has named', async (habit) => {
  const user = await site.newUser();
  await habits[habit]!(user);
  await put(user, card.id, 'miss', timeOn(0) - 1);
  let day = 0;
  for (const [at, grade] of ([3, 1, 3, 3, 3, 1, 3, 3, 3] as const).entries()) {
    const now = timeOn(day) + at * 60_000;
    const which = grade === 1 ? 'missed' : 'knew';
    const inRound = returnsOf({ ...(await roundOn(user, day)), shown: card.id }, now)[which];
    const inLesson = (await loadReturns(user, card, now, dayOf(day)))?.[which];
    await put(user, card.id, grade, now);
    const days = await daysUntilAsked(user, day);
    expect([inRound, inLesson], `grade ${at}`).toEqual([
      wordsFor(days, 'again in this round'),
      wordsFor(days, 'due today'),
    ]);
    day += days;
  }
  expect(day).toBeGreaterThan(7);
});

test('a chosen round repeats a miss even during a plan, and an open mistake shortens a long interval', async () => {
  const user = await site.newUser();
  await plan(user, 45);
  await put(user, card.id, 4, timeOn(-5));
  await put(user, card.id, 'miss', timeOn(0) - 1);
  expect(returnsOf(await roundOn(user, 0, { of: 'all' }), timeOn(0))).toEqual({
    missed: 'again in this round',
    knew: 'due tomorrow',
  });
  await put(user, card.id, 3, timeOn(0));
  expect(await daysUntilAsked(user, 0)).toBe(1);
});

test('a grade names no day beyond the interview', async () => {
  const wordsWith = async (interviewOn: number | null): Promise<string> => {
    const user = await site.newUser();
    if (interviewOn !== null) await plan(user, interviewOn);
    await put(user, card.id, 4, timeOn(-5));
    return (await loadReturns(user, card, timeOn(0), dayOf(0)))!.knew;
  };
  const days = Number((await wordsWith(null)).match(/^due in (\d+) days$/)?.[1]);
  expect(await wordsWith(days)).toBe(`due within ${days} days`);
  for (const interviewOn of [days - 1, 1, 0]) expect(await wordsWith(interviewOn)).toBe('due after the interview');
});

test('a grade names no exact day where the interview can change it, and none for a card that is set aside', async () => {
  const user = await site.newUser();
  await plan(user, 30);
  await put(user, card.id, 4, timeOn(-5));
  const knewOn = async (day: number): Promise<string | undefined> =>
    (await loadReturns(user, card, timeOn(day), dayOf(day)))?.knew;
  const limit = Number((await knewOn(0))?.match(/^due within (\d+) days$/)?.[1]);
  await put(user, card.id, 3, timeOn(0));
  expect(await daysUntilAsked(user, 0)).toBeLessThan(limit);
  await put(user, card.id, 'aside', timeOn(1));
  expect(await knewOn(1)).toBeUndefined();
});

test('the essentials come before today’s mistake and after an earlier one, go on after three grades, and give way to a chapter', async () => {
  const user = await site.newUser();
  await put(user, card.id, 'miss', timeOn(0) - 1);
  expect(idsLeft(await roundOn(user, 0))).toEqual([...essentials, card.id]);
  for (const id of [card.id, ...essentials.slice(0, 3)]) await put(user, id, 3, timeOn(0));
  const again = await roundOn(user, 0);
  expect([placeWords(again, timeOn(0)), ...idsLeft(again)]).toEqual(['Card 4 of 8', ...essentials.slice(3)]);
  expect(idsLeft(await roundOn(user, 1))).toEqual([card.id, ...essentials]);
  await storeLessonRead(user, 'sagas', timeOn(0));
  expect(new Set((await roundOn(user, 0)).cards.map((one) => one.card.lesson))).toEqual(new Set(['sagas']));
});

test('a link that chooses nothing leads a newcomer to the essentials, also after a grade', async () => {
  const user = await site.newUser();
  const query = { state: 'missed' };
  expect(idsLeft(await roundOn(user, 0, query))).toEqual(essentials);
  await put(user, essentials[0], 3, timeOn(0));
  expect(idsLeft(await roundOn(user, 0, query))).toEqual(essentials.slice(1));
});

test('a new plan leaves the essentials to a learner who has read nothing', async () => {
  const user = await site.newUser();
  await plan(user, 14);
  expect(idsLeft(await roundOn(user, 0))).toEqual(essentials);
  await put(user, essentials[0], 3, timeOn(0));
  expect(idsLeft(await roundOn(user, 0))).toEqual(essentials.slice(1));
  expect(idsLeft(await roundOn(user, 1))).toContain(essentials[0]);
});

test.each([
  ['without a plan', 'again in this round', 0],
  ['with a plan', 'due tomorrow', 1],
])('%s, each missed essential is “%s”, also after a reload', async (habit, words, day) => {
  const user = await site.newUser();
  await habits[habit](user);
  for (const [at, id] of essentials.entries()) {
    const round = await roundOn(user, 0);
    expect(round.shown).toBe(id);
    expect(returnsOf(round, timeOn(0)).missed).toBe(words);
    await put(user, id, 1, timeOn(0));
    expect(idsLeft(await roundOn(user, day))).toEqual(expect.arrayContaining(essentials.slice(0, at + 1)));
  }
});
