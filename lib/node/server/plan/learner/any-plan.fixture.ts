// What holds for every plan. A life takes seconds, so the lives of other tests are held against these rules too.
import { expect } from 'vitest';
import { essentialCards, quickRecallCards } from '#content/essential-cards.ts';
import { chapters, essentialChapters, mainLessons, reservedQuestions } from '#content/path.ts';
import { exerciseById } from '#content/puzzles/exercises.ts';
import { detours } from '#content/sitting.ts';
import { isQuestionId } from '#lib/cards/card.ts';
import { isNew } from '#lib/cards/schedule/queue.ts';
import { addDays } from '#lib/day.ts';
import { cardById } from '#lib/node/course/cards.ts';
import { coreOf } from '#lib/node/course/path.ts';
import { bookOf, namedTooEarlyIn } from '#lib/node/course/reading-order.fixture.ts';
import { minutesOf } from '#lib/plan/minutes.ts';
import { secondsOfAll } from '#lib/plan/planner/card-choice.ts';
import { minutesBesideCards } from '#lib/plan/question-choice.ts';
import { cardsIn, cardsReadIn, keysReadIn, lacksCore } from '#lib/plan/types.ts';
import { type Life, type Lived, live } from './life.fixture.ts';
import { faultsOf, foreseenBy, stepsOf } from './promise.fixture.ts';
import {
  allDealt,
  answersIn,
  chapterQuestions,
  courseIn,
  dueIn,
  exercisesIn,
  firstAnswers,
  keysOfPoints,
  keyToRead,
  mistakesIn,
  namesIn,
  rehearsalsIn,
  withoutCards,
} from './step-lists.fixture.ts';

function forEachEvening(lived, check) {
  for (const { life, evenings } of lived)
    for (const evening of evenings) check(evening, life, JSON.stringify({ ...life, at: evening.at }));
}

/** For each evening, the questions that the one before has closed. */
export const justClosedIn = (evenings) =>
  evenings.slice(1).flatMap(({ steps, progress: { cards, today } }, at) => {
    const before = cardsIn(evenings[at].steps).filter(isQuestionId);
    return cards
      .filter(({ id, isMistake }) => before.includes(id) && !isMistake)
      .map(({ id, memory }) => ({ id, memory, today, isDealt: cardsIn(steps).includes(id) }));
  });

