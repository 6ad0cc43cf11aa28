// When an answer returns to tonight's session, on a real database and with the real course.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { addDays, dayAt } from '#lib/day.ts';
import { answeredBefore } from '#lib/plan/question-choice.ts';
import { defaultSettings } from '#lib/plan/settings.ts';
import type { PlanSettings } from '#lib/plan/types.ts';
import { dayMs } from '#lib/time.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeAnswer } from '../practice/answers.fixture.ts';
import { followPlan } from './learner/life.fixture.ts';
import { stepsOf } from './learner/promise.fixture.ts';
import { loadPlan, loadProgress, storeSettings } from './plan.ts';
import { readStandings } from './standing.ts';

const timeOn = (day: number) => Date.UTC(2026, 2, 2, 19) + day * dayMs;
const first = dayAt(timeOn(0), 'UTC');
const everyPoint = [0, 1, 2, 3, 4, 5];

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

async function newLearner(settings: Partial<PlanSettings> = {}): Promise<string> {
  const user = await site.newUser();
  await storeSettings(user, { ...defaultSettings(first.date), ...settings, zone: 'UTC', kept: [] }, timeOn(0));
  return user;
}

/** Only the score, which is all that the plan reads. The simulated learner gives whole answers (`learner`). */
async function answer(userId: string, day: number, points: readonly number[], more = {}): Promise<void> {
  const row = {
    id: randomUUID(),
    userId,
    questionId: 'cron',
    blanks: '{}',
    paragraph: '',
    seconds: 60,
    mistakes: 0,
  };
  await site.db.attempt.create({
    data: { ...row, ...more, ticked: JSON.stringify(points), createdAt: new Date(timeOn(day)) },
  });
}

const planOn = async (user: string, day: number) => (await loadPlan(user, timeOn(day), dayAt(timeOn(day), 'UTC'))).plan;
const weaknessOn = async (user: string, day: number) =>
  (await planOn(user, day)).tonight.find(({ question }) => question === 'cron')?.weakness;

test.each<Partial<PlanSettings>>([{}, { interview: null }, { interview: addDays(first.date, 90), minutes: 15 }])(
  'a chapter’s question returns after two days: %o',
  { tags: 'slow' },
  async (settings) => {
    const user = await newLearner(settings);
    await answer(user, 0, [0]);
    expect([await weaknessOn(user, 1), await weaknessOn(user, 2)]).toEqual([undefined, 'few-points']);
  },
);

const template = { blanks: '{"lock":""}' };
const stepOn = async (user: string, day: number) =>
  (await planOn(user, day)).tonight.find(({ question }) => question === 'cron');

test('a strong answer returns until it was given again in own words, unseen, and checked', async () => {
  const user = await newLearner();
  const again = { kind: 'answer', question: 'cron', minutes: 4, isRehearsal: true };
  await answer(user, 0, everyPoint);
  await answer(user, 2, everyPoint, template);
  await answer(user, 2.01, everyPoint);
  expect(await stepOn(user, 4)).toEqual(again);
  await answer(user, 4, [], { mistakes: null });
  expect(await stepOn(user, 6), 'an unchecked answer is not weak').toEqual(again);
  await answer(user, 6, everyPoint);
  expect(await stepOn(user, 8)).toBeUndefined();
});

test('a question that is not ready after its second answer goes before a ready one that has waited longer', async () => {
  const user = await newLearner();
  for (const day of [0, 1]) await storeAnswer(user, 'booking', timeOn(day));
  for (const day of [6, 8]) await answer(user, day, [0, 1, 2]);
  const today = dayAt(timeOn(10), 'UTC');
  const { questions } = await loadProgress(user, timeOn(10), today);
  expect(answeredBefore(questions, today.date).map(({ id }) => id)).toEqual(['cron', 'booking']);
});

test('a right template puts off a weak answer only for its own day', async () => {
  const user = await newLearner();
  await answer(user, 0, [0]);
  await answer(user, 2, everyPoint, template);
  expect([await weaknessOn(user, 2), await weaknessOn(user, 3)]).toEqual([undefined, 'few-points']);
});

test('a mistake brings back an answer with every point, and a strong answer ends that', async () => {
  const user = await newLearner();
  await answer(user, 0, everyPoint, { mistakes: 1 });
  expect(await weaknessOn(user, 3)).toBe('mistake');
  await answer(user, 3, everyPoint);
  expect(await weaknessOn(user, 6)).toBeUndefined();
});

test.each([
  ['senior', undefined],
  ['staff', 'few-points'],
] as const)('the level decides how many points are few: %s', async (level, weakness) => {
  const user = await newLearner({ level });
  await answer(user, 0, [0, 1]);
  expect(await weaknessOn(user, 3)).toBe(weakness);
});

test('an answer that is weak on a second day waits six days, so that other questions get a turn', async () => {
  const user = await newLearner({ interview: null });
  for (const day of [0, 0, 3]) await answer(user, day, []);
  expect([await weaknessOn(user, 8), await weaknessOn(user, 9)]).toEqual([undefined, 'few-points']);
});

test('an answer that came before its lesson is not weak, and the question is asked in full after the lesson', async () => {
  const user = await newLearner();
  await answer(user, 0, [], { interview: JSON.stringify({ untaught: ['run-key'] }) });
  expect(await weaknessOn(user, 3)).toBeUndefined();
  const steps = (await planOn(user, 1)).later.flatMap((evening) => evening.steps);
  expect(steps).toContainEqual({ kind: 'answer', question: 'cron', minutes: 7 });
});

test('a point that a short plan never teaches does not bring the first answer back, nor make it ready', {
  tags: 'slow',
}, async () => {
  const lived = await followPlan({ days: 7, minutes: 25, level: 'senior', isFlawless: true, types: true });
  const seat = stepsOf(lived).filter(({ question }) => question === 'booking');
  expect(seat.map(({ isRehearsal }) => isRehearsal)).toEqual([undefined, true]);
  const lacksPoint = ({ question, last }) =>
    question.points.some(({ id, level }) => level !== 'staff' && last?.untaught.includes(id));
  const partly = (await readStandings(lived.userId, 'senior', 'UTC')).filter(lacksPoint);
  expect(partly.filter(({ isRepeated }) => isRepeated)).not.toEqual([]);
  expect(partly.filter(({ isReady }) => isReady)).toEqual([]);
});
