// Which card comes next. Reviews are due on a day. Learning cards wait for their minutes only while there are other
// cards.
import * as fc from 'fast-check';
import { State } from 'ts-fsrs';
import { describe, expect, test } from 'vitest';
import { dayAt } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { preview } from './preview.fixture.ts';
import { dueDate, isDue, type QueuedCard, remaining as remainingAt } from './queue.ts';
import { graded, newMemory } from './schedule.ts';

const now = Date.UTC(2026, 0, 1, 12);
const minute = 60_000;
const hour = 60 * minute;
const today = dayAt(now, 'UTC');
const remaining = <C extends QueuedCard>(cards: readonly C[], at: number) => remainingAt(cards, at, today);

const card = (id: string, state: number, dueIn: number): QueuedCard => ({
  id,
  version: 1,
  memory: { ...newMemory(now), state, due: now + dueIn },
});

const cards = fc
  .uniqueArray(
    fc.record({
      id: fc.integer({ min: 0, max: 999 }),
      state: fc.constantFrom(State.New, State.Learning, State.Review, State.Relearning),
      dueIn: fc.oneof(
        fc.integer({ min: -60 * minute, max: 60 * minute }),
        fc.integer({ min: -48 * hour, max: 48 * hour }),
      ),
    }),
    { selector: (one) => one.id, maxLength: 20 },
  )
  .map((list) => list.map(({ id, state, dueIn }) => card(String(id), state, dueIn)));

/** The same cards, some of them set aside and some chosen ahead. */
const marked = fc.tuple(cards, fc.func(fc.constantFrom('aside', 'ahead', 'both', 'no'))).map(([list, markOf]) =>
  list.map((one): QueuedCard => {
    const mark = markOf(one.id);
    return { ...one, aside: mark === 'aside' || mark === 'both', ahead: mark === 'ahead' || mark === 'both' };
  }),
);

const isLearning = ({ memory }: QueuedCard) => memory.state === State.Learning || memory.state === State.Relearning;
/** Only a review can be due on another day. */
const isToday = ({ memory }: QueuedCard) => memory.state !== State.Review || memory.due < today.end;
const ids = (list: readonly QueuedCard[]) => list.map((one) => one.id);

describe('remaining', () => {
  test('has exactly the reviews that are due today and all new and learning cards, each once, whatever the time', async () => {
    await fc.assert(
      fc.property(cards, fc.integer({ min: -48 * hour, max: 48 * hour }), (list, off) => {
        expect([...ids(remaining(list, now + off))].sort()).toEqual([...ids(list.filter(isToday))].sort());
      }),
    );
  });

  test('has learning cards that are due first, then reviews, then new cards, and the other learning cards last', async () => {
    await fc.assert(
      fc.property(cards, (list) => {
        const rank = (one: QueuedCard) => {
          if (isLearning(one)) return one.memory.due <= now ? 0 : 3;
          return one.memory.state === State.Review ? 1 : 2;
        };
        const ranks = remaining(list, now).map(rank);
        expect([...ranks].sort((one, two) => one - two)).toEqual(ranks);
      }),
    );
  });

  test('begins with due cards about which the learner was certain and wrong, in the order given', async () => {
    await fc.assert(
      fc.property(cards, fc.func(fc.boolean()), (list, chosen) => {
        const marked = list.map((one) => ({ ...one, front: chosen(one.id) }));
        const queue = remaining(marked, now);
        const first = marked.filter((one) => one.front && isToday(one));
        expect(ids(queue.slice(0, first.length))).toEqual(ids(first));
        expect(ids(queue.slice(first.length))).toEqual(
          ids(remaining(list, now)).filter((id) => !ids(first).includes(id)),
        );
      }),
    );
  });

  test('sorts learning cards by their due time, and keeps the order of the others', async () => {
    await fc.assert(
      fc.property(cards, (list) => {
        const queue = remaining(list, now);
        for (const ripe of [true, false]) {
          const dues = queue
            .filter((one) => isLearning(one) && one.memory.due <= now === ripe)
            .map((one) => one.memory.due);
          expect([...dues].sort((one, two) => one - two)).toEqual(dues);
        }
        for (const state of [State.New, State.Review]) {
          const inList = ids(list.filter((one) => one.memory.state === state && isToday(one)));
          expect(ids(queue.filter((one) => one.memory.state === state))).toEqual(inList);
        }
      }),
    );
  });

  test('does not change its input', () => {
    const list = [card('a', 1, 0), card('b', 1, -minute)];
    remaining(list, now);
    expect(ids(list)).toEqual(['a', 'b']);
  });

  test('lets a learning card wait while there are other cards, and shows it early if there are none', () => {
    const waiting = card('again', 1, minute);
    expect(ids(remaining([waiting, card('new', 0, 0)], now))).toEqual(['new', 'again']);
    expect(ids(remaining([waiting], now))).toEqual(['again']);
  });

  test('does not show a review on the day before it is due, not even by a millisecond', () => {
    const end = today.end - now;
    expect(ids(remaining([card('a', 2, end - 1), card('b', 2, end)], now))).toEqual(['a']);
  });
});

