// Readiness counts only what the learner has done.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type GradeNumber, graded, type Memory, newMemory } from '#lib/cards/schedule/schedule.ts';
import { addDays, dayAt } from '#lib/day.ts';
import { interviewMorning } from '#lib/plan/dates.ts';
import { fenceOf, postOf } from '#lib/plan/posts.ts';
import { dayMs } from '#lib/time.ts';
import { type Answer, type CardDone, type CoreChapter, readiness, type WorkDone } from './readiness.ts';
import { recallInWords, recallOf } from './recall.ts';

const now = Date.parse('2026-12-18T20:00:00Z');
const today = dayAt(now, 'UTC');

/** A memory after these grades, one a day, with the last one this many days ago. */
function memory(grades: readonly GradeNumber[], daysAgo = 0): Memory {
  const first = now - (daysAgo + grades.length - 1) * dayMs;
  return grades.reduce((before, grade, at) => graded('x', before, grade, first + at * dayMs), newMemory(first));
}
const known = (daysAgo = 0): CardDone => ({ memory: memory([3, 3, 3], daysAgo), knew: true });
const forgotten = (): CardDone => ({ memory: memory([3, 3, 1]), knew: false });

const core: readonly CoreChapter[] = ['race', 'sql', 'redis', 'fencing'].map((id) => ({
  id,
  title: id,
  cards: [0, 1, 2, 3].map((at) => `${id}-${at}`),
  question: { id: `${id}-aloud`, title: id },
}));
const nothing: WorkDone = { cards: new Map(), read: new Map(), answers: [], quizzed: [] };
const cardsDone = (one: () => CardDone) => new Map(core[0]!.cards.map((id) => [id, one()]));
const at = (done: Partial<WorkDone>, when = now) => readiness(core, { ...nothing, ...done }, when);
const answerTo = (question: Answer['question'], isReady: boolean): Answer => ({
  question,
  state: isReady ? 'ready' : 'unfinished',
  isToday: false,
  unfinished: null,
  last: null,
});

describe('readiness', () => {
  test('counts the cards that were seen, and those that were recalled', () => {
    const cards = new Map([
      ['race-0', known(300)],
      ['race-1', known(1)],
      ['race-2', forgotten()],
    ]);
    const [race, sql] = at({ cards }).rows;
    expect(race).toMatchObject({ recalled: 2, cards: 4, seen: 3 });
    expect(sql).toMatchObject({ recalled: 0, cards: 4, seen: 0, expected: 0 });
  });

  test('counts nothing outside the core', () => {
    const answers = [answerTo({ id: 'hotel', title: 'Hotel' }, true)];
    expect(at({ cards: new Map([['extra', known()]]), answers })).toEqual(at({}));
  });

  test('expects nothing from a card that was never seen, and less from the others the later the day', () => {
    const cards = cardsDone(known);
    const days = [0, 1, 7, 21, 60].map((days) => at({ cards }, now + days * dayMs));
    const shares = days.map(({ rows }) => rows[0]!.expected);
    expect(shares[0]).toBeCloseTo(1, 1);
    expect(shares.toSorted((one, two) => two - one)).toEqual(shares);
    expect(new Set(shares).size).toBe(shares.length);
    for (const { rows, expected } of days) expect(expected).toBeCloseTo(rows[0]!.expected / 4, 10);
  });

  test('does not count a missed card as known until it is recalled', () => {
    const cards = cardsDone(forgotten);
    expect([0, 2].map((days) => at({ cards }, now + days * dayMs).expected)).toEqual([0, 0]);
  });

  test('the forecast counts only the cards that are known, today and at the interview or in four weeks', () => {
    const words = (cards, interview: string | null, days = 0) =>
      recallInWords(
        recallOf((when) => at({ cards }, when), now, interview ? now + days * dayMs : null),
        interview,
        '2027-01-05',
      );
    const cards = new Map([...cardsDone(known), ['sql-0', forgotten()]]);
    expect(words(cards, null)).toMatch(
      /about 4 of the course’s cards\. If you stop reviewing, that falls to [1-3] in four weeks/,
    );
    expect(words(cards, '2027-02-08', 34)).toMatch(/falls to [1-3] on 8 February/);
    expect(words(cards, '2027-01-05')).toBe('Today you would recall about 4 of the course’s cards.');
    expect(words(cardsDone(forgotten), null)).toBe('');
  });

  test('missing evenings never lowers a total or raises a share', async () => {
    const evening = fc.record({
      grades: fc.array(fc.constantFrom<GradeNumber>(1, 2, 3, 4), { minLength: 4, maxLength: 4 }),
      isReady: fc.boolean(),
      isMissed: fc.boolean(),
    });
    const evenings = fc.array(evening, { minLength: core.length, maxLength: core.length });
    const days = fc.integer({ min: 0, max: 30 });
    await fc.assert(
      fc.property(evenings, days, (plan, idle) => {
        const startedOn = addDays(today.date, -plan.length);
        const all = plan.map((one, day) => ({ ...one, ...core[day]!, day }));
        const figures = (done: typeof all, when: number) => {
          const cards = done.flatMap(({ cards, grades, day }) =>
            grades.map((grade, place) => {
              const card = { memory: memory([grade], plan.length - day), knew: grade > 1 };
              return [cards[place]!, card] as const;
            }),
          );
          const answers = done.map(({ question, isReady }) => answerTo(question, isReady));
          const { rows, ...total } = at({ cards: new Map(cards), answers }, when);
          const posts = done.map(({ day }) => postOf({ date: addDays(startedOn, day), steps: [] }, {}, true));
          const fence = fenceOf(posts, startedOn, today.date);
          return {
            totals: [fence.length, rows.length, ...[total, ...rows].map((row) => row.cards)],
            shares: [
              fence.filter(({ state }) => state === 'done').length / fence.length,
              total.ready / rows.length,
              ...[total, ...rows].flatMap((row) => [row.expected, row.recalled / row.cards]),
            ],
          };
        };
        const steady = figures(all, now);
        const behind = figures(
          all.filter(({ isMissed }) => !isMissed),
          now + idle * dayMs,
        );
        expect(behind.totals).toEqual(steady.totals);
        expect(behind.shares.filter((share, place) => !(share <= steady.shares[place]!))).toEqual([]);
      }),
      { seed: 14 },
    );
  });
});

describe('the day', () => {
  test('the interview is at nine in the learner’s time zone', () => {
    const there = dayAt(now, 'Asia/Tokyo');
    expect(there.date).toBe('2026-12-19');
    expect(interviewMorning('2027-01-08', there, now)).toBe(Date.parse('2027-01-08T09:00:00+09:00'));
    expect(interviewMorning(null, there, now)).toBeNull();
    expect(interviewMorning('2026-12-18', there, now)).toBeNull();
    expect(interviewMorning('2026-12-18', today, now)).toBe(now);
  });
});
