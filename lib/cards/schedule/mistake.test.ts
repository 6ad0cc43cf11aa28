// The rule for mistakes, against a learner who misses and grades at any hour.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Day, dateAt, dayAt } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { type CardEvent, fold } from './fold.ts';
import { isWaitingMistake, missedAtOf, waitingMistakes, withMistake } from './mistake.ts';
import type { DeckEntry } from './priority.ts';
import { isDue } from './queue.ts';
import type { GradeNumber } from './schedule.ts';
import { shareOf } from './share.ts';

const hour = 3_600_000;
const start = Date.UTC(2026, 5, 1, 12);
const dayAfter = (days: number): Day => dayAt(start + days * dayMs, 'UTC');

type Press = readonly [what: GradeNumber | 'miss' | 'bring' | 'aside' | 'back' | 'pause', hoursLater: number];

function logOf(...presses: readonly Press[]): CardEvent[] {
  let at = start;
  return presses.map(([what, hoursLater], seen) => {
    at += hoursLater * hour;
    const base = { id: String(seen), at, seen };
    return typeof what === 'number' ? { ...base, kind: 'grade', grade: what } : { ...base, kind: what };
  });
}

function entryOf(id: string, log: readonly CardEvent[], today: Day): DeckEntry {
  const card = { id, lesson: 'other', depth: 'staff' } as const;
  return withMistake({ card, memory: fold(id, log, null) }, missedAtOf(id, log, today), today);
}

const dealt = (deck: readonly DeckEntry[], today: Day): string[] =>
  shareOf(deck, { level: 'mid', path: [] }, 5, today).share.map(({ card }) => card.id);

test('a mistake is asked at once and on each later day, until the first try of a later day is right', async () => {
  const press = fc.tuple(fc.constantFrom('miss', 'miss', 1, 2, 3, 4), fc.constantFrom(0, 1, 7, 15, 24, 60));
  const zones = fc.constantFrom('UTC', 'America/Los_Angeles', 'Asia/Kolkata');
  const property = fc.property(fc.array(press, { minLength: 1, maxLength: 8 }), zones, (presses, zone) => {
    const log = logOf(...presses);
    const isWrong = (event: CardEvent): boolean => event.kind !== 'grade' || event.grade === 1;
    const sinceMiss = log.filter((_, at) => !log.slice(at + 1).some(isWrong));
    const isFirstOfDay = (at: number): boolean => dateAt(sinceMiss[at]!.at, zone) > dateAt(sinceMiss[at - 1]!.at, zone);
    const isOpen =
      isWrong(sinceMiss[0]!) &&
      !sinceMiss.some((event, at) => event.kind === 'grade' && event.grade > 1 && isFirstOfDay(at));
    const arrived = [...log.toReversed(), ...log];
    const today = dayAt(log.at(-1)!.at, zone);
    const now = entryOf('a', arrived, today);
    expect(now.missedAt !== undefined).toBe(isOpen);
    expect(isWaitingMistake(now, today)).toBe(log.at(-1)!.kind === 'miss');
    for (const later of [dayAt(today.end, zone), dayAt(today.end + 200 * hour, zone)]) {
      const then = entryOf('a', arrived, later);
      expect(isWaitingMistake(then, later)).toBe(isOpen);
      if (isOpen) expect([isDue(now.memory!, later), isDue(then.memory!, later)]).toEqual([true, true]);
    }
  });
  await fc.assert(property);
});

test('keeping opens no mistake, setting aside and pausing hide one, and an undo opens it again', () => {
  const open = (log: readonly CardEvent[]): number | undefined => missedAtOf('card', log, dayAfter(1));
  const undo: CardEvent = { id: 'undo', kind: 'undo', undoes: '1', at: start + 25 * hour, seen: 2 };
  expect(open(logOf(['bring', 0]))).toBeUndefined();
  for (const what of ['aside', 'pause', 3] as const) {
    const log = logOf(['miss', 0], [what, 24]);
    expect([open(log), open([...log, undo]), open(logOf([what, 0], ['miss', 0]))]).toEqual([undefined, start, start]);
  }
  expect(open(logOf(['miss', 0], ['aside', 1], ['back', 1]))).toBe(start);
});

test('mistakes pass the level, the minutes and the limit of new cards', () => {
  const today = dayAfter(30);
  const ids = Array.from({ length: 30 }, (_, at) => `${at % 2 ? 'own_' : ''}${at}`);
  const mistakes = ids.map((id, at) => entryOf(id, logOf(['miss', at]), today));
  expect(dealt([entryOf('due', logOf([4, 0]), today), ...mistakes.toReversed()], today)).toEqual(ids);
});

test('a learner who fails one card a day meets each mistake in turn', () => {
  const logs = new Map(['a', 'b', 'c'].map((id) => [id, logOf(['miss', 0])]));
  const met = [1, 2, 3, 4, 5, 6].map(dayAfter).map((today) => {
    const deck = [...logs].map(([id, log]) => entryOf(id, log, today));
    const first = dealt(deck, today)[0]!;
    logs.get(first)!.push({ id: today.date, kind: 'grade', grade: 1, at: today.start, seen: 0 });
    return first;
  });
  expect(met.join('')).toBe('abcabc');
});

test('blanks that were missed together wait in the order of their template', () => {
  const today = dayAt(5 * dayMs, 'UTC');
  const blanks = [2, 0, 1].map((blankNumber) => ({
    card: { id: 'any', asks: { blankNumber } },
    memory: null,
    missedAt: 1,
  }));
  expect(waitingMistakes(blanks, today).map(({ card }) => card.asks.blankNumber)).toEqual([0, 1, 2]);
});
