// A plan gives what its first day promised. `npm run bench -- --promise` lives every kind of plan, and this a sample.
// @module-tag slow
import * as fc from 'fast-check';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { essentialCards } from '#content/essential-cards.ts';
import { mainLessons, reservedQuestions } from '#content/path.ts';
import { coreOf, pathChapters } from '#lib/node/course/path.ts';
import { cardsIn, cardsReadIn, keysReadIn, lessonsIn } from '#lib/plan/types.ts';
import { dayMs } from '#lib/time.ts';
import { openSite } from '../../fresh-site.fixture.ts';
import { liveByRules } from './any-plan.fixture.ts';
import { followPlan, type Lived, live, liveEvening, signedIn } from './life.fixture.ts';
import { faultsOf, promiseLives, stepsOf } from './promise.fixture.ts';
import { firstAnswers, namesIn } from './step-lists.fixture.ts';

// `liveByRules` checks the promise too, but in no life that begins with the placement test.
const placed = promiseLives().filter(({ isPlaced, days }) => isPlaced && days <= 14);
const [sample] = await fc.sample(fc.shuffledSubarray(placed, { minLength: 5, maxLength: 5 }), {
  seed: 104,
  numRuns: 1,
});

test.each([
  ...sample,
  { days: 28, minutes: 15, level: 'staff', isPlaced: true, missed: [3, 17] },
  // A search from scratch would trade one of their promised steps for another.
  { days: 7, minutes: 40, level: 'senior', isPlaced: true },
  { days: 16, minutes: 15, level: 'mid' },
  // The template of “Which lock?” comes, and its answer aloud is cut.
  { days: 7, minutes: 25, level: 'senior', seed: 33, missed: [0, 3] },
])('the promise is kept: %j', async (life) => {
  expect(faultsOf(life, await live(life))).toEqual([]);
});

describe('the default week', () => {
  let lived: Lived;
  beforeAll(async () => {
    lived = await liveByRules({ days: 7, minutes: 25, level: 'senior' });
  });

  test('teaches every core, and asks each main question once in full', () => {
    const steps = stepsOf(lived);
    expect(keysReadIn(steps)).toEqual(expect.arrayContaining(mainLessons.flatMap(coreOf)));
    expect(namesIn(firstAnswers(steps))).toEqual(reservedQuestions);
    expect(namesIn(steps)).toEqual(expect.arrayContaining(['template', 'wizard', 'mock']));
  });

  test('asks every essential card in its last three days', () => {
    const steps = [...stepsOf({ evenings: lived.evenings.slice(-3) }), ...lived.morning.tonight];
    const asked = [...cardsIn(steps), ...cardsReadIn(lived.progressAtFirst, steps)];
    expect(asked).toEqual(expect.arrayContaining([...essentialCards]));
  });
});

test('every essential card is in the core of one of the first seven chapters', () => {
  const passages = pathChapters()
    .slice(0, 7)
    .flatMap((chapter) => chapter.passages);
  const inCores = passages.flatMap(({ isCore, cards }) => (isCore ? cards : []));
  expect(inCores).toEqual(expect.arrayContaining([...essentialCards]));
  expect(essentialCards).toEqual(expect.arrayContaining(['properties-four', 'redlock-both-agree']));
});

test('a core that the placement test skipped returns after a failed card, unless that costs a promised step', async () => {
  const habits = { level: 'senior', isPlaced: true, isFlawless: true, missedCards: ['options-release'] } as const;
  const readsRedis = async (days: number, minutes: number) =>
    keysReadIn(stepsOf(await live({ days, minutes, ...habits }))).includes('redis#acquire');
  expect([await readsRedis(10, 60), await readsRedis(5, 15)]).toEqual([true, false]);
});

test('a learner who works an evening ahead gets more chapters, and no empty evening', async () => {
  const site = await openSite();
  onTestFinished(() => site.close());
  const { userId, promised, progressAtFirst } = await followPlan({
    days: 5,
    minutes: 25,
    level: 'senior',
    missed: [1, 2, 3, 4],
  });
  const late = progressAtFirst.now + 2 * 3_600_000;
  const learner = await signedIn(userId, late, {});
  await liveEvening(learner, late, 'more');
  const { plan, steps } = await liveEvening(learner, late + dayMs);
  expect(lessonsIn(steps)).not.toEqual([]);
  expect(plan.leftOut.lessons.length).toBeLessThan(promised.leftOut.lessons.length);
});
