// Whole plans on the real course, lived evening by evening by a simulated learner.

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { exerciseById } from '#content/exercises/index.ts';
import { path } from '#content/path.ts';
import { depths } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { isDue, isNew } from '#lib/cards/schedule/queue.ts';
import { addDays } from '#lib/day.ts';
import { minutesOf } from '#lib/plan/minutes.ts';
import { planFor } from '#lib/plan/plan.ts';
import { minutesOffered } from '#lib/plan/settings.ts';
import { cardsIn, passageKey, ranks } from '#lib/plan/types.ts';
import { live } from './learner.fixture.ts';
import { passageAt } from './path.ts';
import { allQuestions, questionById } from './practice/questions.ts';

const lives = fc.sample(
  fc.record({
    days: fc.integer({ min: 1, max: 24 }),
    minutes: fc.oneof(fc.constantFrom(...minutesOffered), fc.integer({ min: 5, max: 90 })),
    level: fc.constantFrom(...depths),
    missed: fc.uniqueArray(fc.integer({ min: 1, max: 23 }), { maxLength: 8 }),
    seed: fc.nat(),
    start: fc.nat(800),
  }),
  { seed: 31, numRuns: 40 },
);
const stepsOf = ({ evenings }) => evenings.flatMap(({ plan }) => plan.tonight);
const passagesIn = (steps) =>
  steps.flatMap((step) => (step.kind === 'lesson' ? step.passages.map((anchor) => passageKey(step.slug, anchor)) : []));
const exercisesIn = (steps) => steps.flatMap((step) => (step.kind === 'exercise' ? step.exercise : []));
const firstAnswers = (steps) => steps.filter(({ kind, isRehearsal }) => kind === 'answer' && !isRehearsal);

describe('any plan', () => {
  const lived = lives.map((life) => ({ life, ...live(life) }));
  const forEachEvening = (check) => {
    for (const { life, evenings } of lived)
      for (const evening of evenings) check(evening, life, JSON.stringify({ ...life, at: evening.at }));
  };

  test('keeps every evening within its minutes, also those that it only foresees', () => {
    forEachEvening(({ plan }, { minutes }, name) => {
      for (const steps of [plan.tonight, ...plan.later.map((later) => later.steps)]) {
        expect(minutesOf(steps), name).toBeLessThanOrEqual(minutes);
        expect(
          steps.every((step) => Number.isInteger(step.minutes) && step.minutes > 0),
          name,
        ).toBe(true);
      }
    });
  });

  test('asks a question only after the ideas of all its points were taught, and teaches nothing twice', () => {
    for (const { life, ...one } of lived) {
      const steps = stepsOf(one);
      expect(new Set(passagesIn(steps)).size).toBe(passagesIn(steps).length);
      for (const [at, step] of steps.entries()) {
        const points = step.kind === 'answer' ? questionById(step.question).points : [];
        const needed = points
          .filter(({ level }) => !isBeyond(level, life.level))
          .map(({ section }) => passageAt(section).key);
        expect(passagesIn(steps.slice(0, at)), JSON.stringify(life)).toEqual(expect.arrayContaining(needed));
      }
    }
  });

  test('has an exercise once, and only after its passage', () => {
    for (const { life, ...one } of lived) {
      const steps = stepsOf(one);
      expect(new Set(exercisesIn(steps)).size).toBe(exercisesIn(steps).length);
      for (const [at, { exercise }] of steps.entries()) {
        const needed = exercise ? [passageAt(exerciseById(exercise).lesson).key] : [];
        expect(passagesIn(steps.slice(0, at)), JSON.stringify(life)).toEqual(expect.arrayContaining(needed));
      }
    }
  });

  test('of a week or more brings nothing new on its last two evenings', () => {
    forEachEvening(({ at, plan, progress }, { days }, name) => {
      if (days < 7 || at < days - 2) return;
      const begun = progress.cards.filter((card) => !isNew(card)).map(({ id }) => id);
      expect(
        plan.tonight.filter(({ kind }) => !['cards', 'answer', 'mock'].includes(kind)),
        name,
      ).toEqual([]);
      expect(firstAnswers(plan.tonight), name).toEqual([]);
      expect(begun, name).toEqual(expect.arrayContaining(cardsIn(plan.tonight)));
    });
  });

  test('asks every due card before a new card or an answer', () => {
    forEachEvening(({ plan: { tonight }, progress: { cards, today } }, _, name) => {
      const due = cards.filter((card) => !isNew(card) && isDue(card.memory, today)).map(({ id }) => id);
      const asked = cardsIn(tonight);
      const hasNew = asked.some((id) => cards.every((card) => card.id !== id || isNew(card)));
      if (hasNew || tonight.some(({ kind }) => kind === 'answer'))
        expect(asked.slice(0, due.length).sort(), name).toEqual(due.sort());
    });
  });

  test('ends with at most ten known cards and the cheat sheet', () => {
    for (const { morning } of lived) {
      expect(morning.tonight.at(-1).kind).toBe('sheet');
      expect(cardsIn(morning.tonight).length).toBeLessThanOrEqual(10);
    }
  });
});

