// What plans of the usual lengths deal, in lives that a simulated learner leads through the real store.
// @module-tag slow

import { describe, expect, test } from 'vitest';
import { chapters, essentialChapters, reservedQuestions, standaloneChapters } from '#content/path.ts';
import { detours } from '#content/sitting.ts';
import { depths } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { addDays } from '#lib/day.ts';
import { coreOf, lessonsOfPath, pathExtras } from '#lib/node/course/path.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { hasCodeOrClaim } from '#lib/node/course/quiz/preferred.ts';
import { afterSteps } from '#lib/plan/adjusted.ts';
import { isSaved, minutesToSave } from '#lib/plan/planner/cuts.ts';
import { planFor } from '#lib/plan/planner/plan.ts';
import { minutesOffered } from '#lib/plan/settings.ts';
import { cardsReadIn, keysReadIn, noCuts } from '#lib/plan/types.ts';
import { liveByRules } from './any-plan.fixture.ts';
import { live, newcomersProgress } from './life.fixture.ts';
import { stepsOf } from './promise.fixture.ts';
import {
  allCores,
  allDealt,
  anchorsOf,
  chapterQuestions,
  courseIn,
  exercisesIn,
  firstAnswers,
  keysOfPoints,
  namesIn,
  questionsShownIn,
  rehearsalsIn,
} from './step-lists.fixture.ts';

function expectVendorsLast(steps): void {
  const vendors = ['kubernetes-lease', 'redis-client', 'zookeeper', 'etcd', 'other-services'];
  const first = steps.findIndex(({ slug }) => vendors.includes(slug));
  const before = namesIn(first < 0 ? steps : steps.slice(0, first));
  expect(before).toEqual(expect.arrayContaining(['isolation', 'in-process', 'consensus', 'queues', 'caches']));
  expect(steps.find(({ slug }) => slug === 'in-process').passages).not.toContain('check-yourself');
}

describe.each(depths)('14 evenings of 25 minutes at %s level', async (level) => {
  const lived = await liveByRules({ days: 14, minutes: 25, level });
  const evenings = lived.evenings.map(({ plan }) => plan.tonight);

  test('have due cards, one whole chapter and its question in full on each of the first twelve, as foreseen', () => {
    const expected = chapters.map(({ lesson, question }) => [
      { kind: 'lesson', slug: lesson, passages: anchorsOf(lesson), minutes: expect.any(Number) },
      // The last chapter's question has no time to return.
      ...(question && lesson !== 'sagas' ? [{ kind: 'answer', question, minutes: expect.any(Number) }] : []),
    ]);
    const foreseen = lived.evenings[0].plan.later.slice(0, 11).map(({ steps }) => steps);
    expect(evenings.slice(0, 12).map(courseIn)).toMatchObject(expected.with(11, expect.arrayContaining(expected[11])));
    expect(foreseen.map(courseIn)).toEqual(expected.slice(1));
    expect([...evenings.slice(1), ...foreseen].filter(([{ kind }]) => kind !== 'cards')).toEqual([]);
  });

  test('teach every point up to senior level before its question', () => {
    for (const [at, { question }] of chapters.entries())
      if (question)
        expect(keysReadIn(evenings.slice(0, at + 1).flat())).toEqual(
          expect.arrayContaining(keysOfPoints(question, 'senior')),
        );
  });

  test('have nine returns, the template and the wizard, and cut no chapter', () => {
    expect(new Set(namesIn(rehearsalsIn(stepsOf(lived)))).size).toBeGreaterThanOrEqual(9);
    expect(namesIn(rehearsalsIn(stepsOf(lived)))).toEqual(expect.arrayContaining([...reservedQuestions]));
    expect(lived.evenings.at(-1).plan.leftOut).toMatchObject({ lessons: [], shortened: [], practice: [] });
  });

  test('show code or a claim in a third of the questions, and none that is too hard or repeated', () => {
    const shown = lived.evenings.flatMap((evening) => evening.shown).flatMap(questionsShownIn);
    const ids = shown.map(({ id }) => id);
    expect(shown.length).toBeGreaterThanOrEqual(36);
    expect(shown.filter(hasCodeOrClaim).length / shown.length).toBeGreaterThanOrEqual(1 / 3);
    expect(shown.filter(({ code }) => code).length).toBeGreaterThanOrEqual(5);
    expect(shown.filter(({ depth }) => isBeyond(depth, level))).toEqual([]);
    expect(ids).toEqual([...new Set(ids)]);
    // The page colours the code of its own questions, and the server that of an earlier one.
    expect(shown.filter(({ core, code }) => !core && code && !code.tokens)).toEqual([]);
  });

  test('practise on the thirteenth, and have their only mock on the last', () => {
    expect(evenings[12].map(({ kind }) => kind).join(' ')).toMatch(/^cards( answer){3,}/);
    expect(evenings.flatMap((steps, at) => (namesIn(steps).includes('mock') ? at : []))).toEqual([13]);
  });
});

