// What a plan keeps when evenings are missed, lived on the real course by a simulated learner who makes mistakes.
// @module-tag slow

import { describe, expect, test } from 'vitest';
import { chapters, mainLessons, reservedQuestions, standaloneChapters } from '#content/path.ts';
import { depths } from '#lib/cards/card.ts';
import { coreOf, dealtOf } from '#lib/node/course/path.ts';
import { minutesOf } from '#lib/plan/minutes.ts';
import { planFor } from '#lib/plan/planner/plan.ts';
import { keysReadIn, lessonsIn } from '#lib/plan/types.ts';
import { liveByRules } from './any-plan.fixture.ts';
import { live } from './life.fixture.ts';
import { stepsOf } from './promise.fixture.ts';

const fortnight = { days: 14, minutes: 25, level: 'senior' } as const;
const upTo = (length: number) => Array.from({ length }, (_, at) => at);
const returnsIn = (steps) => [...new Set(steps.flatMap((step) => (step.isRehearsal ? step.question : [])))];
const firstAnswersIn = (steps) =>
  steps.flatMap((step) => (step.kind === 'answer' && !step.isRehearsal ? step.question : []));
const chapterQuestions = chapters.flatMap(({ question }) => question ?? []);

function shortenedIn(steps): readonly string[] {
  const read = keysReadIn(steps);
  return mainLessons.filter((slug) => dealtOf(slug).some((key) => !read.includes(key)));
}

/** Checks what every such plan must keep, and that its last evening names what it has cut. Returns its steps. */
async function expectReserved(life, questions = reservedQuestions) {
  const lived = await liveByRules(life);
  const steps = stepsOf(lived);
  const name = JSON.stringify(life);
  expect(keysReadIn(steps), name).toEqual(expect.arrayContaining(mainLessons.flatMap(coreOf)));
  expect(returnsIn(steps), name).toEqual(expect.arrayContaining([...questions]));
  expect(
    steps.map(({ kind }) => kind),
    name,
  ).toEqual(expect.arrayContaining(['template', 'wizard', 'mock']));
  expect(lived.evenings.at(-1).plan.leftOut, name).toMatchObject({
    lessons: [],
    shortened: shortenedIn(steps),
    questions: chapterQuestions.filter((id) => !firstAnswersIn(steps).includes(id)),
    practice: [],
  });
  return steps;
}

describe('14 evenings of 25 minutes keep every core, four returns, the template, the wizard and the mock', () => {
  // Each life has its own seed, and the levels take turns.
  test.each([0, 2, 4, 7, 9, 11])('without evening %i, and also every chapter whole', async (at) => {
    const steps = await expectReserved({ ...fortnight, level: depths[at % 3], missed: [at], seed: at + 1 });
    expect(shortenedIn(steps)).toEqual([]);
    expect(firstAnswersIn(steps).length).toBeGreaterThanOrEqual(6);
  });

  // Two of the first eleven evenings, in a row or apart.
  const pairs = upTo(11).map((first) => [first, (first + 1 + (first % 2) * 3) % 11]);
  test.each(pairs)('without evenings %i and %i', async (first, second) => {
    const level = depths[(first + second) % 3];
    await expectReserved({ ...fortnight, level, missed: [first, second], seed: 11 * first + second });
  });
});

test('a plan of one week keeps every core, three returns, the template, the wizard and the mock', async () => {
  await expectReserved({ ...fortnight, days: 7 }, ['booking', 'redis-lock', 'long-job']);
});

test('a missed weekend shortens the least asked chapters, and the four named ones last', async () => {
  expect(mainLessons.slice(3, 7).toSorted()).toEqual(standaloneChapters.toSorted());
  const { progress, plan } = (await live({ ...fortnight, missed: [5, 6] })).evenings[5];
  const { shortened } = plan.leftOut;
  const unread = mainLessons.filter(
    (slug) => progress.chapters.find(({ lesson }) => lesson === slug).passages.length > 0,
  );
  expect(shortened).not.toEqual([]);
  expect(shortened.toSorted()).toEqual(unread.slice(-shortened.length).toSorted());
});

test('a plan without room drops the mock, the template and the wizard before a return, and names them', async () => {
  const lived = await live({ ...fortnight, days: 6, minutes: 15, missed: [4] });
  const steps = stepsOf(lived);
  expect(returnsIn(steps)).toEqual(expect.arrayContaining(['booking', 'redis-lock', 'long-job']));
  expect(lived.evenings.at(-1).plan.leftOut.practice).toContain('mock');
});

test('answers that missed every point cost no reserved step, and every evening still has cards', async () => {
  const { progress } = (await live({ ...fortnight, missed: [9, 10] })).evenings.at(-2);
  const questions = progress.questions.map((one) => ({
    ...one,
    said: one.said && { ...one.said, share: 0, isRepeated: one.id !== 'which-lock' },
  }));
  const plan = planFor({ ...progress, questions, promise: null }, { ...fortnight, interview: '2026-01-15' });
  const evenings = [plan.tonight, plan.later[0].steps];
  expect(evenings.flat()).toContainEqual(expect.objectContaining({ question: 'which-lock', minutes: 6 }));
  expect(plan.leftOut).toMatchObject({ lessons: [], practice: [] });
  expect(plan.leftOut.askedOnce.filter((id) => reservedQuestions.includes(id))).toEqual([]);
  for (const steps of evenings) expect([steps[0].kind, minutesOf(steps)]).toEqual(['cards', 25]);
});

test('a first answer that was put off gets its minutes and its return, and holds up no chapter', async () => {
  const { progress } = (await live({ ...fortnight, missed: upTo(14).slice(2) })).evenings[1];
  const questions = progress.questions.map((one) => ({ ...one, said: null }));
  const { tonight, later } = planFor({ ...progress, questions }, { ...fortnight, interview: '2026-01-22' });
  expect(keysReadIn(tonight)).toEqual(expect.arrayContaining([...dealtOf('redis')]));
  expect(returnsIn(later.flatMap(({ steps }) => steps))).toContain('booking');
});

test('the unused minutes of the first evenings take short sections whose chapters are read', async () => {
  const lessons = (await live({ ...fortnight, missed: upTo(14).slice(2) })).evenings.map(({ plan }) =>
    lessonsIn(plan.tonight),
  );
  expect(lessons[0]).toEqual(['seat-14a', 'in-process']);
  expect(lessons[1]).toEqual(['redis', 'caches']);
});
