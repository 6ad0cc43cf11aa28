// The grade buttons show the interval that is then applied. Histories are random, so every state occurs.
import * as fc from 'fast-check';
import { State } from 'ts-fsrs';
import { describe, expect, test } from 'vitest';
import { dayMs } from '#lib/time.ts';
import { preview } from './preview.fixture.ts';
import {
  durationText,
  elapsedDays,
  type GradeNumber,
  graded,
  type Memory,
  newMemory,
  retrievability,
} from './schedule.ts';

const minute = 60_000;
const start = Date.UTC(2026, 0, 1, 8);

const grade = fc.constantFrom<GradeNumber>(1, 2, 3, 4);
const cardId = fc.stringMatching(/^[a-z]{1,8}(-[a-z]{1,8}){0,2}$/);
const gap = fc.oneof(fc.integer({ min: 0, max: 30 * minute }), fc.integer({ min: 0, max: 200 * dayMs }));
const history = fc.array(fc.record({ grade, gap }), { maxLength: 12 });

function lived(id: string, past: readonly { grade: GradeNumber; gap: number }[]): { memory: Memory; now: number } {
  return past.reduce(
    ({ memory, now }, step) => {
      const at = now + step.gap;
      return { memory: graded(id, memory, step.grade, at), now: at };
    },
    { memory: newMemory(start), now: start },
  );
}

/**
 * The time between reading a button and pressing it. Whole days count, so the promise ends where the next day begins to
 * count.
 */
const thinking = fc.integer({ min: 0, max: 600_000 });

const lastMoment = ({ lastReview }: Memory, shownAt: number) =>
  lastReview === null ? shownAt + dayMs : lastReview + (Math.round((shownAt - lastReview) / dayMs) + 0.5) * dayMs - 1;

describe('the interval on a button is the interval that is applied', () => {
  test('after any history, for each grade, also when the button is pressed some seconds after it was shown', {
    tags: 'slow',
  }, async () => {
    await fc.assert(
      fc.property(cardId, history, gap, thinking, grade, (id, past, later, thought, given) => {
        const { memory, now } = lived(id, past);
        const shownAt = now + later;
        const pressedAt = Math.min(shownAt + thought, lastMoment(memory, shownAt));
        const shown = preview(id, memory, shownAt).find((one) => one.grade === given)!.after;
        const applied = graded(id, memory, given, pressedAt);
        expect(applied.due - pressedAt).toBe(shown.due - shownAt);
        const { due, lastReview, ...known } = applied;
        expect(shown).toMatchObject(known);
        expect(lastReview).toBe(pressedAt);
      }),
      { numRuns: 300 },
    );
  });

  test('a preview has the four grades in order, and changes nothing', () => {
    const memory = lived('a', [{ grade: 3, gap: 0 }]).memory;
    const before = structuredClone(memory);
    expect(preview('a', memory, start).map((one) => one.grade)).toEqual([1, 2, 3, 4]);
    expect(memory).toEqual(before);
  });

  test('intervals vary: cards with the same history do not all come back on the same day', () => {
    const past = [3, 3, 3, 3, 3].map((one, at) => ({ grade: one as GradeNumber, gap: at * 20 * dayMs }));
    const days = new Set(Array.from({ length: 30 }, (_, at) => lived(`card-${at}`, past).memory.scheduledDays));
    expect(days.size).toBeGreaterThan(3);
  });

  test('the variation is seeded: the same card with the same history always comes back at the same time', async () => {
    await fc.assert(
      fc.property(cardId, history, (id, past) => {
        expect(lived(id, past)).toEqual(lived(id, past));
      }),
      { numRuns: 50 },
    );
  });
});

describe('days between reviews', () => {
  test('are counted in the same way everywhere: a history moved by some hours gives the same intervals', async () => {
    await fc.assert(
      fc.property(cardId, history, gap, fc.integer({ min: -14 * 60, max: 14 * 60 }), (id, past, later, minutes) => {
        const moved = minutes * minute;
        const { memory, now } = lived(id, past);
        const shifted = past.reduce(
          ({ memory, now }, step) => ({
            memory: graded(id, memory, step.grade, now + step.gap),
            now: now + step.gap,
          }),
          { memory: newMemory(start + moved), now: start + moved },
        );
        const intervals = (of: Memory, at: number) => preview(id, of, at).map(({ after }) => after.due - at);
        expect(intervals(shifted.memory, now + moved + later)).toEqual(intervals(memory, now + later));
      }),
      { numRuns: 300 },
    );
  });

  test.each([
    ['ten minutes across midnight in UTC', Date.UTC(2026, 11, 1, 23, 55), 10 * minute, 0],
    ['half an hour earlier than yesterday', Date.UTC(2026, 11, 1, 21), 23.5 * 60 * minute, 1],
    ['half an hour later than yesterday', Date.UTC(2026, 11, 1, 23, 45), 24.5 * 60 * minute, 1],
    ['the morning after an evening', Date.UTC(2026, 11, 1, 22), 9 * 60 * minute, 1],
    ['twice in one evening', Date.UTC(2026, 11, 1, 18), 4 * 60 * minute, 0],
    ['an evening and the evening after the next', Date.UTC(2026, 11, 1, 20), 47 * 60 * minute, 2],
  ])('%s', (_, first, later, days) => {
    const known = { ...graded('a', newMemory(first), 4, first), stability: 5 };
    const exact = graded('a', known, 3, first + days * dayMs);
    expect(graded('a', known, 3, first + later)).toEqual({
      ...exact,
      due: exact.due - days * dayMs + later,
      lastReview: first + later,
    });
  });
});