describe('the day on which a card is due', () => {
  const inBerlin = (at: string) => dayAt(Date.parse(at), 'Europe/Berlin');

  test('includes its first hour, so a learner who studies half an hour earlier than yesterday sees the card', () => {
    const evening = Date.parse('2026-12-21T21:00:00+01:00');
    const memory = { ...graded('a', newMemory(evening), 4, evening), due: evening + 48 * hour };
    expect(isDue(memory, inBerlin('2026-12-23T03:59:00+01:00'))).toBe(false);
    for (const time of ['04:00', '08:00', '20:30', '23:30']) {
      expect(isDue(memory, inBerlin(`2026-12-23T${time}:00+01:00`))).toBe(true);
    }
    expect(dueDate(memory, inBerlin('2026-12-21T21:00:00+01:00'))).toBe('2026-12-23');
    expect(dueDate(memory, inBerlin('2026-12-24T09:00:00+01:00'))).toBe('2026-12-24');
  });

  test('is never the day of the review itself, even if the clocks go back and the day has 25 hours', () => {
    const early = Date.parse('2026-10-24T04:10:00+02:00');
    const day = dayAt(early, 'Europe/Berlin');
    const memory = { ...graded('a', newMemory(early), 4, early), due: early + dayMs };
    expect(memory.due).toBeLessThan(day.end);
    expect(isDue(memory, day)).toBe(false);
    expect(dueDate(memory, day)).toBe('2026-10-25');
    expect(isDue(memory, dayAt(day.end, 'Europe/Berlin'))).toBe(true);
  });

  test('is the day on which the card is asked, for every grade, hour and time zone', { tags: 'slow' }, async () => {
    const zone = fc.constantFrom('UTC', 'Europe/Berlin', 'America/Los_Angeles', 'Asia/Kolkata', 'Pacific/Kiritimati');
    const moment = fc.integer({ min: Date.UTC(2026, 0, 1), max: Date.UTC(2028, 0, 1) });
    await fc.assert(
      fc.property(moment, zone, fc.integer({ min: 0, max: 60 }), (at, where, days) => {
        const known = graded('a', newMemory(at), 4, at);
        const later = at + days * dayMs;
        const day = dayAt(later, where);
        for (const { after } of preview('a', known, later)) {
          const date = dueDate(after, day);
          if (after.state !== State.Review) expect(date).toBe(day.date);
          else expect(date > day.date).toBe(true);
          const then = dayAt(Math.max(after.due, day.end), where);
          if (after.state === State.Review) expect([then.date, isDue(after, then)]).toEqual([date, true]);
          if (after.state === State.Review) expect(isDue(after, dayAt(then.start - 1, where))).toBe(false);
        }
      }),
      { numRuns: 300 },
    );
  });

  test('is today for a card that was added again after its review of today', () => {
    const memory = { ...graded('a', newMemory(now), 4, now), due: now + hour };
    expect(isDue(memory, today)).toBe(true);
  });
});

describe('a card set aside', () => {
  test('is never asked, and does not affect the others', async () => {
    await fc.assert(
      fc.property(marked, (list) => {
        expect(remaining(list, now).filter((one) => one.aside)).toEqual([]);
        const others = list.filter((one) => !one.aside);
        expect(remaining(list, now)).toEqual(remaining(others, now));
      }),
    );
  });
});

describe('a card chosen to be studied ahead', () => {
  test('is asked once, although it is not due', async () => {
    await fc.assert(
      fc.property(marked, (list) => {
        const chosen = list.filter((one) => one.ahead && !one.aside);
        const queue = ids(remaining(list, now));
        expect(queue.filter((id) => ids(chosen).includes(id)).sort()).toEqual([...ids(chosen)].sort());
      }),
    );
  });

  test('comes after all due cards, in the order given', async () => {
    await fc.assert(
      fc.property(marked, (list) => {
        const queue = remaining(list, now);
        const isEarly = (one: QueuedCard) => one.ahead === true && !isToday(one);
        const first = queue.findIndex(isEarly);
        if (first >= 0) expect(queue.slice(first).filter((one) => isToday(one) && !isLearning(one))).toEqual([]);
        expect(ids(queue.filter(isEarly))).toEqual(ids(list.filter((one) => isEarly(one) && !one.aside)));
      }),
    );
  });

  test('changes nothing in an ordinary session: the other cards keep their order', async () => {
    await fc.assert(
      fc.property(marked, (list) => {
        const ordinary = list.map((one): QueuedCard => ({ ...one, ahead: undefined }));
        const notChosen = new Set(ids(list.filter((one) => !one.ahead)));
        const only = (queue: readonly QueuedCard[]) => ids(queue).filter((id) => notChosen.has(id));
        expect(only(remaining(list, now))).toEqual(only(remaining(ordinary, now)));
        const due = list.map((one): QueuedCard => ({ ...one, ahead: isToday(one) }));
        expect(ids(remaining(due, now))).toEqual(ids(remaining(ordinary, now)));
      }),
    );
  });
});
