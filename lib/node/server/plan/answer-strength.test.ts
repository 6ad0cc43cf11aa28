// When an answer returns to tonight's session, on a real database and with the real course.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pathQuestions } from '#content/path.ts';
import { addDays, dayAt } from '#lib/day.ts';
import { defaultSettings, minutesOffered } from '#lib/plan/settings.ts';
import type { ShownStep } from '#lib/plan/shown.ts';
import type { Settings } from '#lib/plan/types.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { loadPlan, storeSettings } from './plan.ts';
import { startTonight } from './tonight.ts';

const timeOn = (day: number) => Date.UTC(2026, 2, 2 + day, 19);
const first = dayAt(timeOn(0), 'UTC');
const everyPoint = [0, 1, 2, 3, 4, 5];

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

async function newLearner(settings: Partial<Settings> = {}): Promise<string> {
  const user = await site.newUser();
  await storeSettings(user, { ...defaultSettings(first.date), ...settings, zone: 'UTC', kept: [] }, timeOn(0));
  return user;
}

async function answer(userId: string, day: number, points: readonly number[], mistakes = 0): Promise<void> {
  const row = {
    id: randomUUID(),
    userId,
    questionId: 'cron',
    blanks: '{"lock":""}',
    paragraph: '',
    seconds: 60,
    mistakes,
  };
  await site.db.attempt.create({ data: { ...row, ticked: JSON.stringify(points), createdAt: new Date(timeOn(day)) } });
}

async function askedOn(user: string, day: number): Promise<ShownStep | undefined> {
  const { steps } = await startTonight(user, timeOn(day), dayAt(timeOn(day), 'UTC'), []);
  return steps.find(({ kind }) => kind === 'answer');
}

test.each<Partial<Settings>>([{}, { minutes: 15 }, { interview: null }, { interview: addDays(first.date, 90) }])(
  'an answer with few points returns after three days, before unanswered questions: %o',
  async (settings) => {
    const user = await newLearner(settings);
    await answer(user, 0, [0]);
    expect((await askedOn(user, 2))?.id).not.toBe('cron');
    expect(await askedOn(user, 3)).toMatchObject({ id: 'cron', why: 'Your last answer missed key points.' });
  },
);

test('a mistake brings back an answer with every point, and a strong answer ends that', async () => {
  const user = await newLearner();
  await answer(user, 0, everyPoint, 1);
  expect(await askedOn(user, 3)).toMatchObject({ id: 'cron', why: 'Your last answer had a mistake.' });
  await answer(user, 3, everyPoint);
  expect(await askedOn(user, 3)).toMatchObject({ state: 'done', isLearnt: true });
  for (const day of [6, 10]) expect((await askedOn(user, day))?.id).toBe('booking');
});

test.each([
  ['senior', 'booking'],
  ['staff', 'cron'],
] as const)('the level decides how many points are few: %s gets %s', async (level, asked) => {
  const user = await newLearner({ level });
  await answer(user, 0, [0, 1]);
  expect((await askedOn(user, 3))?.id).toBe(asked);
});

test('an answer that is weak on a second day waits six days, so that other questions get a turn', async () => {
  const user = await newLearner({ interview: null });
  for (const day of [0, 0, 3]) await answer(user, day, []);
  expect((await askedOn(user, 8))?.id).toBe('booking');
  expect((await askedOn(user, 9))?.id).toBe('cron');
});

test('everything fits for the default learner', async () => {
  const { plan } = await loadPlan(await newLearner(), timeOn(0), first);
  expect(plan.leftOut).toEqual({ lessons: [], questions: [], cards: 0 });
});

test('the shortest evenings have time for every question of the path', async () => {
  const [minutes] = minutesOffered;
  const { plan } = await loadPlan(await newLearner({ minutes }), timeOn(0), first);
  expect(plan.later.flatMap(({ questions }) => questions)).toEqual(expect.arrayContaining([...pathQuestions]));
  expect(Math.max(...plan.later.map((evening) => evening.answer))).toBeLessThan(minutes);
});