/** One passage for each part of the study page that the product starts from, and the topics that it lacks. */
const essentials =
  `seat-14a#the-race-in-four-steps thirty-seconds#why-a-distributed-lock-is-harder bathroom-key#the-analogy
  use-cases#cron-jobs options#side-by-side redlock#the-argument-in-one-minute redlock-debate#summarising-the-debate
  properties#intro fencing#a-paused-holder-wakes-up decide#four-questions-in-this-order answer-template#intro
  three-mistakes#one-just-use-redis-setnx three-mistakes#two-set-a-long-ttl-to-be-safe
  three-mistakes#three-locks-solve-all-concurrency-problems recall-table#eight-short-answers
  sagas#steps-and-compensations leader-election#five-nodes-split-three-and-two
  lock-service#how-a-grant-survives-a-dead-server`.split(/\s+/);

describe.each(minutesOffered.flatMap((minutes) => depths.map((level) => ({ minutes, level }))))(
  '12 evenings of $minutes minutes at $level level',
  (settings) => {
    const lived = live({ ...settings, days: 12 });
    const kindsOn = (from, to) =>
      lived.evenings.slice(from, to).flatMap(({ plan }) => plan.tonight.map(({ kind }) => kind));

    test('teach every essential part, and never report that something is left out', () => {
      expect(passagesIn(stepsOf(lived))).toEqual(expect.arrayContaining(essentials));
      expect(kindsOn(0, 10)).toContain('wizard');
      expect(lived.evenings.flatMap(({ plan }) => Object.values(plan.leftOut).flat())).toEqual([]);
    });

    test('have the template by the second evening, a level by the third, and a mock in the middle and at the end', () => {
      expect(passagesIn(stepsOf({ evenings: lived.evenings.slice(0, 2) }))).toContain('answer-template#intro');
      expect(kindsOn(0, 3)).toContain('puzzle');
      expect(
        [kindsOn(5, 8), kindsOn(11, 12), kindsOn(0, 12)].map((kinds) => kinds.filter((kind) => kind === 'mock').length),
      ).toEqual([1, 1, 2]);
    });

    test('count the code review in a mock’s minutes, unless the evening is too short for it', () => {
      const mocks = stepsOf(lived).filter(({ kind }) => kind === 'mock');
      expect(mocks.map(({ minutes }) => minutes)).toEqual(settings.minutes === 15 ? [15, 15] : [18, 18]);
    });

    if (settings.minutes >= 25)
      test('have two exercises, the first by the third evening, and from 40 minutes on one that is right', () => {
        const planned = exercisesIn(stepsOf(lived)).map(exerciseById);
        expect(planned.length).toBeGreaterThanOrEqual(2);
        expect(kindsOn(0, 3)).toContain('exercise');
        expect(planned.some(({ review }) => review.lines.length === 0)).toBe(settings.minutes >= 40);
      });
  },
);

test.each([
  [1, 2],
  [5, 8],
  [8, 9],
])(
  'two missed evenings of twelve, %i and %i, cost nothing essential, and nine in ten cards are recalled',
  (...missed) => {
    const lived = live({ days: 12, minutes: 25, level: 'senior', missed });
    expect(passagesIn(stepsOf(lived))).toEqual(expect.arrayContaining(essentials));
    const { tonight, later } = lived.evenings[0].plan;
    const cards = cardsIn([...tonight, ...later.flatMap(({ steps }) => steps)]);
    expect(cards.reduce((sum, id) => sum + lived.recallOf(id), 0) / cards.length).toBeGreaterThan(0.9);
    expect(lived.evenings.at(-1).plan.tonight).toContainEqual(expect.objectContaining({ isRehearsal: true }));
  },
);

test('12 evenings of 25 minutes give a senior every passage that is asked often', () => {
  const often = path.flatMap(({ rank, lesson, read = [] }) =>
    rank <= ranks.often ? read.map((anchor) => passageKey(lesson, anchor)) : [],
  );
  expect(passagesIn(stepsOf(live({ days: 12, minutes: 25, level: 'senior' })))).toEqual(expect.arrayContaining(often));
});

test.each(depths)('21 evenings of 25 minutes have all questions at %s level', (level) => {
  const asked = firstAnswers(stepsOf(live({ days: 21, minutes: 25, level }))).map(({ question }) => question);
  expect(asked.sort()).toEqual(
    allQuestions()
      .map(({ id }) => id)
      .sort(),
  );
});

describe('a beginner', () => {
  const { progress } = live({ days: 1, minutes: 25, level: 'senior' }).evenings[0];
  const planIn = (days, more = {}) =>
    planFor(
      { ...progress, ...more },
      { interview: days === null ? null : addDays(progress.today.date, days), minutes: 25, level: 'senior' },
    );

  test.each([null, -3, 0, 1, 2, 365])('begins with the first lesson if the interview is in %s days', (days) => {
    expect(planIn(days).tonight[0]).toMatchObject({ kind: 'lesson', slug: 'seat-14a' });
  });

  test('who missed all but the last evening still gets a lesson', () => {
    expect(planIn(1, { startedOn: addDays(progress.today.date, -11) }).tonight[0].kind).toBe('lesson');
  });

  test('with three evenings is told which essential lessons are left out', () => {
    expect(planIn(3).leftOut.lessons).toContain('sagas');
  });
});
