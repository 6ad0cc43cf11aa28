// An evening's plan keeps to its minutes and to the path, and studying more never makes it worse.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { graded, newMemory } from '#lib/cards/schedule/schedule.ts';
import { addDays, type Day, dayAt, daysBetween } from '#lib/day.ts';
import { planFrom } from './plan.ts';
import type { OpenLesson, Plan, PlanCard, PlanInput, PracticeQuestion, Step } from './types.ts';

const start = Date.UTC(2026, 8, 1, 20);
const dayMs = 86_400_000;
const today: Day = dayAt(start, 'UTC');
const runs = { seed: 20260901, numRuns: 40 };

const lessonOf = (slug: string, sections: readonly number[], cards = 9): OpenLesson => ({
  slug,
  sections: sections.map((minutes, index) => ({ from: index === 0 ? null : `part-${index}`, minutes })),
  cards: Array.from({ length: cards }, (_, index) => `${slug}-${index}`),
});

const cardOf = (
  id: string,
  presses: readonly { readonly grade: 1 | 2 | 3 | 4; readonly daysAgo: number }[],
): PlanCard => {
  if (presses.length === 0) return { id, memory: null };
  const inOrder = [...presses].sort((one, two) => two.daysAgo - one.daysAgo);
  const press = (memory: ReturnType<typeof newMemory>, { grade, daysAgo }: (typeof presses)[number]) =>
    graded(id, memory, grade, start - daysAgo * dayMs);
  return { id, memory: inOrder.reduce(press, newMemory(start - 30 * dayMs)) };
};

const lessons = fc
  .array(fc.record({ sections: fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 3, maxLength: 8 }) }), {
    maxLength: 20,
  })
  .map((list) => list.map(({ sections }, index) => lessonOf(`lesson-${index}`, sections)));

const said = fc.option(
  fc.record({ daysAgo: fc.integer({ min: 0, max: 12 }), share: fc.double({ min: 0, max: 1, noNaN: true }) }),
);
const questions = fc
  .array(fc.record({ minutes: fc.integer({ min: 5, max: 9 }), said }), { maxLength: 12 })
  .map((list) =>
    list.map(({ minutes, said: last }, index): PracticeQuestion => {
      const on = last ? { on: addDays(today.date, -last.daysAgo), share: last.share } : null;
      return { id: `question-${index}`, minutes, said: on };
    }),
  );

const press = fc.record({ grade: fc.constantFrom(1, 2, 3, 4), daysAgo: fc.integer({ min: 0, max: 20 }) });
const cards = fc
  .array(fc.array(press, { maxLength: 3 }), { maxLength: 40 })
  .map((list) => list.map((presses, index) => cardOf(`card-${index}`, presses)));

const inputWith = (days: fc.Arbitrary<number | null>, minutes = fc.integer({ min: 5, max: 180 })) =>
  fc.record({ days, minutes, lessons, questions, cards, level: fc.option(fc.integer({ min: 3, max: 8 })) }).map(
    ({ days: until, minutes: budget, level, ...rest }): PlanInput => ({
      settings: { interview: until === null ? null : addDays(today.date, until), minutes: budget, level: 'senior' },
      now: start,
      today,
      levels: level === null ? [] : [{ id: 'level', minutes: level }],
      ...rest,
    }),
  );
const beforeInterview = inputWith(fc.integer({ min: 1, max: 40 }));
const any = inputWith(fc.option(fc.integer({ min: -3, max: 40 })));

const total = (steps: readonly Step[]) => steps.reduce((sum, { minutes }) => sum + minutes, 0);

const example: PlanInput = {
  settings: { interview: '2026-09-22', minutes: 25, level: 'senior' },
  now: start,
  today,
  lessons: Array.from({ length: 12 }, (_, index) => lessonOf(`lesson-${index}`, [2, 2, 2, 2, 2, 2])),
  questions: ['one', 'two', 'three', 'four', 'five', 'six'].map((id) => ({ id, minutes: 8, said: null })),
  levels: [{ id: 'level', minutes: 5 }],
  cards: Array.from({ length: 40 }, (_, index) => cardOf(`card-${index}`, [])),
};
const withDate = (interview: string | null, input: PlanInput = example): PlanInput => ({
  ...input,
  settings: { ...input.settings, interview },
});