// The levels take turns.
describe.each(minutesOffered.map((minutes, at) => ({ minutes, level: depths[at % 3] })))(
  '14 evenings of $minutes minutes at $level level',
  async (settings) => {
    const lived = await liveByRules({ ...settings, days: 14 });
    const steps = stepsOf(lived);

    test('teach every core, and from 25 minutes on every chapter whole', () => {
      expect(keysReadIn(steps)).toEqual(expect.arrayContaining(settings.minutes < 25 ? allCores : allDealt));
    });

    test('ask the main questions twice, and no fewer side topics than their minutes hold', () => {
      expect(namesIn(rehearsalsIn(steps))).toEqual(expect.arrayContaining([...reservedQuestions]));
      const unasked = chapterQuestions.filter((id) => !namesIn(firstAnswers(steps)).includes(id));
      expect(lived.promised.leftOut.questions).toHaveLength({ 15: 6, 25: 1 }[settings.minutes] ?? 0);
      expect(lived.promised.leftOut.questions).toEqual(expect.arrayContaining(unasked));
    });

    test('have an answer on the first evening, with time for its follow-ups', () => {
      expect(lived.evenings[0].plan.tonight[1]).toEqual({ kind: 'answer', question: 'booking', minutes: 7 });
    });

    test('begin no whole chapter on the last two', () => {
      for (const { passages = [] } of stepsOf({ evenings: lived.evenings.slice(-2) }))
        expect(passages).not.toEqual(expect.arrayContaining(['intro', 'check-yourself']));
    });

    test('end with a mock', () => {
      expect(steps.at(-1)).toEqual({ kind: 'mock', minutes: 12 });
    });

    if (settings.minutes >= 40)
      test('cut nothing, and ask every chapter’s question a second time, as foreseen', () => {
        for (const { plan } of lived.evenings) expect(plan.leftOut).toEqual(noCuts);
        expect(namesIn(steps)).toContain('wizard');
        const foreseen = lived.evenings[0].plan.later.flatMap((evening) => evening.steps);
        for (const all of [steps, foreseen])
          expect(namesIn(rehearsalsIn(all))).toEqual(expect.arrayContaining(chapterQuestions));
      });

    test('let the learner recall nine in ten of the cards that they read', () => {
      const cards = cardsReadIn(lived.evenings[0].progress, steps);
      expect(cards.reduce((sum, id) => sum + lived.recallOf(id), 0) / cards.length).toBeGreaterThan(0.9);
    });

    if (settings.minutes >= 40)
      test('have reference lessons with vendors last and two exercises, and with an hour several chapters in an evening', () => {
        expectVendorsLast(steps);
        expect(exercisesIn(steps).length).toBeGreaterThanOrEqual(2);
        if (settings.minutes === 60) expect(namesIn(lived.evenings[0].plan.tonight)).toContain('fencing');
      });
  },
);

test.each([
  [14, 15],
  [11, 25],
  [10, 25],
  [7, 25],
  [4, 60],
])(
  '%i evenings of %i minutes offer the fewest minutes for the chapters, and those hold their second answers too',
  async (days, minutes) => {
    const progress = await newcomersProgress();
    const interview = addDays(progress.today.date, days);
    const planWith = (minutes) => planFor(progress, { interview, minutes, level: 'senior' });
    const offer = minutesToSave(minutes, planWith(minutes).leftOut, planWith);
    expect(offer.saves).toBe('chapters');
    for (let fewer = minutes; fewer < offer.minutes; fewer += 1)
      expect(planWith(fewer).leftOut, `${fewer}`).not.toSatisfy(isSaved.chapters);
    // With no minute to spare, a promised return comes before the last of many mistakes, which the rules forbid.
    const lived = await live({ days, minutes: offer.minutes, level: 'senior', seed: days });
    for (const { at, plan } of lived.evenings) expect(plan.leftOut, `${at}`).toSatisfy(isSaved.returns);
    expect(keysReadIn(stepsOf(lived))).toEqual(expect.arrayContaining(allDealt));
    expect(namesIn(rehearsalsIn(stepsOf(lived)))).toEqual(expect.arrayContaining(chapterQuestions));
  },
);