describe('grades are ordered', () => {
  // A relearned card may get the same day for Good and for Easy, so the test does not expect different ones there.
  test('Again comes back before Hard, Hard not after Good, Good not after Easy, and before Easy for a card in review', async () => {
    await fc.assert(
      fc.property(cardId, history, gap, (id, past, later) => {
        const { memory, now } = lived(id, past);
        const [again, hard, good, easy] = preview(id, memory, now + later).map((one) => one.after.due);
        expect(again).toBeLessThan(hard!);
        expect(hard).toBeLessThanOrEqual(good!);
        expect(good).toBeLessThanOrEqual(easy!);
        const isNewDay = elapsedDays(memory.lastReview ?? 0, now + later) > 0;
        if (memory.state === State.New || (memory.state === State.Review && isNewDay)) expect(good).toBeLessThan(easy!);
      }),
      { numRuns: 300 },
    );
  });

  test('a better grade never leads to a weaker memory', async () => {
    await fc.assert(
      fc.property(cardId, history, gap, (id, past, later) => {
        const { memory, now } = lived(id, past);
        const stabilities = preview(id, memory, now + later).map((one) => one.after.stability);
        expect([...stabilities].sort((one, two) => one - two)).toEqual(stabilities);
      }),
    );
  });

  test('no card is due before its grade, and only Again counts as a lapse of a known card', async () => {
    await fc.assert(
      fc.property(cardId, history, gap, (id, past, later) => {
        const { memory, now } = lived(id, past);
        for (const { grade: given, after } of preview(id, memory, now + later)) {
          expect(after.due).toBeGreaterThan(now + later);
          expect(after.reps).toBe(memory.reps + 1);
          expect(after.lapses).toBe(memory.lapses + (given === 1 && memory.state === State.Review ? 1 : 0));
        }
      }),
    );
  });
});

describe('studying ahead of time', () => {
  /** A card that was known and has been in review since: due in days. */
  const known = lived('ahead', [
    { grade: 3, gap: 0 },
    { grade: 3, gap: 10 * minute },
    { grade: 3, gap: 4 * dayMs },
  ]).memory;

  test('never weakens the memory of a known card, and strengthens it less than waiting does', async () => {
    await fc.assert(
      fc.property(
        fc.double({ min: 0, max: 0.9, noNaN: true }),
        fc.constantFrom<GradeNumber>(2, 3, 4),
        (share, given) => {
          const last = known.lastReview ?? 0;
          const early = graded('ahead', known, given, last + (known.due - last) * share);
          expect(early.stability).toBeGreaterThanOrEqual(known.stability);
          expect(early.stability).toBeLessThanOrEqual(graded('ahead', known, given, known.due).stability);
        },
      ),
    );
  });

  test('on the same day keeps the interval, however often the card is known', async () => {
    await fc.assert(
      fc.property(fc.array(fc.constantFrom<GradeNumber>(2, 3, 4), { maxLength: 20 }), (given) => {
        const after = given.reduce(
          (memory, grade) => graded('ahead', memory, grade, memory.lastReview! + 5 * minute),
          known,
        );
        expect(after.due - after.lastReview!).toBe(known.due - known.lastReview!);
        expect(after.stability).toBe(known.stability);
      }),
    );
  });

  test('and a wrong answer counts as forgotten, however early', () => {
    const early = graded('ahead', known, 1, (known.lastReview ?? 0) + dayMs);
    expect(early.lapses).toBe(known.lapses + 1);
    expect(early.stability).toBeLessThan(known.stability);
  });
});