describe('an evening', () => {
  test('of 25 minutes has 5 for cards, 12 for a lesson and 8 for an answer', () => {
    expect(planFrom(example).tonight.map(({ kind, minutes }) => [kind, minutes])).toEqual([
      ['cards', 5],
      ['lesson', 12],
      ['answer', 8],
    ]);
  });

  test('never exceeds its minutes by more than one step', () => {
    fc.assert(
      fc.property(any, (input) => {
        const { tonight, later } = planFrom(input);
        const longest = Math.max(0, ...tonight.map(({ minutes }) => minutes));
        expect(total(tonight) - longest).toBeLessThanOrEqual(input.settings.minutes);
        const section = 3;
        for (const { cards: review, lesson, answer } of later) {
          expect(review + lesson + answer).toBeLessThanOrEqual(input.settings.minutes + section);
        }
      }),
      runs,
    );
  });

  test('has no step without minutes, and each step is about something in the input', () => {
    fc.assert(
      fc.property(any, (input) => {
        for (const step of planFrom(input).tonight) {
          expect(step.minutes).toBeGreaterThanOrEqual(1);
          expect(Number.isInteger(step.minutes)).toBe(true);
          expect(isGiven(step, input)).toBe(true);
        }
      }),
      runs,
    );
  });

  test('is the same for the same input, and does not change it', () => {
    fc.assert(
      fc.property(any, (input) => {
        const before = structuredClone(input);
        expect(planFrom(input)).toEqual(planFrom(before));
        expect(input).toEqual(before);
      }),
      { ...runs, numRuns: 15 },
    );
  });
});

function isGiven(step: Step, input: PlanInput): boolean {
  if (step.kind === 'cards') {
    const known = new Set([...input.cards.map(({ id }) => id), ...input.lessons.flatMap((lesson) => lesson.cards)]);
    return (
      step.cards.length > 0 && new Set(step.cards).size === step.cards.length && step.cards.every((id) => known.has(id))
    );
  }
  if (step.kind === 'answer') return input.questions.some(({ id }) => id === step.question);
  if (step.kind === 'level') return input.levels.some(({ id }) => id === step.level);
  const anchors = input.lessons.find(({ slug }) => slug === step.slug)?.sections.map(({ from }) => from);
  if (!anchors || step.from !== anchors[0]) return false;
  return step.until === null || anchors.indexOf(step.until) > 0;
}

/** The input on the next evening, if tonight's plan was followed. */
function followed(input: PlanInput, { tonight }: Plan, days = 1): PlanInput {
  const now = input.now + days * dayMs;
  const read = new Map(tonight.flatMap((step) => (step.kind === 'lesson' ? [[step.slug, step.until]] : [])));
  const answered = new Set(tonight.map((step) => (step.kind === 'answer' ? step.question : null)));
  const lessonsLeft = input.lessons.flatMap((lesson) => {
    const until = read.get(lesson.slug);
    if (until === undefined) return [lesson];
    if (until === null) return [];
    return [{ ...lesson, sections: lesson.sections.slice(lesson.sections.findIndex(({ from }) => from === until)) }];
  });
  const finished = input.lessons.filter(({ slug }) => read.get(slug) === null);
  const known = new Set(input.cards.map(({ id }) => id));
  const newCards = finished.flatMap((lesson) =>
    lesson.cards.filter((id) => !known.has(id)).map((id): PlanCard => ({ id, memory: null })),
  );
  const pressed = new Set(tonight.flatMap((step) => (step.kind === 'cards' ? step.cards : [])));
  return {
    ...input,
    now,
    today: dayAt(now, 'UTC'),
    hasRead: input.hasRead || read.size > 0,
    lessons: lessonsLeft,
    questions: input.questions.map((one) =>
      answered.has(one.id) ? { ...one, said: { on: input.today.date, share: 0.6 } } : one,
    ),
    cards: [...input.cards, ...newCards].map((card) => (pressed.has(card.id) ? wellGraded(card, input.now) : card)),
  };
}

const wellGraded = ({ id, memory }: PlanCard, now: number): PlanCard => ({
  id,
  memory: graded(id, memory ?? newMemory(now), 3, now),
});