test.each([
  [12, 15, 4],
  [12, 25, 6],
  [10, 25, 4],
  [7, 25, 4],
  [7, 15, 3],
  [4, 25, 3],
])('%i evenings of %i minutes ask %i questions or more, the main ones first', async (days, minutes, count) => {
  const asked = namesIn(firstAnswers(stepsOf(await liveByRules({ days, minutes, level: 'senior' }))));
  expect(asked.length).toBeGreaterThanOrEqual(count);
  expect(asked).toEqual(expect.arrayContaining(reservedQuestions.slice(0, count)));
});

test('evenings of 15 minutes stop at the break, and go on with the rest and the answer', async () => {
  const { evenings } = await liveByRules({ days: 26, minutes: 15, level: 'senior' });
  const taught = evenings.map(({ plan }) => courseIn(plan.tonight));
  expect(taught.slice(0, chapters.length + chapterQuestions.length)).toMatchObject(
    chapters.flatMap(({ lesson: slug, question }) =>
      !question
        ? [[{ slug, passages: anchorsOf(slug) }]]
        : [[{ slug, passages: anchorsOf(slug).slice(0, -1) }], [{ slug, passages: ['check-yourself'] }, { question }]],
    ),
  );
});

test.each([
  [1, 2],
  [5, 8],
  [8, 9],
])(
  'two missed evenings of twelve, %i and %i, cost at most the last two cores, and nine in ten cards of the others are recalled',
  async (one, two) => {
    const lived = await liveByRules({ days: 12, minutes: 25, level: 'senior', missed: [one, two] });
    const lost = lived.evenings.at(-1).plan.leftOut.lessons;
    const taught = lived.progressAtFirst.chapters.filter(({ lesson }) => !lost.includes(lesson));
    const cards = taught.flatMap(({ passages }) => passages.flatMap(({ isCore, cards }) => (isCore ? cards : [])));
    expect(cards.reduce((sum, id) => sum + lived.recallOf(id), 0) / cards.length).toBeGreaterThan(0.9);
    expect(['scale', 'sagas']).toEqual(expect.arrayContaining(lost));
    expect(stepsOf(lived).map(({ kind }) => kind)).toEqual(expect.arrayContaining(['template', 'wizard']));
    expect(namesIn(rehearsalsIn(stepsOf(lived)))).toEqual(expect.arrayContaining([...reservedQuestions]));
  },
);

test.each([2, 3, 4, 7, 11, 14].flatMap((days) => [15, 25].map((minutes) => [days, minutes])))(
  '%i evenings of %i minutes have the essential cores, and an answer as soon as there is room',
  async (days, minutes) => {
    const lived = await liveByRules({ days, minutes, level: 'senior' });
    expect(keysReadIn(stepsOf(lived))).toEqual(expect.arrayContaining(essentialChapters.flatMap(coreOf)));
    if (minutes === 15 && days < 3) return;
    expect(namesIn(lived.evenings[0].plan.tonight)).toContain('booking');
  },
);

test.each([[[]], [[1]], [[2]]])(
  '3 evenings of 15 minutes begin with the essential cores, with %j missed',
  async (missed) => {
    const lived = await liveByRules({ days: 3, minutes: 15, level: 'senior', missed });
    // The morning makes up for a missed evening, without the detours.
    const isMain = (key) => allCores.includes(key) && !detours.includes(key);
    const essential = essentialChapters.flatMap(coreOf).filter(isMain);
    const read = keysReadIn([...stepsOf(lived), ...(missed.length > 0 ? lived.morning.tonight : [])]);
    expect(read.filter(isMain).slice(0, essential.length)).toEqual(essential);
  },
);

