// Whole plans on the real course, lived evening by evening by a simulated learner.
// @module-tag slow

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { chapters, essentialChapters, mainLessons, reservedQuestions, standaloneChapters } from '#content/path.ts';
import { exerciseById } from '#content/puzzles/exercises.ts';
import { depths, isQuestionId } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { isDue, isNew } from '#lib/cards/schedule/queue.ts';
import { addDays } from '#lib/day.ts';
import { afterSteps } from '#lib/plan/adjusted.ts';
import { minutesOf } from '#lib/plan/minutes.ts';
import { secondsOfAll } from '#lib/plan/planner/card-choice.ts';
import { isSaved, minutesToSave } from '#lib/plan/planner/cuts.ts';
import { planFor } from '#lib/plan/planner/plan.ts';
import { minutesBesideCards } from '#lib/plan/question-choice.ts';
import { minutesOffered } from '#lib/plan/settings.ts';
import { cardsIn, cardsReadIn, keysReadIn, lacksCore, noCuts } from '#lib/plan/types.ts';
import { cardById } from './cards.ts';
import { live } from './learner.fixture.ts';
import { lessonBySlug } from './lessons.ts';
import { isDealt } from './mdx/minutes.ts';
import { coreOf, lessonsOfPath, passageAt, pathExtras } from './path.ts';
import { allQuestions, questionById } from './practice/questions.ts';

const lives = fc.sample(
  fc.record({
    days: fc.integer({ min: 2, max: 24 }),
    minutes: fc.oneof(fc.constantFrom(...minutesOffered), fc.integer({ min: 5, max: 90 })),
    level: fc.constantFrom(...depths),
    missed: fc.uniqueArray(fc.integer({ min: 1, max: 23 }), { maxLength: 8 }),
    seed: fc.nat(),
    start: fc.nat(800),
  }),
  { seed: 31, numRuns: 40 },
);
const stepsOf = ({ evenings }) => evenings.flatMap(({ plan }) => plan.tonight);
const exercisesIn = (steps) => steps.flatMap((step) => (step.kind === 'exercise' ? step.exercise : []));
const firstAnswers = (steps) => steps.filter((step) => step.kind === 'answer' && !step.isRehearsal);
const rehearsalsIn = (steps) => steps.filter(({ isRehearsal }) => isRehearsal);
const answersIn = (steps, id) => steps.filter(({ kind, question }) => kind === 'answer' && question === id);
const namesIn = (steps) => steps.map(({ kind, slug, question }) => (kind === 'answer' ? question : (slug ?? kind)));
const withoutCards = (steps) => steps.filter(({ kind }) => kind !== 'cards');
const anchorsOf = (slug, isMeant = (_) => true) =>
  lessonBySlug(slug).passages.flatMap((passage) => (isDealt(passage) && isMeant(passage) ? passage.anchor : []));
const allCores = mainLessons.flatMap(coreOf);
const chapterQuestions = chapters.flatMap(({ question }) => question ?? []);

const allDealt = mainLessons.flatMap((slug) => anchorsOf(slug).map((anchor) => `${slug}#${anchor}`));
/** The chapters' readings and first answers. */
const courseIn = (steps) =>
  steps.filter((step) =>
    step.kind === 'lesson'
      ? keysReadIn([step]).every((key) => allDealt.includes(key))
      : firstAnswers([step]).some(({ question }) => chapterQuestions.includes(question)),
  );
const foreseenBy = ({ tonight, later }) => [...tonight, ...later.flatMap(({ steps }) => steps)];
const mistakesIn = ({ cards }) => cards.flatMap(({ id, isMistake }) => (isMistake ? id : []));
const dueIn = ({ cards, today }) =>
  cards.filter(
    (card) => card.isMistake || (!card.extra && !isQuestionId(card.id) && !isNew(card) && isDue(card.memory, today)),
  );