test('a learner without cards learns those of the lesson they have just read', () => {
  const { tonight } = planFrom({ ...example, cards: [] });
  expect(tonight.map(({ kind }) => kind)).toEqual(['lesson', 'cards', 'answer']);
  expect(tonight[1]).toMatchObject({ cards: expect.arrayContaining(['lesson-0-0']) });
  expect(Math.abs(total(tonight) - 25)).toBeLessThanOrEqual(2);
});

test('a learner with little time begins with a lesson, not with an answer that no lesson has taught', () => {
  for (const date of ['2026-09-22', null]) {
    const { tonight } = planFrom(
      withDate(date, { ...example, cards: [], settings: { ...example.settings, minutes: 15 } }),
    );
    expect(tonight[0]).toMatchObject({ kind: 'lesson', slug: 'lesson-0' });
    expect(tonight.some(({ kind }) => kind === 'answer')).toBe(false);
  }
});

test('a lesson that takes longer than planned brings no cards on top', () => {
  for (let lesson = 8; lesson <= 24; lesson += 1) {
    const lessons = [lessonOf('long', [lesson / 2, lesson / 2]), lessonOf('next', [2, 3]), lessonOf('last', [9, 9])];
    for (const days of [1, 2, 3, 5]) {
      const { tonight } = planFrom(withDate(addDays(today.date, days), { ...example, lessons, cards: [] }));
      expect(total(tonight) - Math.max(...tonight.map(({ minutes }) => minutes))).toBeLessThan(25);
      expect(tonight.filter(({ kind }) => kind === 'cards').length === 0 || total(tonight) <= 27).toBe(true);
    }
  }
});

describe('the path', () => {
  test('is done by the date if the learner follows each evening: everything that the first plan keeps is read and answered', () => {
    fc.assert(
      fc.property(inputWith(fc.integer({ min: 1, max: 25 }), fc.constantFrom(15, 25, 40, 60)), (first) => {
        const { leftOut } = planFrom(first);
        let input = first;
        while (input.today.date < first.settings.interview!) input = followed(input, planFrom(input));
        const open = input.lessons.map(({ slug }) => slug).filter((slug) => !leftOut.lessons.includes(slug));
        const unsaid = input.questions.filter((one) => !one.said && !leftOut.questions.includes(one.id));
        expect({ open, unsaid }).toEqual({ open: [], unsaid: [] });
      }),
      { ...runs, numRuns: 25 },
    );
  });

  test('is complete: each lesson and question is planned tonight, later, or left out', () => {
    fc.assert(
      fc.property(inputWith(fc.integer({ min: 1, max: 40 }), fc.constantFrom(15, 25, 40, 60)), (input) => {
        const { tonight, later, leftOut } = planFrom(input);
        const planned = new Set([
          ...tonight.flatMap((step) =>
            step.kind === 'lesson' ? [step.slug] : step.kind === 'answer' ? [step.question] : [],
          ),
          ...later.flatMap((evening) => [...evening.lessons, ...evening.questions]),
          ...leftOut.lessons,
          ...leftOut.questions,
        ]);
        const open = [
          ...input.lessons.map(({ slug }) => slug),
          ...input.questions.filter((one) => !one.said).map(({ id }) => id),
        ];
        expect(open.filter((id) => !planned.has(id))).toEqual([]);
        expect(later).toHaveLength(daysBetween(today.date, input.settings.interview!) - 1);
      }),
      runs,
    );
  });

  test('comes first: with more evenings, the next ones have no fewer lessons', () => {
    const lessonsSoon = (days: number) => {
      const short = { ...example, settings: { ...example.settings, minutes: 15 } };
      const { later } = planFrom(withDate(addDays(today.date, days), short));
      return later.slice(0, 12).filter(({ lesson }) => lesson > 0).length;
    };
    expect(lessonsSoon(28)).toBeGreaterThan(4);
    expect(lessonsSoon(50)).toBeGreaterThanOrEqual(lessonsSoon(28));
  });

  test('has priority over levels', () => {
    fc.assert(
      fc.property(beforeInterview, (input) => {
        const { tonight, leftOut } = planFrom(input);
        fc.pre(leftOut.lessons.length > 0);
        expect(tonight.map(({ kind }) => kind)).not.toContain('level');
      }),
      runs,
    );
  });

  test('loses only the least asked topics when evenings are missed, and more missed evenings never bring them back', () => {
    fc.assert(
      fc.property(beforeInterview, fc.integer({ min: 1, max: 39 }), (input, missed) => {
        const days = daysBetween(today.date, input.settings.interview!);
        const [early, late] = [input, withDate(addDays(today.date, Math.max(1, days - missed)), input)].map(
          (one) => planFrom(one).leftOut,
        );
        const slugs = input.lessons.map(({ slug }) => slug);
        expect(late!.lessons).toEqual(slugs.slice(slugs.length - late!.lessons.length));
        expect(late!.lessons.length).toBeGreaterThanOrEqual(early!.lessons.length);
        const unsaid = input.questions.filter((one) => !one.said).map(({ id }) => id);
        expect(late!.questions).toEqual(unsaid.slice(unsaid.length - late!.questions.length));
        expect(late!.questions.length).toBeGreaterThanOrEqual(early!.questions.length);
        expect(late!.cards).toBeGreaterThanOrEqual(early!.cards);
      }),
      runs,
    );
  });
});

