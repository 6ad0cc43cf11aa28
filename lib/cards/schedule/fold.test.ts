// A card's state is fully determined by its log. These laws allow the database to store a copy of it.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { dayMs } from '#lib/time.ts';
import { type CardEvent, eventToUndo, fold as foldBy, isAside } from './fold.ts';
import { type GradeNumber, graded, newMemory } from './schedule.ts';

const start = Date.UTC(2026, 0, 1);
const card = 'fencing-who-checks';

const fold = (cardId: string, events: readonly CardEvent[]) => foldBy(cardId, events, null);

type Wish = { readonly kind: CardEvent['kind']; readonly grade: GradeNumber; readonly gap: number };

const wish: fc.Arbitrary<Wish> = fc.record({
  kind: fc.constantFrom('grade', 'grade', 'undo', 'bring', 'aside', 'back'),
  grade: fc.constantFrom<GradeNumber>(1, 2, 3, 4),
  gap: fc.oneof(fc.constant(0), fc.integer({ min: 0, max: 40 * dayMs })),
});

/**
 * Events as the server would append them: an undo names what `eventToUndo` returns, and is refused if that is nothing.
 */
function logOf(wishes: readonly Wish[]): CardEvent[] {
  const log: CardEvent[] = [];
  let at = start;
  for (const { kind, grade, gap } of wishes) {
    at += gap;
    const base = { id: `event-${log.length}`, at, seen: log.length };
    const undoes = eventToUndo(log);
    if (kind === 'grade') log.push({ ...base, kind, grade });
    else if (kind !== 'undo') log.push({ ...base, kind });
    else if (undoes) log.push({ ...base, kind, undoes });
  }
  return log;
}

const log = fc.array(wish, { maxLength: 14 }).map(logOf);
const someLog = log.filter((events) => events.length > 0);

describe('fold', () => {
  test('of no events is null', () => {
    expect(fold(card, [])).toBeNull();
  });

  test('of a log with one more grade is that grade applied to the fold of the log', async () => {
    await fc.assert(
      fc.property(someLog, fc.constantFrom<GradeNumber>(1, 2, 3, 4), (events, grade) => {
        const at = events.at(-1)!.at + dayMs;
        const more = [...events, { id: 'more', at, kind: 'grade', grade } as const];
        expect(fold(card, more)).toEqual(graded(card, fold(card, events)!, grade, at));
      }),
    );
  });

  test('does not change its input', async () => {
    await fc.assert(
      fc.property(log, (events) => {
        const before = structuredClone(events);
        fold(card, events);
        eventToUndo(events);
        expect(events).toEqual(before);
      }),
    );
  });
});

describe('undo', () => {
  const undo = (events: readonly CardEvent[], id: string): CardEvent[] => {
    const undoes = eventToUndo(events);
    if (!undoes) throw new Error('there is a grade to undo');
    return [...events, { id, kind: 'undo', undoes, at: events.at(-1)!.at + 1_000 }];
  };
  const grade = (events: readonly CardEvent[], given: GradeNumber): CardEvent[] => [
    ...events,
    { id: `grade-${events.length}`, kind: 'grade', grade: given, at: (events.at(-1)?.at ?? start) + dayMs },
  ];

  test('of the latest grade restores exactly the memory before it', async () => {
    await fc.assert(
      fc.property(someLog, fc.constantFrom<GradeNumber>(1, 2, 3, 4), (events, given) => {
        expect(fold(card, undo(grade(events, given), 'undo'))).toEqual(fold(card, events));
      }),
    );
  });

  test('of the very first grade leaves a new card', () => {
    const events = undo(grade([], 3), 'undo');
    expect(fold(card, events)).toEqual(newMemory(events[0]!.at));
  });

  test('twice takes back two grades, newest first', async () => {
    await fc.assert(
      fc.property(
        someLog,
        fc.constantFrom<GradeNumber>(1, 2, 3, 4),
        fc.constantFrom<GradeNumber>(1, 2, 3, 4),
        (events, one, two) => {
          const both = grade(grade(events, one), two);
          expect(fold(card, undo(both, 'u1'))).toEqual(fold(card, grade(events, one)));
          expect(fold(card, undo(undo(both, 'u1'), 'u2'))).toEqual(fold(card, events));
        },
      ),
    );
  });

  test('does not take back that a card was added', () => {
    const events: CardEvent[] = [
      ...grade([], 4),
      { id: 'b', kind: 'bring', at: start + 2 * dayMs },
      { id: 'g', kind: 'grade', grade: 4, at: start + 2 * dayMs } as const,
    ];
    expect(fold(card, undo(events, 'u'))?.due).toBe(start + 2 * dayMs);
  });

  test('only adds to the log, so that a version is never used twice', async () => {
    await fc.assert(
      fc.property(fc.array(wish, { maxLength: 14 }), (wishes) => {
        const lengths = wishes.map((_, at) => logOf(wishes.slice(0, at + 1)).length);
        expect([...lengths].sort((one, two) => one - two)).toEqual(lengths);
        const events = logOf(wishes);
        if (eventToUndo(events)) expect(undo(events, 'u')).toHaveLength(events.length + 1);
      }),
    );
  });
});