const keyToRead = (address) => passageAt(address).key;
const keysOfPoints = (question, upTo) =>
  questionById(question).points.flatMap(({ level, section }) => (isBeyond(level, upTo) ? [] : keyToRead(section)));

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

  test('teaches nothing twice, and foresees nothing twice', () => {
    const foreseen = lived.map(({ evenings: [{ plan }] }) => foreseenBy(plan));
    for (const steps of [...lived.map(stepsOf), ...foreseen]) {
      const taught = [
        ...keysReadIn(steps),
        ...namesIn(firstAnswers(steps)).map((id) => `?${id}`),
        ...exercisesIn(steps),
      ];
      expect(taught).toEqual([...new Set(taught)]);
    }
  });

  test('asks a chapter’s question after its core and basic points, and any other after all points of the level', () => {
    for (const { life, ...one } of lived) {
      const steps = stepsOf(one);
      for (const [at, { kind, question }] of steps.entries()) {
        if (kind !== 'answer') continue;
        const chapter = chapters.find((one) => one.question === question);
        const needed = chapter
          ? [...coreOf(chapter.lesson), ...keysOfPoints(question, 'mid')]
          : keysOfPoints(question, life.level);
        expect(keysReadIn(steps.slice(0, at)), JSON.stringify(life)).toEqual(expect.arrayContaining(needed));
      }
    }
  });

  test('asks a question again only on a later evening, and before any reading, template or wizard', () => {
    forEachEvening(({ plan: { tonight }, progress: { questions, today } }, _, name) => {
      for (const step of rehearsalsIn(tonight)) {
        const earlier = withoutCards(tonight.slice(0, tonight.indexOf(step)));
        expect(questions.find(({ id }) => id === step.question).said.on < today.date, name).toBe(true);
        expect(answersIn(tonight, step.question), name).toHaveLength(1);
        expect(earlier, name).toEqual(rehearsalsIn(earlier));
      }
    });
  });

  test('has one template and one wizard at most, after the essential cores', () => {
    for (const { life, ...one } of lived)
      for (const kind of ['template', 'wizard']) {
        const steps = stepsOf(one);
        const at = namesIn(steps).indexOf(kind);
        expect(namesIn(steps).lastIndexOf(kind), JSON.stringify(life)).toBe(at);
        const needed = at < 0 ? [] : essentialChapters.flatMap(coreOf);
        expect(keysReadIn(steps.slice(0, at)), JSON.stringify(life)).toEqual(expect.arrayContaining(needed));
      }
  });

  test('has an exercise only after its passage', () => {
    for (const { life, ...one } of lived) {
      const steps = stepsOf(one);
      for (const [at, { exercise }] of steps.entries()) {
        const needed = exercise ? [keyToRead(exerciseById(exercise).lesson)] : [];
        expect(keysReadIn(steps.slice(0, at)), JSON.stringify(life)).toEqual(expect.arrayContaining(needed));
      }
    }
  });

  test('of 15 minutes or more cuts a chapter only by its marks, at its break, or in a core that goes on', () => {
    forEachEvening(({ plan, progress }, { minutes }, name) => {
      for (const { slug, passages } of plan.tonight.filter(({ slug }) => mainLessons.includes(slug) && minutes >= 15)) {
        const unread = progress.chapters.find(({ lesson }) => lesson === slug).passages;
        const [all, core] = [unread, unread.filter(({ isCore }) => isCore)].map((some) =>
          some.map(({ anchor }) => anchor),
        );
        const goesOn =
          plan.later.some(({ steps }) => namesIn(steps).includes(slug)) || plan.leftOut.lessons.includes(slug);
        const parts =
          goesOn && !passages.includes(core.at(-1)) ? [all, core].map((one) => one.slice(0, passages.length)) : [];
        if (passages.some((anchor) => all.includes(anchor)))
          expect([all, core, all.slice(0, -1), ...parts], name).toContainEqual(passages);
      }
    });
  });

  test('opens a lesson once in an evening, and a reference lesson at its top', () => {
    forEachEvening(({ plan }, _, name) => {
      const slugs = plan.tonight.flatMap(({ slug }) => slug ?? []);
      expect(slugs, name).toEqual([...new Set(slugs)]);
    });
    for (const steps of lived.map(stepsOf))
      for (const slug of new Set(steps.flatMap((step) => step.slug ?? [])))
        expect(steps.find((step) => step.slug === slug).passages[0]).toBe('intro');
  });

  test('of a week or more reads beyond the chapters on its last two evenings only if no further return fits', () => {
    forEachEvening(({ at, plan: { tonight }, progress }, { days }, name) => {
      const further = tonight.filter((step) => step.kind === 'lesson' && courseIn([step]).length === 0);
      if (days < 7 || at < days - 2 || minutesOf(further) < 6) return;
      const answered = progress.questions.filter(({ said }) => said && said.on < addDays(progress.today.date, -1));
      expect(namesIn(tonight), name).toEqual(expect.arrayContaining(answered.map(({ id }) => id)));
    });
  });

  test('opens every evening with its mistakes, and asks them all before any return that is not reserved', () => {
    forEachEvening(({ plan: { tonight }, progress }, _, name) => {
      const mistakes = mistakesIn(progress);
      if (mistakes.length === 0) return;
      expect(tonight[0].kind, name).toBe('cards');
      const first = tonight[0].cards.slice(0, mistakes.length);
      const hasOther = namesIn(rehearsalsIn(tonight)).some((id) => !reservedQuestions.includes(id));
      expect(first, name).toEqual(hasOther ? mistakes : mistakes.slice(0, first.length));
    });
  });

  test('asks every due card before a new card, a reference lesson or a question without a chapter', () => {
    forEachEvening(({ plan: { tonight }, progress }, _, name) => {
      const asked = cardsIn(tonight);
      const hasNew = asked.some((id) =>
        progress.cards.every((card) => card.id !== id || (isNew(card) && !card.isMistake)),
      );
      const read = namesIn([...tonight.filter(({ kind }) => kind === 'lesson'), ...firstAnswers(tonight)]);
      if (hasNew || read.some((id) => ![...mainLessons, ...chapterQuestions].includes(id)))
        expect(asked, name).toEqual(expect.arrayContaining(dueIn(progress).map(({ id }) => id)));
    });
  });

  test('keeps a fifth for due cards, or a seventh below 25 minutes, but for long returns and a core’s last chance', () => {
    forEachEvening(({ at, plan: { tonight }, progress }, { days, minutes }, name) => {
      if (at === days - 1 && progress.chapters.some((one) => lacksCore(one) && one.isEssential)) return;
      const due = secondsOfAll(dueIn(progress)) / 60;
      const kept = Math.round(Math.min(minutes / (minutes < 25 ? 7 : 5), due));
      expect(minutesOf(tonight) - minutesBesideCards(withoutCards(tonight)), name).toBeGreaterThanOrEqual(kept);
    });
  });

  test('asks a card of that evening’s reading, or one outside the core, only if it was missed', () => {
    for (const { life, evenings } of lived) {
      const missed = evenings.flatMap(({ mistakes }) => mistakes);
      for (const { plan, progress } of evenings) {
        const inPlace = cardsReadIn(progress, plan.tonight);
        const others = cardsIn(plan.tonight).filter((id) => !missed.includes(id));
        expect(
          others.filter((id) => inPlace.includes(id) || !cardById(id).core),
          JSON.stringify(life),
        ).toEqual([]);
      }
    }
  });

  test('names exactly the chapters that it does not finish, the questions not asked twice, and missing practice', () => {
    for (const { life, evenings } of lived)
      for (const [at, { plan }] of evenings.entries()) {
        const steps = [...stepsOf({ evenings: evenings.slice(0, at) }), ...foreseenBy(plan)];
        const read = new Set(keysReadIn(steps));
        const { lessons, shortened, questions, askedOnce, practice } = plan.leftOut;
        const unfinished = allDealt.filter((key) => !read.has(key)).map((key) => key.split('#')[0]);
        const taught = chapters.flatMap(({ lesson, question }) => (lessons.includes(lesson) ? [] : (question ?? [])));
        const asked = (times) => taught.filter((id) => answersIn(steps, id).length === times);
        const tooLate = plan.later.length === 0 ? namesIn(firstAnswers(plan.tonight)) : [];
        expect([new Set([...lessons, ...shortened]), questions, askedOnce], JSON.stringify({ ...life, at })).toEqual([
          new Set(unfinished),
          asked(0),
          asked(1).filter((id) => !tooLate.includes(id)),
        ]);
        const last = plan.later.at(-1)?.steps ?? plan.tonight;
        expect(practice, JSON.stringify({ ...life, at })).toEqual(
          ['template', 'wizard', 'mock'].filter((kind) => !namesIn(kind === 'mock' ? last : steps).includes(kind)),
        );
      }
  });

  test('has the seven cards of the quick recall table', () => {
    const seven = ['simplest', 'safest', 'redlock', 'fencing-token', 'ttl-too-short', 'ttl-too-long', 'ttl-dilemma'];
    for (const { life, morning, ...one } of lived) {
      const steps = [...stepsOf(one), ...morning.tonight];
      const cards = [...cardsReadIn(one.evenings[0].progress, steps), ...cardsIn(steps)];
      expect(cards, JSON.stringify(life)).toEqual(expect.arrayContaining(seven.map((name) => `recall-${name}`)));
    }
  });

  test('drops the least asked cores first, but for the chapter of a reserved question', () => {
    for (const { life, evenings } of lived.filter(({ life }) => life.minutes >= 15)) {
      const { lessons } = evenings[0].plan.leftOut;
      const others = mainLessons.filter((slug) => slug !== 'trade-offs' || lessons.includes(slug));
      expect(lessons.toSorted(), JSON.stringify(life)).toEqual(others.slice(others.length - lessons.length).toSorted());
    }
  });

  test('ends with its mistakes among a few cards, what is unread of the essential cores, and the cheat sheet', () => {
    for (const { morning, ...one } of lived) {
      const read = keysReadIn(stepsOf(one));
      expect(withoutCards(morning.tonight).filter(({ kind }) => kind !== 'lesson')).toMatchObject([{ kind: 'sheet' }]);
      expect(keysReadIn(morning.tonight)).toEqual(
        essentialChapters.flatMap(coreOf).filter((key) => !read.includes(key)),
      );
      const missed = mistakesIn(one.progressOnTheDay);
      expect(cardsIn(morning.tonight)).toEqual(expect.arrayContaining(one.evenings.at(-1).mistakes));
      expect(cardsIn(morning.tonight).filter((id) => !missed.includes(id)).length).toBeLessThanOrEqual(10);
    }
  });
});