describe('questions beyond the path', () => {
  const withExtra = (input: PlanInput): PlanInput => ({
    ...input,
    questions: input.questions.flatMap((one) => [{ ...one, id: `extra-${one.id}`, extra: true, said: null }, one]),
  });

  test('do not change what is left out', () => {
    fc.assert(
      fc.property(beforeInterview, (input) => {
        expect(planFrom(withExtra(input)).leftOut).toEqual(planFrom(input).leftOut);
      }),
      runs,
    );
  });

  test('come after those of the path, and before good answers are repeated', () => {
    const asked = planFrom(withExtra(example)).later.flatMap((evening) => evening.questions);
    expect(asked.slice(0, 7)).toEqual(['two', 'three', 'four', 'five', 'six', 'extra-one', 'extra-two']);
  });
});

describe('studying more', () => {
  /** Things that a learner may do besides the plan; `pick` selects one of them. */
  const extra: Record<string, (input: PlanInput, pick: number) => PlanInput> = {
    'reading a lesson': (input, pick) => {
      const lesson = input.lessons[pick % Math.max(1, input.lessons.length)];
      if (!lesson) return input;
      const added = lesson.cards.map((id) => ({ id, memory: null }));
      return {
        ...input,
        hasRead: true,
        lessons: input.lessons.filter((one) => one !== lesson),
        cards: [...input.cards, ...added],
      };
    },
    'reading a part of a lesson': (input, pick) => ({
      ...input,
      hasRead: true,
      lessons: input.lessons.map((one, index) =>
        index === pick % input.lessons.length ? { ...one, sections: one.sections.slice(1) } : one,
      ),
    }),
    'answering a question': (input, pick) => ({
      ...input,
      questions: input.questions.map((one, index) =>
        index === pick % input.questions.length ? { ...one, said: { on: today.date, share: 0.4 } } : one,
      ),
    }),
    'knowing a card': (input, pick) => ({
      ...input,
      cards: input.cards.map((one, index) => (index === pick % input.cards.length ? wellGraded(one, start) : one)),
    }),
  };

  test.each(Object.entries(extra))('by %s leaves out nothing that was kept', (_, study) => {
    fc.assert(
      fc.property(beforeInterview, fc.nat(), (input, pick) => {
        const [before, after] = [planFrom(input).leftOut, planFrom(study(input, pick)).leftOut];
        expect(after.lessons.filter((slug) => !before.lessons.includes(slug))).toEqual([]);
        expect(after.questions.filter((id) => !before.questions.includes(id))).toEqual([]);
        expect(after.cards).toBeLessThanOrEqual(before.cards);
      }),
      runs,
    );
  });
});

describe('a learner who has not studied yet', () => {
  const newcomer = fc.record({
    minutes: fc.constantFrom(15, 20, 25, 40, 60),
    days: fc.integer({ min: 0, max: 30 }),
    /** Levels are planned only for some dates. */
    later: fc.integer({ min: 0, max: 3 }),
    kept: fc.integer({ min: 0, max: 3 }),
  });

  test('begins with a lesson, whatever the date', () => {
    fc.assert(
      fc.property(newcomer, ({ minutes, days, later, kept }) => {
        const day = dayAt(start + later * dayMs, 'UTC');
        const { tonight } = planFrom({
          ...{ ...example, today: day, now: start + later * dayMs, cards: example.cards.slice(0, kept) },
          settings: { interview: addDays(day.date, days), minutes, level: 'senior' },
        });
        const kinds = tonight.map(({ kind }) => kind);
        expect(kinds.filter((kind) => kind !== 'cards')[0]).toBe('lesson');
      }),
      runs,
    );
  });

  test('leaves out no more because a card of a later lesson was kept', () => {
    const { cards } = example.lessons[3]!;
    const short = withDate(addDays(today.date, 8), { ...example, cards: [] });
    const before = planFrom(short).leftOut.cards;
    expect(before).toBeGreaterThan(0);
    expect(planFrom({ ...short, cards: cards.map((id) => cardOf(id, [])) }).leftOut.cards).toBe(before);
  });
});