describe('bring', () => {
  test('never makes a card due later, and does not change the rest of its memory', async () => {
    await fc.assert(
      fc.property(someLog, fc.integer({ min: 0, max: 400 * dayMs }), (events, later) => {
        const at = events.at(-1)!.at + later;
        const before = fold(card, events)!;
        const after = fold(card, [...events, { id: 'b', kind: 'bring', at }])!;
        expect(after.due).toBe(Math.min(before.due, at));
        expect({ ...after, due: 0 }).toEqual({ ...before, due: 0 });
      }),
    );
  });

  test('creates a card that is new and due now', () => {
    expect(fold(card, [{ id: 'b', kind: 'bring', at: start }])).toEqual(newMemory(start));
  });
});

describe('setting a card aside', () => {
  const then = (events: readonly CardEvent[], ...kinds: ('aside' | 'back' | 'bring')[]): CardEvent[] => [
    ...events,
    ...kinds.map((kind, at) => ({ id: `then-${at}`, kind, at: (events.at(-1)?.at ?? start) + (at + 1) * dayMs })),
  ];
  const undo = (events: readonly CardEvent[]): CardEvent[] => [
    ...events,
    { id: `undo-${events.length}`, kind: 'undo', undoes: eventToUndo(events) ?? '', at: events.at(-1)!.at },
  ];

  test('and taking it back leaves its memory unchanged, at any moment', async () => {
    await fc.assert(
      fc.property(someLog, (events) => {
        const before = fold(card, events);
        expect(fold(card, then(events, 'aside'))).toEqual(before);
        expect(fold(card, then(events, 'aside', 'back'))).toEqual(before);
        expect(isAside(then(events, 'aside'))).toBe(true);
        expect(isAside(then(events, 'aside', 'back'))).toBe(false);
      }),
    );
  });

  test('and undoing that changes nothing', async () => {
    await fc.assert(
      fc.property(someLog, (events) => {
        const undone = undo(then(events, 'aside'));
        expect(fold(card, undone)).toEqual(fold(card, events));
        expect(isAside(undone)).toBe(isAside(events));
        expect(eventToUndo(undone)).toBe(eventToUndo(events));
      }),
    );
  });

  test('ends when the card is added again, but not when another device grades it', async () => {
    await fc.assert(
      fc.property(someLog, fc.constantFrom<GradeNumber>(1, 2, 3, 4), (events, grade) => {
        expect(isAside(then(events, 'aside', 'bring'))).toBe(false);
        const aside = then(events, 'aside');
        expect(isAside([...aside, { id: 'g', kind: 'grade', grade, at: aside.at(-1)!.at }])).toBe(true);
      }),
    );
  });

  test('of a card that was never seen creates a new one that is set aside', () => {
    const events = then([], 'aside');
    expect(fold(card, events)).toEqual(newMemory(events[0]!.at));
    expect(isAside(events)).toBe(true);
    expect(isAside([])).toBe(false);
  });

  test('cannot be undone once the card was taken back; an undo then takes back the grade before it', () => {
    const grade: CardEvent = { id: 'g', kind: 'grade', grade: 3, at: start };
    expect(eventToUndo(then([grade], 'aside'))).toBe('then-0');
    expect(eventToUndo(then([grade], 'aside', 'back'))).toBe('g');
    expect(eventToUndo(then([], 'aside', 'bring'))).toBeNull();
  });
});

describe('eventToUndo', () => {
  test('is the newest event that still counts: a grade, or setting aside a card that is still aside', async () => {
    await fc.assert(
      fc.property(log, (events) => {
        const undone = events.flatMap((event) => (event.kind === 'undo' ? [event.undoes] : []));
        const isBack = ({ kind }: CardEvent) => kind === 'back' || kind === 'bring';
        const standing = events.filter(
          ({ id, kind }, at) =>
            !undone.includes(id) && (kind === 'grade' || (kind === 'aside' && !events.slice(at).some(isBack))),
        );
        expect(eventToUndo(events)).toBe(standing.at(-1)?.id ?? null);
      }),
    );
  });

  test('is null before the first grade and after every grade was undone', () => {
    expect(eventToUndo([])).toBeNull();
    expect(eventToUndo([{ id: 'b', kind: 'bring', at: start }])).toBeNull();
    const both: CardEvent[] = [
      { id: 'g', kind: 'grade', grade: 3, at: start },
      { id: 'u', kind: 'undo', undoes: 'g', at: start },
    ];
    expect(eventToUndo(both)).toBeNull();
  });
});