describe.each(depths)('14 evenings of 25 minutes at %s level', (level) => {
  const lived = live({ days: 14, minutes: 25, level });
  const evenings = lived.evenings.map(({ plan }) => plan.tonight);

  test('have due cards, one whole chapter and its question in full on each of the first twelve, as foreseen', () => {
    const expected = chapters.map(({ lesson, question }) => [
      { kind: 'lesson', slug: lesson, passages: anchorsOf(lesson), minutes: expect.any(Number) },
      ...(question ? [{ kind: 'answer', question, minutes: expect.any(Number) }] : []),
    ]);
    const foreseen = lived.evenings[0].plan.later.slice(0, 11).map(({ steps }) => steps);
    expect(evenings.slice(0, 12).map(courseIn)).toEqual(expected);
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

  test('practise on the thirteenth, and have their only mock on the last', () => {
    expect(evenings[12].map(({ kind }) => kind).join(' ')).toMatch(/^cards( answer){3,} template/);
    expect(evenings.flatMap((steps, at) => (namesIn(steps).includes('mock') ? at : []))).toEqual([13]);
  });
});

describe.each(minutesOffered.flatMap((minutes) => depths.map((level) => ({ minutes, level }))))(
  '14 evenings of $minutes minutes at $level level',
  (settings) => {
    const lived = live({ ...settings, days: 14 });
    const steps = stepsOf(lived);

    test('teach every core, and from 25 minutes on every chapter whole', () => {
      expect(keysReadIn(steps)).toEqual(expect.arrayContaining(settings.minutes < 25 ? allCores : allDealt));
    });

    test('ask every chapter’s question, or eight with 15 minutes, and name the others from the start', () => {
      const unasked = chapterQuestions.filter((id) => !namesIn(firstAnswers(steps)).includes(id));
      expect(unasked).toHaveLength(settings.minutes < 25 ? 2 : 0);
      for (const { plan } of lived.evenings) expect(plan.leftOut).toMatchObject({ lessons: [], questions: unasked });
    });

    test('have an answer on the first evening, with time for its follow-ups', () => {
      expect(lived.evenings[0].plan.tonight[1]).toEqual({ kind: 'answer', question: 'booking', minutes: 7 });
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
      test('have reference lessons and two exercises, and with an hour several chapters in an evening', () => {
        expect(namesIn(steps)).toContain('isolation');
        expect(exercisesIn(steps).length).toBeGreaterThanOrEqual(2);
        if (settings.minutes === 60) expect(namesIn(lived.evenings[1].plan.tonight)).toContain('redis');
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
  '%i evenings of %i minutes offer the fewest minutes for the chapters, and then for the second answers',
  (days, minutes) => {
    const { progress } = live({ days: 2, minutes, level: 'senior' }).evenings[0];
    const interview = addDays(progress.today.date, days);
    const planWith = (minutes) => planFor(progress, { interview, minutes, level: 'senior' });
    const offerAt = (minutes) => minutesToSave(minutes, planWith(minutes).leftOut, planWith);
    const first = offerAt(minutes);
    const second = offerAt(first.minutes);
    expect([first.saves, second.saves]).toEqual(['chapters', 'returns']);
    for (let fewer = minutes; fewer < second.minutes; fewer += 1)
      expect(planWith(fewer).leftOut, `${fewer}`).not.toSatisfy(
        isSaved[fewer < first.minutes ? 'chapters' : 'returns'],
      );
    for (const offer of [first, second])
      for (const seed of [1, 2, 3]) {
        const lived = live({ days, minutes: offer.minutes, level: 'senior', seed });
        const asked = (offer === first ? firstAnswers : rehearsalsIn)(stepsOf(lived));
        for (const { at, plan } of lived.evenings)
          expect(plan.leftOut, JSON.stringify({ ...offer, seed, at })).toSatisfy(isSaved[offer.saves]);
        expect(keysReadIn(stepsOf(lived))).toEqual(expect.arrayContaining(allDealt));
        expect(namesIn(asked)).toEqual(expect.arrayContaining(chapterQuestions));
      }
  },
);

test.each([
  [12, 15, 5],
  [10, 25, chapterQuestions.length],
  [7, 25, 4],
  [7, 15, 3],
  [4, 25, 3],
])('%i evenings of %i minutes ask %i questions, and cut about what the first names', (days, minutes, count) => {
  for (const seed of [1, 2, 3]) {
    const lived = live({ days, minutes, level: 'senior', seed });
    const asked = namesIn(firstAnswers(stepsOf(lived)));
    expect(asked.length).toBeGreaterThanOrEqual(count);
    expect(asked).toEqual(expect.arrayContaining(['booking', 'redis-lock', 'long-job']));
    const [named, cut] = [0, -1].map((at) => lived.evenings.at(at).plan.leftOut);
    expect(named.lessons).toEqual(expect.arrayContaining(cut.lessons));
    expect(
      cut.shortened.filter((slug) => ![...named.lessons, ...named.shortened].includes(slug)).length,
    ).toBeLessThanOrEqual(1);
  }
});

test.each(depths)('14 evenings of 15 minutes begin no whole chapter on the last two, at %s level', (level) => {
  for (const seed of [1, 2, 3]) {
    const { evenings } = live({ days: 14, minutes: 15, level, seed });
    for (const { passages = [] } of stepsOf({ evenings: evenings.slice(-2) }))
      expect(passages).not.toEqual(expect.arrayContaining(['intro', 'check-yourself']));
  }
});

test('evenings of 15 minutes stop at the break, and go on with the rest and the answer', () => {
  const { evenings } = live({ days: 24, minutes: 15, level: 'senior' });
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
  [1, 2, []],
  [5, 8, ['scale']],
  [8, 9, ['scale', 'common-mistakes']],
])(
  'two missed evenings of twelve, %i and %i, cost the cores %j, and nine in ten cards of the others are recalled',
  (one, two, lost) => {
    const lived = live({ days: 12, minutes: 25, level: 'senior', missed: [one, two] });
    const taught = lived.evenings[0].progress.chapters.filter(({ lesson }) => !lost.includes(lesson));
    const cards = taught.flatMap(({ passages }) => passages.flatMap(({ isCore, cards }) => (isCore ? cards : [])));
    expect(cards.reduce((sum, id) => sum + lived.recallOf(id), 0) / cards.length).toBeGreaterThan(0.9);
    expect(lived.evenings.at(-1).plan.leftOut.lessons).toEqual(lost);
    expect(stepsOf(lived).map(({ kind }) => kind)).toEqual(expect.arrayContaining(['template', 'wizard']));
    expect(namesIn(rehearsalsIn(stepsOf(lived)))).toEqual(expect.arrayContaining([...reservedQuestions]));
  },
);

test.each([2, 3, 4, 7, 11, 14].flatMap((days) => [15, 25].map((minutes) => [days, minutes])))(
  '%i evenings of %i minutes have the essential cores, and an answer as soon as there is room',
  (days, minutes) => {
    const lived = live({ days, minutes, level: 'senior' });
    expect(keysReadIn(stepsOf(lived))).toEqual(expect.arrayContaining(essentialChapters.flatMap(coreOf)));
    if (minutes === 15 && days < 3) return;
    expect(namesIn(lived.evenings[0].plan.tonight)).toContain('booking');
  },
);

test.each([[[]], [[1]], [[2]]])('3 evenings of 15 minutes begin with the essential cores, with %j missed', (missed) => {
  const lived = live({ days: 3, minutes: 15, level: 'senior', missed });
  // Only the morning can make up for the last evening.
  const steps = [...stepsOf(lived), ...(missed.includes(2) ? lived.morning.tonight : [])];
  expect(
    keysReadIn(steps)
      .filter((key) => allCores.includes(key))
      .slice(0, essentialChapters.flatMap(coreOf).length),
  ).toEqual(essentialChapters.flatMap(coreOf));
});

test('7 evenings of 25 minutes never have three chapters without an answer', () => {
  for (const { plan } of live({ days: 7, minutes: 25, level: 'senior' }).evenings) {
    const begun = plan.tonight.filter(({ passages }) => passages?.includes('intro'));
    if (firstAnswers(plan.tonight).length === 0) expect(begun.length).toBeLessThanOrEqual(2);
  }
});

test.each([7, 12])('%i evenings of 25 minutes have every core, those of the standalone chapters too', (days) => {
  const lived = live({ days, minutes: 25, level: 'senior' });
  expect(keysReadIn(stepsOf(lived))).toEqual(
    expect.arrayContaining([...allCores, ...standaloneChapters.flatMap(coreOf)]),
  );
});

test.each([
  [21, 25],
  [14, 40],
  [45, 15],
  [14, 60],
])('%i evenings of %i minutes deal what is asked most before any vendor', (days, minutes) => {
  const vendors = ['kubernetes-lease', 'redis-client', 'zookeeper', 'etcd', 'other-services'];
  const steps = stepsOf(live({ days, minutes, level: 'senior' }));
  const first = steps.findIndex(({ slug }) => vendors.includes(slug));
  const before = namesIn(first < 0 ? steps : steps.slice(0, first));
  expect(before).toEqual(expect.arrayContaining(['isolation', 'in-process', 'consensus', 'queues', 'caches']));
  expect(steps.find(({ slug }) => slug === 'in-process').passages).not.toContain('check-yourself');
});

describe.each(depths)('at %s level, whichever answers are weak,', (level) => {
  const livesOf = (days) => [1, 2, 3, 4].map((seed) => stepsOf(live({ days, minutes: 25, level, seed })));
  const unaskedIn = (steps) => allQuestions().filter(({ id }) => !namesIn(firstAnswers(steps)).includes(id));

  test('21 evenings of 25 minutes have all questions but three, exercises and two mocks', () => {
    for (const steps of livesOf(21)) {
      expect(unaskedIn(steps).length).toBeLessThanOrEqual(3);
      expect(exercisesIn(steps).length).toBeGreaterThanOrEqual(2);
      expect(steps.filter(({ kind }) => kind === 'mock')).toHaveLength(2);
    }
  });

  test('26 evenings have all questions', () => {
    expect(livesOf(26).flatMap(unaskedIn)).toEqual([]);
  });
});

test.each(depths)('45 evenings of 25 minutes deal every lesson of the path, with its cards, at %s level', (level) => {
  const lived = live({ days: 45, minutes: 25, level });
  const steps = stepsOf(lived);
  expect(namesIn(steps)).toEqual(expect.arrayContaining([...lessonsOfPath()]));
  const sections = pathExtras().flatMap(({ lesson, passages = [] }) =>
    passages.map(({ anchor }) => `${lesson}#${anchor}`),
  );
  expect(sections.filter((key) => !keysReadIn(steps).includes(key))).toEqual([]);
  const formerlyInChapters = ['sql-write-skew', 'redis-stampede', 'leader-election-term', 'lock-service-semaphore'];
  expect(cardsReadIn(lived.evenings[0].progress, steps)).toEqual(expect.arrayContaining(formerlyInChapters));
});

describe('a beginner', () => {
  const { progress } = live({ days: 2, minutes: 25, level: 'senior' }).evenings[0];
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
      { passages: anchorsOf('sql') },
      { question: 'transfer' },
    ]);
  });

  test('with two evenings is told which chapters are left out', () => {
    expect(planIn(2).leftOut.lessons).toContain('sagas');
  });
});