describe('the last evening', () => {
  test('has something to do, within its minutes', () => {
    fc.assert(
      fc.property(inputWith(fc.constant(1)), (input) => {
        const { tonight, later } = planFrom(input);
        expect(later).toEqual([]);
        expect(total(tonight)).toBeLessThanOrEqual(input.settings.minutes);
        if (input.lessons.length > 0) expect(tonight.length).toBeGreaterThan(0);
      }),
      runs,
    );
  });

  test('of a beginner has the lesson that interviews ask most, its cards and an answer', () => {
    const { tonight } = planFrom(withDate('2026-09-02', { ...example, cards: [] }));
    expect(tonight).toMatchObject([
      { kind: 'lesson', slug: 'lesson-0', until: null },
      { kind: 'cards' },
      { kind: 'answer', question: 'one' },
    ]);
  });
});

describe('on the day', () => {
  test('a beginner gets the best use of the time', () => {
    const { tonight, later } = planFrom(withDate(today.date, { ...example, cards: [] }));
    expect(tonight[0]).toMatchObject({ kind: 'lesson', slug: 'lesson-0' });
    expect(total(tonight)).toBeGreaterThan(15);
    expect(later).toEqual([]);
  });

  test('a learner with only a few unlearnt cards still gets a lesson', () => {
    const { tonight } = planFrom(withDate(today.date, { ...example, cards: example.cards.slice(0, 3) }));
    expect(tonight.map(({ kind }) => kind)).toContain('lesson');
    expect(total(tonight)).toBeGreaterThan(15);
  });

  test('a learner who has studied gets the cards they know and no new lesson, however few cards there are', () => {
    const known = [cardOf('one', [{ grade: 3, daysAgo: 2 }]), cardOf('two', [{ grade: 3, daysAgo: 1 }])];
    const { tonight } = planFrom(withDate(today.date, { ...example, hasRead: true, cards: known }));
    expect(tonight).toMatchObject([{ kind: 'cards', cards: expect.arrayContaining(['one', 'two']) }]);
  });

  test('there are ten cards that the learner knows already, and nothing else', () => {
    const known = Array.from({ length: 30 }, (_, index) =>
      cardOf(`known-${index}`, [{ grade: 3, daysAgo: index % 9 }]),
    );
    const { tonight, later } = planFrom(
      withDate(today.date, { ...example, hasRead: true, cards: [...example.cards, ...known] }),
    );
    expect(tonight).toHaveLength(1);
    const [step] = tonight;
    expect(step?.kind === 'cards' && step.cards.length === 10 && step.cards.every((id) => id.startsWith('known'))).toBe(
      true,
    );
    expect(later).toEqual([]);
  });
});

describe('without a date', () => {
  test('there is a lesson and an answer, cards that are due, and nothing is left out', () => {
    const due = Array.from({ length: 5 }, (_, index) => cardOf(`due-${index}`, [{ grade: 3, daysAgo: 20 }]));
    const { tonight, later, leftOut } = planFrom(withDate(null, { ...example, cards: [...example.cards, ...due] }));
    expect(tonight.map(({ kind }) => kind)).toEqual(['cards', 'lesson', 'answer']);
    expect(tonight[0]).toMatchObject({ cards: expect.arrayContaining(due.map(({ id }) => id)) });
    expect({ later, leftOut }).toEqual({ later: [], leftOut: { lessons: [], questions: [], cards: 0 } });
  });

  test('a date in the past counts as no date', () => {
    fc.assert(
      fc.property(inputWith(fc.constant(null)), (input) => {
        expect(planFrom(withDate(addDays(today.date, -1), input))).toEqual(planFrom(input));
      }),
      { ...runs, numRuns: 20 },
    );
  });
});