export const rulesOfAnyPlan = {
  'keeps every evening within its minutes, also those that it only foresees'(lived) {
    forEachEvening(lived, ({ plan }, { minutes }, name) => {
      for (const steps of [plan.tonight, ...plan.later.map((later) => later.steps)]) {
        expect(minutesOf(steps), name).toBeLessThanOrEqual(minutes);
        expect(
          steps.every((step) => Number.isInteger(step.minutes) && step.minutes > 0),
          name,
        ).toBe(true);
      }
    });
  },

  'teaches nothing twice, and foresees nothing twice'(lived) {
    const foreseen = lived.map(({ evenings: [{ plan }] }) => foreseenBy(plan));
    for (const steps of [...lived.map(stepsOf), ...foreseen]) {
      const taught = [
        ...keysReadIn(steps),
        ...namesIn(firstAnswers(steps)).map((id) => `?${id}`),
        ...exercisesIn(steps),
      ];
      expect(taught).toEqual([...new Set(taught)]);
    }
  },

  'asks a chapter’s question after its core and basic points, and any other after all points of the level'(lived) {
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
  },

  'asks a question again only on a later evening, and before any reading, template or wizard'(lived) {
    forEachEvening(lived, ({ plan: { tonight }, progress: { questions, today } }, _, name) => {
      for (const step of rehearsalsIn(tonight)) {
        const earlier = withoutCards(tonight.slice(0, tonight.indexOf(step)));
        expect(questions.find(({ id }) => id === step.question).said.on < today.date, name).toBe(true);
        expect(answersIn(tonight, step.question), name).toHaveLength(1);
        expect(earlier, name).toEqual(rehearsalsIn(earlier));
      }
    });
  },

  'has one template and one wizard at most, after the essential cores'(lived) {
    for (const { life, ...one } of lived)
      for (const kind of ['template', 'wizard']) {
        const steps = stepsOf(one);
        const at = namesIn(steps).indexOf(kind);
        expect(namesIn(steps).lastIndexOf(kind), JSON.stringify(life)).toBe(at);
        const needed = at < 0 ? [] : essentialChapters.flatMap(coreOf);
        expect(keysReadIn(steps.slice(0, at)), JSON.stringify(life)).toEqual(expect.arrayContaining(needed));
      }
  },

  'has an exercise only after its passage'(lived) {
    for (const { life, ...one } of lived) {
      const steps = stepsOf(one);
      for (const [at, { exercise }] of steps.entries()) {
        const needed = exercise ? [keyToRead(exerciseById(exercise).lesson)] : [];
        expect(keysReadIn(steps.slice(0, at)), JSON.stringify(life)).toEqual(expect.arrayContaining(needed));
      }
    }
  },

  'of 15 minutes or more cuts a chapter only by its marks, at its break, or in a core that goes on'(lived) {
    forEachEvening(lived, ({ plan, progress }, { minutes }, name) => {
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
  },

  'opens a lesson once in an evening, and a reference lesson at its top'(lived) {
    forEachEvening(lived, ({ plan }, _, name) => {
      const slugs = plan.tonight.flatMap(({ slug }) => slug ?? []);
      expect(slugs, name).toEqual([...new Set(slugs)]);
    });
    for (const steps of lived.map(stepsOf))
      for (const slug of new Set(steps.flatMap((step) => step.slug ?? [])))
        expect(steps.find((step) => step.slug === slug).passages[0]).toBe('intro');
  },

  'of a week or more reads beyond the chapters on its last two evenings only if no further return fits'(lived) {
    forEachEvening(lived, ({ at, plan: { tonight }, progress }, { days }, name) => {
      const further = tonight.filter((step) => step.kind === 'lesson' && courseIn([step]).length === 0);
      if (days < 7 || at < days - 2 || minutesOf(further) < 6) return;
      const answered = progress.questions.filter(({ said }) => said && said.on < addDays(progress.today.date, -1));
      expect(namesIn(tonight), name).toEqual(expect.arrayContaining(answered.map(({ id }) => id)));
    });
  },

  'opens every evening with its mistakes, and asks them all before any return that is not reserved'(lived) {
    forEachEvening(lived, ({ plan: { tonight }, progress }, _, name) => {
      const mistakes = mistakesIn(progress);
      if (mistakes.length === 0) return;
      expect(tonight[0].kind, name).toBe('cards');
      const first = tonight[0].cards.slice(0, mistakes.length);
      const hasOther = namesIn(rehearsalsIn(tonight)).some((id) => !reservedQuestions.includes(id));
      expect(first, name).toEqual(hasOther ? mistakes : mistakes.slice(0, first.length));
    });
  },

  'asks every due card before a new card that is not essential, a reference lesson or a question without a chapter'(
    lived,
  ) {
    forEachEvening(lived, ({ plan: { tonight }, progress }, _, name) => {
      const asked = cardsIn(tonight);
      const hasNew = asked.some(
        (id) =>
          !essentialCards.includes(id) &&
          progress.cards.every((card) => card.id !== id || (isNew(card) && !card.isMistake)),
      );
      const read = namesIn([...tonight.filter(({ kind }) => kind === 'lesson'), ...firstAnswers(tonight)]);
      if (hasNew || read.some((id) => ![...mainLessons, ...chapterQuestions].includes(id)))
        expect(asked, name).toEqual(expect.arrayContaining(dueIn(progress).map(({ id }) => id)));
    });
  },

  'keeps a fifth for due cards, or a seventh below 25 minutes, but for long returns and a core’s last chance'(lived) {
    forEachEvening(lived, ({ at, plan: { tonight }, progress }, { days, minutes }, name) => {
      if (at === days - 1 && progress.chapters.some((one) => lacksCore(one) && one.isEssential)) return;
      const due = secondsOfAll(dueIn(progress)) / 60;
      const kept = Math.round(Math.min(minutes / (minutes < 25 ? 7 : 5), due));
      expect(minutesOf(tonight) - minutesBesideCards(withoutCards(tonight)), name).toBeGreaterThanOrEqual(kept);
    });
  },

  'asks a card of that evening’s reading, or one outside the core while cores are unread, only if it was missed'(
    lived,
  ) {
    for (const { life, evenings } of lived) {
      const missed = evenings.flatMap(({ mistakes }) => mistakes);
      for (const { plan, progress } of evenings) {
        const inPlace = cardsReadIn(progress, plan.tonight);
        const others = cardsIn(plan.tonight).filter((id) => !missed.includes(id));
        expect(
          others.filter((id) => inPlace.includes(id) || (!cardById(id).core && progress.chapters.some(lacksCore))),
          JSON.stringify(life),
        ).toEqual([]);
      }
    }
  },

  'names exactly the chapters that it does not finish, the questions not asked twice, and missing practice'(lived) {
    for (const { life, evenings } of lived)
      for (const [at, { plan }] of evenings.entries()) {
        const steps = [...stepsOf({ evenings: evenings.slice(0, at) }), ...foreseenBy(plan)];
        const read = new Set(keysReadIn(steps));
        const { lessons, shortened, questions, askedOnce, practice } = plan.leftOut;
        const unfinished = allDealt.filter((key) => !read.has(key)).map((key) => key.split('#')[0]);
        const taught = chapters.flatMap(({ lesson, question }) => (lessons.includes(lesson) ? [] : (question ?? [])));
        const asked = (times) => taught.filter((id) => answersIn(steps, id).length === times);
        expect([new Set([...lessons, ...shortened]), questions, askedOnce], JSON.stringify({ ...life, at })).toEqual([
          new Set(unfinished),
          asked(0),
          asked(1),
        ]);
        const last = plan.later.at(-1)?.steps ?? plan.tonight;
        expect(practice, JSON.stringify({ ...life, at })).toEqual(
          ['template', 'wizard', 'mock'].filter((kind) => !namesIn(kind === 'mock' ? last : steps).includes(kind)),
        );
      }
  },

  'has the seven cards of the quick recall table'(lived) {
    for (const { life, morning, ...one } of lived) {
      const steps = [...stepsOf(one), ...morning.tonight];
      const cards = [...cardsReadIn(one.evenings[0].progress, steps), ...cardsIn(steps)];
      expect(cards, JSON.stringify(life)).toEqual(expect.arrayContaining([...quickRecallCards]));
    }
  },

  'drops the least asked cores first, but for the chapter of a reserved question'(lived) {
    for (const { life, evenings } of lived.filter(({ life }) => life.minutes >= 15)) {
      const { lessons } = evenings[0].plan.leftOut;
      const others = mainLessons.filter((slug) => slug !== 'trade-offs' || lessons.includes(slug));
      expect(lessons.toSorted(), JSON.stringify(life)).toEqual(others.slice(others.length - lessons.length).toSorted());
    }
  },

  'ends with its mistakes among a few cards, what is unread of the essential cores, and the cheat sheet'(lived) {
    for (const { morning, ...one } of lived) {
      const read = keysReadIn(stepsOf(one));
      expect(withoutCards(morning.tonight).filter(({ kind }) => kind !== 'lesson')).toMatchObject([{ kind: 'sheet' }]);
      const isUnread = (key) => !read.includes(key) && !detours.includes(key);
      const open = essentialChapters.filter((slug) => coreOf(slug).some(isUnread));
      expect(keysReadIn(morning.tonight)).toEqual(open.flatMap(coreOf).filter(isUnread));
      const missed = mistakesIn(one.progressOnTheDay);
      expect(cardsIn(morning.tonight)).toEqual(expect.arrayContaining(one.evenings.at(-1).mistakes));
      expect(cardsIn(morning.tonight).filter((id) => !missed.includes(id)).length).toBeLessThanOrEqual(10);
    }
  },

  'shows the essential cards directly after the questions and mistakes in its last three days'(lived) {
    forEachEvening(lived, ({ at, steps, progress }, { days }, name) => {
      if (at < days - 3) return;
      const others = cardsIn(steps).filter((id) => !isQuestionId(id) && !mistakesIn(progress).includes(id));
      const areEssential = others.map((id) => essentialCards.includes(id));
      expect(areEssential, name).toEqual(areEssential.toSorted().toReversed());
    });
  },

  'asks the quick recall cards on the last morning, and no question that is closed'(lived) {
    for (const { life, morning, progressOnTheDay } of lived) {
      const asked = [...cardsIn(morning.tonight), ...cardsReadIn(progressOnTheDay, morning.tonight)];
      const mistakes = mistakesIn(progressOnTheDay);
      expect([...asked, ...mistakes], JSON.stringify(life)).toEqual(expect.arrayContaining([...quickRecallCards]));
      expect(mistakes).toEqual(expect.arrayContaining(asked.filter(isQuestionId)));
    }
  },

  'deals no closed question on the evening after its answer, although it may be due'(lived) {
    for (const { life, evenings } of lived)
      expect(
        justClosedIn(evenings).filter(({ isDealt }) => isDealt),
        JSON.stringify(life),
      ).toEqual([]);
  },

  'names no function, term or product before the passage that explains it'(lived) {
    for (const { life, ...one } of lived.filter(({ life }) => life.minutes >= 15))
      expect(namedTooEarlyIn(bookOf(keysReadIn(stepsOf(one)))), JSON.stringify(life)).toEqual([]);
  },

  'plans a first answer on a side topic only with its return, or beside two fifths of the evening for cards'(lived) {
    const sides = chapterQuestions.filter((id) => !reservedQuestions.includes(id));
    for (const { life, promised } of lived.filter(({ promised }) => !promised.isSitting))
      for (const { steps } of promised.later) {
        const once = namesIn(firstAnswers(steps)).filter(
          (id) => sides.includes(id) && answersIn(foreseenBy(promised), id).length === 1,
        );
        if (once.length > 0)
          expect(life.minutes - minutesOf(withoutCards(steps)), JSON.stringify(life)).toBeGreaterThanOrEqual(
            Math.round(0.4 * life.minutes),
          );
      }
  },

  'gives all that its first day promised, names what a gap has cut, and asks no first answer twice'(lived) {
    for (const { life, ...one } of lived.filter(
      ({ life }) => life.minutes >= 15 && !life.missed.includes(life.days - 1),
    ))
      expect(faultsOf(life, one), JSON.stringify(life)).toEqual([]);
  },
};

export async function liveByRules(life: Life): Promise<Lived> {
  const lived = await live(life);
  for (const check of Object.values(rulesOfAnyPlan)) check([{ life: { missed: [], ...life }, ...lived }]);
  return lived;
}