test('8 evenings of 25 minutes never have three chapters without an answer', async () => {
  for (const { plan } of (await liveByRules({ days: 8, minutes: 25, level: 'senior' })).evenings) {
    const begun = plan.tonight.filter(({ passages }) => passages?.includes('intro'));
    if (firstAnswers(plan.tonight).length === 0) expect(begun.length).toBeLessThanOrEqual(2);
  }
});

test.each([7, 12])('%i evenings of 25 minutes have every core, those of the standalone chapters too', async (days) => {
  const lived = await liveByRules({ days, minutes: 25, level: 'senior' });
  expect(keysReadIn(stepsOf(lived))).toEqual(
    expect.arrayContaining([...allCores, ...standaloneChapters.flatMap(coreOf)]),
  );
});

test('45 evenings of 15 minutes deal what is asked most before any vendor', async () => {
  expectVendorsLast(stepsOf(await liveByRules({ days: 45, minutes: 15, level: 'senior' })));
});

describe.each(depths.map((level, at) => ({ level, seed: at + 1 })))(
  'at $level level, whichever answers are weak (seed $seed),',
  (life) => {
    const unaskedIn = (steps) => allQuestions().filter(({ id }) => !namesIn(firstAnswers(steps)).includes(id));

    test('21 evenings of 25 minutes have all questions but five, exercises and two mocks, and vendors last', async () => {
      const steps = stepsOf(await liveByRules({ ...life, days: 21, minutes: 25 }));
      expect(unaskedIn(steps).length).toBeLessThanOrEqual(5);
      expect(exercisesIn(steps).length).toBeGreaterThanOrEqual(2);
      expect(steps.filter(({ kind }) => kind === 'mock')).toHaveLength(2);
      expectVendorsLast(steps);
    });

    test('28 evenings have all questions', async () => {
      expect(unaskedIn(stepsOf(await liveByRules({ ...life, days: 28, minutes: 25 })))).toEqual([]);
    });
  },
);

test.each(['mid', 'staff'])(
  '45 evenings of 25 minutes deal every lesson of the path, with its cards, at %s level',
  async (level) => {
    const lived = await liveByRules({ days: 45, minutes: 25, level });
    const steps = stepsOf(lived);
    expect(namesIn(steps)).toEqual(expect.arrayContaining([...lessonsOfPath()]));
    const sections = pathExtras().flatMap(({ lesson, passages = [] }) =>
      passages.map(({ anchor }) => `${lesson}#${anchor}`),
    );
    expect(sections.filter((key) => !keysReadIn(steps).includes(key))).toEqual([]);
    const formerlyInChapters = ['sql-write-skew', 'redis-stampede', 'leader-election-term', 'lock-service-semaphore'];
    expect(cardsReadIn(lived.evenings[0].progress, steps)).toEqual(expect.arrayContaining(formerlyInChapters));
  },
);

describe('a beginner', async () => {
  const progress = await newcomersProgress();
  const planIn = (days, minutes = 25, from = progress) =>
    planFor(from, { interview: days === null ? null : addDays(progress.today.date, days), minutes, level: 'senior' });

  test.each([null, -3, 2, 365])(
    'begins with the first chapter and its answer if the interview is in %s days',
    (days) => {
      expect(namesIn(planIn(days).tonight).slice(0, 2)).toEqual(['seat-14a', 'booking']);
    },
  );

  test('without a date gets a chapter an evening', () => {
    const next = afterSteps(progress, planIn(null).tonight);
    expect(courseIn(planIn(null, 25, next).tonight)).toMatchObject([
      { passages: anchorsOf('redis') },
      { question: 'redis-lock' },
    ]);
  });

  test('who has read and answered everything is offered the minutes for the second answers', () => {
    const { tonight, later } = planIn(14, 60);
    const done = afterSteps(progress, courseIn([...tonight, ...later.flatMap(({ steps }) => steps)]));
    const planWith = (minutes) => planIn(3, minutes, done);
    const offer = minutesToSave(15, planWith(15).leftOut, planWith);
    expect(offer.saves).toBe('returns');
    expect([offer.minutes - 1, offer.minutes].map((one) => isSaved.returns(planWith(one).leftOut))).toEqual([
      false,
      true,
    ]);
  });

  test('with two evenings is told which chapters are left out', () => {
    expect(planIn(2).leftOut.lessons).toContain('sagas');
  });
});