describe('a memory is plain data', () => {
  test('it survives JSON, and further reviews give the same results', async () => {
    await fc.assert(
      fc.property(cardId, history, grade, (id, past, given) => {
        const { memory, now } = lived(id, past);
        const again = JSON.parse(JSON.stringify(memory)) as Memory;
        expect(again).toEqual(memory);
        expect(graded(id, again, given, now + dayMs)).toEqual(graded(id, memory, given, now + dayMs));
      }),
    );
  });

  test('a new card is due at once and was never seen', () => {
    expect(newMemory(start)).toMatchObject({ due: start, state: State.New, reps: 0, lapses: 0, lastReview: null });
  });
});

describe('clocks that disagree', () => {
  test('a grade that is dated before the last review counts as given at that review, however late the clock is', async () => {
    await fc.assert(
      fc.property(cardId, history, grade, fc.integer({ min: 1, max: 400 * dayMs }), (id, past, given, behind) => {
        const { memory, now } = lived(id, [...past, { grade: 3, gap: 0 }]);
        expect(graded(id, memory, given, now - behind)).toEqual(graded(id, memory, given, now));
        expect(preview(id, memory, now - behind)).toEqual(preview(id, memory, now));
        expect(retrievability(memory, now - behind)).toBe(retrievability(memory, now));
      }),
    );
  });

  test('five seconds around midnight do not make a negative day', () => {
    const midnight = Date.UTC(2026, 5, 2);
    const memory = graded('a', newMemory(midnight), 4, midnight + 2_000);
    expect(() => graded('a', memory, 3, midnight - 3_000)).not.toThrow();
  });
});

describe('retrievability', () => {
  test('is between 0 and 1 and never rises as time passes', async () => {
    await fc.assert(
      fc.property(cardId, history, gap, gap, (id, past, first, second) => {
        const { memory, now } = lived(id, past);
        const soon = retrievability(memory, now + first);
        const late = retrievability(memory, now + first + second);
        for (const chance of [soon, late]) {
          expect(chance).toBeGreaterThanOrEqual(0);
          expect(chance).toBeLessThanOrEqual(1);
        }
        expect(late).toBeLessThanOrEqual(soon);
      }),
    );
  });

  test('a card never graded is not known', () => {
    expect(retrievability(newMemory(start), start + dayMs)).toBe(0);
  });

  test('a card is known with about 90 percent when it is due, by the definition of due', () => {
    const { memory } = lived(
      'a',
      [3, 3, 3, 3].map((one, at) => ({ grade: one as GradeNumber, gap: at * 15 * dayMs })),
    );
    expect(retrievability(memory, memory.due)).toBeGreaterThan(0.85);
    expect(retrievability(memory, memory.due)).toBeLessThan(0.95);
  });
});

describe('durationText', () => {
  test.each([
    [-dayMs, 'now'],
    [0, 'now'],
    [29_999, 'now'],
    [30_000, '1 min'],
    [10 * minute, '10 min'],
    [59.4 * minute, '59 min'],
    [59.5 * minute, '1 h'],
    [60 * minute, '1 h'],
    [23.4 * 60 * minute, '23 h'],
    [23.5 * 60 * minute, '1 day'],
    [dayMs, '1 day'],
    [1.5 * dayMs, '2 days'],
    [59.4 * dayMs, '59 days'],
    [59.5 * dayMs, '2 months'],
    [364.4 * dayMs, '12 months'],
    [364.5 * dayMs, '1 year'],
    [548 * dayMs, '1.5 years'],
    [730 * dayMs, '2 years'],
    [36_500 * dayMs, '100 years'],
  ])('%d ms is said as “%s”', (length, said) => expect(durationText(length)).toBe(said));

  test('is never “60 min” or “24 h”, which have names of their own', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 400 * dayMs }), (length) => {
        const [, number, unit] = /^(\d+(?:\.\d)?) (min|h|days?|months|years?)$/.exec(durationText(length)) ?? [];
        if (durationText(length) === 'now') return;
        const limit = { min: 59, h: 23, day: 1, days: 59, months: 12, year: 1, years: 100 }[unit as 'min'];
        expect(Number(number)).toBeLessThanOrEqual(limit);
        expect(Number(number)).toBeGreaterThan(0);
      }),
      { numRuns: 1_000 },
    );
  });
});

test('a stored log keeps the fuzzed days that earlier releases gave it', () => {
  const daysOf = (id) => {
    let memory = newMemory(Date.UTC(2027, 0, 1, 12));
    return [4, 3, 3, 3].map((grade) => {
      memory = graded(id, memory, grade, memory.due);
      return memory.scheduledDays;
    });
  };
  expect(['a', 'b', 'c'].map(daysOf)).toEqual([
    [6, 35, 131, 469],
    [10, 45, 172, 594],
    [9, 42, 161, 514],
  ]);
});
