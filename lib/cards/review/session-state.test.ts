// Compares the review's reducer with a model of the server, which has a log for each card, while another tab sometimes
// saves first. The learner must see the state that the server has.
import * as fc from 'fast-check';
import { State } from 'ts-fsrs';
import { describe, expect, test } from 'vitest';
import { dayAt } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { type CardEvent, eventToUndo, fold, isAside } from '../schedule/fold.ts';
import { type GradeNumber, graded, newMemory } from '../schedule/schedule.ts';
import { begin, cardOf, fresh, start, today } from './session.fixture.ts';
import { nextDateOf, type SessionState, shownCard, startSession } from './session-state.ts';
import { step } from './session-step.ts';

const minute = 60_000;

const reveal = (state: SessionState) => step(state, { kind: 'reveal', typed: null });
const grade = (state: SessionState, given: GradeNumber, now = start) =>
  step(reveal(state), { kind: 'grade', id: crypto.randomUUID(), grade: given, now });
const setAside = (state: SessionState, now = start) => step(state, { kind: 'aside', id: crypto.randomUUID(), now });
const undo = (state: SessionState, now = start) => step(state, { kind: 'undo', id: crypto.randomUUID(), now });
const cardIn = (state: SessionState, id: string) => state.cards.find((card) => card.id === id)!;

describe('a session', () => {
  test('begins with the first card and a hidden answer', () => {
    expect(begin('a', 'b')).toMatchObject({ shown: 'a', revealed: false, done: [], notice: null });
  });

  test('leaves out the cards that another device has done, and keeps an open answer to any other', () => {
    const known = (cardId, version = 1) => {
      const memory = graded(cardId, newMemory(start), 3, start, null);
      return { kind: 'fetched', cardId, version, memory, now: start };
    };
    const open = step(reveal(begin('a', 'b', 'c')), known('b'));
    expect(open).toMatchObject({ shown: 'a', revealed: true, notice: null });
    expect(step(open, known('a', 0))).toBe(open);
    const notice = expect.stringContaining('caught up');
    expect(step(open, known('a'))).toMatchObject({ shown: 'c', revealed: false, notice });
  });

  test('sets a card aside after its turn, and a plan does not ask it again when that is undone', () => {
    const planned = { date: today.date, cards: ['a', 'b'], since: start };
    const missed = grade(startSession(fresh('a', 'b'), start, today, {}, null, planned), 1);
    const aside = step(missed, { kind: 'aside', id: 'x', cardId: 'a', now: start });
    expect([aside.shown, cardIn(aside, 'a').aside, cardIn(aside, 'b').aside]).toEqual(['b', true, undefined]);
    expect([undo(aside).shown, cardIn(undo(aside), 'a').aside]).toEqual(['b', undefined]);
  });

  test('of no cards shows nothing, and no step changes that', () => {
    const empty = begin();
    expect(empty.shown).toBeNull();
    expect(reveal(empty)).toEqual(empty);
    expect(grade(empty, 3)).toEqual(empty);
    expect(undo(empty)).toEqual(empty);
    expect(nextDateOf(empty, null)).toBeNull();
  });

  test('accepts no grade before the answer is shown', () => {
    const state = begin('a');
    expect(step(state, { kind: 'grade', id: crypto.randomUUID(), grade: 3, now: start })).toBe(state);
  });

  test('shows the next card after a grade, with a hidden answer', () => {
    const state = grade(begin('a', 'b'), 4);
    expect(state).toMatchObject({ shown: 'b', revealed: false });
    expect(cardIn(state, 'a')).toMatchObject({ version: 1, memory: graded('a', newMemory(start), 4, start) });
  });

  test('ends when nothing is left for today, and knows when the next card is due', () => {
    const ended = grade(begin('a'), 4);
    expect(ended.shown).toBeNull();
    const { due } = cardIn(ended, 'a').memory;
    expect(nextDateOf(ended, null)).toBe(dayAt(due, 'Europe/Berlin').date);
    expect(nextDateOf(ended, due + 3 * dayMs)).toBe(dayAt(due, 'Europe/Berlin').date);
    expect(nextDateOf(ended, today.end)).toBe('2026-01-02');
  });

  test('keeps all cards when the clock is minutes, an hour or days off', () => {
    const later = { ...graded('b', newMemory(start - 5 * dayMs), 4, start - 5 * dayMs), due: today.end - 1 };
    const cards = [...fresh('a', 'c'), { card: cardOf('b'), memory: later, version: 1 }];
    const asked = [-2 * dayMs, -60 * minute, -5 * minute, -1_000, 0, 60 * minute, 2 * dayMs].map((off) => {
      let state = startSession(cards, start, today);
      const shown: (string | null)[] = [];
      for (; state.shown !== null; state = grade(state, 4, start + off)) shown.push(state.shown);
      return shown;
    });
    expect(asked).toEqual(asked.map(() => ['b', 'a', 'c']));
  });
});

describe('undo', () => {
  test('shows the same card again with its answer, the memory it had, and a version that has grown', () => {
    const before = begin('a', 'b');
    const state = undo(grade(before, 1));
    expect(state).toMatchObject({ shown: 'a', revealed: true, done: [] });
    expect(cardIn(state, 'a')).toEqual({ ...cardIn(before, 'a'), version: 2 });
  });

  test('goes back through all grades, newest first, and then does nothing', () => {
    const begun = begin('a', 'b', 'c');
    let state = grade(grade(grade(begun, 4), 3), 2);
    const shown = ['c', 'b', 'a'].map(() => {
      state = undo(state);
      return state.shown;
    });
    expect(shown).toEqual(['c', 'b', 'a']);
    expect(state.cards.map((card) => card.memory)).toEqual(begun.cards.map((card) => card.memory));
    expect(undo(state)).toBe(state);
  });

  test('of a card graded twice takes back one grade at a time', () => {
    const once = grade(begin('a'), 1);
    const twice = grade(once, 4);
    expect(cardIn(undo(twice), 'a').memory).toEqual(cardIn(once, 'a').memory);
    expect(cardIn(undo(undo(twice)), 'a')).toMatchObject({ memory: newMemory(start), version: 4 });
  });
});

describe('setting a card aside', () => {
  test('shows the next card and leaves the memory as it is', () => {
    const before = begin('a', 'b');
    const state = setAside(before);
    expect(state).toMatchObject({ shown: 'b', revealed: false });
    expect(cardIn(state, 'a')).toEqual({ ...cardIn(before, 'a'), version: 1, aside: true });
  });

  test('takes the card out of the next due date', () => {
    const next = (state: SessionState) => nextDateOf(state, null);
    expect(next(setAside(begin('a')))).toBeNull();
    expect(next(undo(setAside(begin('a'))))).toBe(today.date);
  });

  test('can be undone like a grade, and a hidden answer stays hidden', () => {
    const hidden = undo(setAside(begin('a', 'b')));
    expect(hidden).toMatchObject({ shown: 'a', revealed: false, done: [] });
    expect(cardIn(hidden, 'a')).toEqual({ ...cardIn(begin('a', 'b'), 'a'), version: 2 });
    expect(undo(setAside(reveal(begin('a', 'b'))))).toMatchObject({ shown: 'a', revealed: true });
  });

  test('does nothing if no card is shown', () => {
    expect(setAside(begin())).toEqual(begin());
  });

  test('on another device removes the card here and tells the learner', () => {
    const memory = newMemory(start);
    const stale = {
      kind: 'stale',
      id: crypto.randomUUID(),
      cardId: 'a',
      version: 5,
      memory,
      aside: true,
      now: start,
    } as const;
    const state = step(grade(begin('a', 'b'), 1), stale);
    expect(cardIn(state, 'a')).toMatchObject({ version: 5, aside: true });
    expect(state.notice).toContain('set aside in another tab or on another device');
    expect(grade(state, 4).shown).toBeNull();
  });
});

describe('a session that studies ahead', () => {
  const later = graded('a', newMemory(start), 4, start);
  const chosen = (...ids: string[]) =>
    startSession(
      ids.map((id) => ({ card: cardOf(id), memory: later, version: 1, ahead: true })),
      start + dayMs,
      dayAt(start + dayMs, 'Europe/Berlin'),
    );

  test('asks each chosen card once, though none is due', () => {
    const first = chosen('a', 'b');
    expect(first.shown).toBe('a');
    const second = grade(first, 4, start + dayMs);
    expect(second.shown).toBe('b');
    expect(grade(second, 4, start + dayMs).shown).toBeNull();
  });

  test('grades with the real time', () => {
    const at = start + dayMs;
    expect(cardIn(grade(chosen('a'), 3, at), 'a').memory).toEqual(graded('a', later, 3, at));
  });

  test('shows an undone card again', () => {
    expect(undo(grade(chosen('a'), 4, start + dayMs))).toMatchObject({ shown: 'a', revealed: true });
    const twice = grade(undo(grade(chosen('a'), 4, start + dayMs)), 3, start + dayMs);
    expect(twice.shown).toBeNull();
  });
});

describe('a card that was reviewed on another device', () => {
  const elsewhere = graded('a', newMemory(start), 4, start);
  const stale = (state: SessionState) =>
    step(state, { kind: 'stale', id: crypto.randomUUID(), cardId: 'a', version: 5, memory: elsewhere, now: start });

  test('gets the state from the server, and the learner is told which card it was', () => {
    const state = stale(grade(begin('a', 'b'), 1));
    expect(cardIn(state, 'a')).toMatchObject({ version: 5, memory: elsewhere });
    expect(state.notice).toContain('a?');
    expect(state.shown).toBe('b');
  });

  test('can no longer be undone here, but the others can', () => {
    const state = stale(grade(grade(begin('a', 'b', 'c'), 4), 4));
    expect(state.done.map((one) => one.cardId)).toEqual(['b']);
    expect(undo(undo(state)).cards.find((card) => card.id === 'a')).toMatchObject({ version: 5, memory: elsewhere });
  });

  test('does not stay on the screen with its old memory', () => {
    expect(stale(reveal(begin('a', 'b')))).toMatchObject({ shown: 'b', revealed: false });
    expect(stale(reveal(begin('a'))).shown).toBeNull();
  });

  test('shows a notice until the next answer is shown', () => {
    expect(reveal(stale(grade(begin('a', 'b'), 1))).notice).toBeNull();
  });

  test('that is not in this session changes nothing', () => {
    const state = begin('b');
    expect(stale(state)).toBe(state);
  });
});

describe('a card whose numbers change', () => {
  const faces = { a: [1, 2, 3, 4].map((n) => ({ question: `${n} + 1?`, answer: `${n + 1}.`, value: n + 1 })) };
  const sums = (memory = newMemory(start)) =>
    startSession([{ card: cardOf('a'), memory, version: 7 }, ...fresh('b')], start, today, faces);
  const asked = (state: SessionState) => shownCard(state)?.card.question;

  test('asks the same numbers after a reload, since they follow from its reviews', () => {
    const once = graded('a', newMemory(start), 1, start);
    expect(asked(sums())).toBe('1 + 1?');
    expect(shownCard(sums({ ...once, due: start, state: State.Review }))?.card).toMatchObject({
      question: '2 + 1?',
      value: 3,
    });
  });

  test('has other numbers when it comes back minutes later, even without an answer from the server', () => {
    const again = grade(grade(sums(), 1), 4);
    expect(again.shown).toBe('a');
    expect(asked(again)).toBe('2 + 1?');
    expect(asked(grade(again, 1, start + minute))).toBe('3 + 1?');
  });

  test('has the numbers of the undone grade again, also after a reload', () => {
    const undone = undo(grade(sums(), 1));
    expect(undone).toMatchObject({ shown: 'a', revealed: true });
    expect(asked(undone)).toBe('1 + 1?');
    const { memory } = cardIn(undone, 'a');
    expect(asked(sums(memory))).toBe('1 + 1?');
  });

  test('is named by the numbers that were graded here when another device has reviewed it', () => {
    const elsewhere = graded('a', newMemory(start), 4, start);
    const stale = {
      kind: 'stale',
      id: crypto.randomUUID(),
      cardId: 'a',
      version: 9,
      memory: elsewhere,
      now: start,
    } as const;
    expect(step(grade(sums(), 1), stale).notice).toContain('“1 + 1?”');
    expect(step(sums(), stale).notice).toContain('“1 + 1?”');
    expect(step(grade(sums(), 1), { kind: 'refused', cardId: 'a' }).notice).toContain('“1 + 1?”');
  });
});

// ---- against a model of the server ----------------------------------------------------------------------------------

type Log = CardEvent[];
type Sent = 'grade' | 'undo' | 'aside' | 'back';

function serverOf(ids: readonly string[]) {
  const logs = new Map<string, Log>(ids.map((id) => [id, []]));
  let events = 0;
  const append = (id: string, kind: Sent, given: GradeNumber, at: number) => {
    const log = logs.get(id)!;
    const base = { id: `event-${events++}`, at };
    const undoes = eventToUndo(log);
    if (kind === 'grade') log.push({ ...base, kind, grade: given });
    else if (kind !== 'undo') log.push({ ...base, kind });
    else if (undoes) log.push({ ...base, kind, undoes });
  };
  const now = (id: string) => ({
    version: logs.get(id)!.length,
    memory: fold(id, logs.get(id)!, null),
    aside: isAside(logs.get(id)!),
  });
  return { append, now };
}

const userAction = fc.record({
  kind: fc.constantFrom('reveal', 'grade', 'grade', 'grade', 'aside', 'undo', 'other-tab'),
  there: fc.constantFrom<Sent>('grade', 'aside', 'back'),
  grade: fc.constantFrom<GradeNumber>(1, 2, 3, 4),
  card: fc.constantFrom('a', 'b', 'c', 'd'),
  gap: fc.oneof(fc.integer({ min: 0, max: 15 * minute }), fc.integer({ min: 0, max: 20 * dayMs })),
});

test('for any actions here and in another tab, no card is lost, versions only grow, and the page shows what the server has', {
  tags: 'slow',
}, async () => {
  const ids = ['a', 'b', 'c', 'd'];
  await fc.assert(
    fc.property(fc.array(userAction, { maxLength: 30 }), (actions) => {
      const server = serverOf(ids);
      let state = begin(...ids);
      let now = start;
      /** Sends what the page would send: with the version that it had before the step. */
      const send = (id: string, version: number, kind: Sent, given: GradeNumber) => {
        if (server.now(id).version === version) return server.append(id, kind, given, now);
        state = step(state, { kind: 'stale', id: crypto.randomUUID(), cardId: id, ...server.now(id), now });
      };
      for (const { kind, grade: given, card, gap, there } of actions) {
        now += gap;
        const before = state;
        const shown = shownCard(state);
        const last = state.done.at(-1);
        if (kind === 'other-tab') server.append(card, there, given, now);
        if (kind === 'reveal') state = reveal(state);
        if (kind === 'grade' && shown) {
          state = grade(state, given, now);
          send(shown.id, shown.version, 'grade', given);
        }
        if (kind === 'aside' && shown) {
          state = setAside(state, now);
          send(shown.id, shown.version, 'aside', given);
        }
        if (kind === 'undo' && last) {
          const { version } = cardIn(state, last.cardId);
          state = undo(state, now);
          expect(state.shown).toBe(last.cardId);
          expect(cardIn(state, last.cardId).memory).toEqual(last.before.memory);
          send(last.cardId, version, 'undo', given);
        }
        expect(state.cards.map((one) => one.id)).toEqual(ids);
        expect(state.shown === null || ids.includes(state.shown)).toBe(true);
        expect(shownCard(state)?.aside ?? false).toBe(false);
        for (const one of state.cards) {
          const kept = server.now(one.id);
          expect(one.version).toBeGreaterThanOrEqual(cardIn(before, one.id).version);
          expect(one.version).toBeLessThanOrEqual(kept.version);
          if (one.version === kept.version) expect(one.aside ?? false).toBe(kept.aside);
          // A card that was never graded is due from its first event, which page and server may date differently.
          if (one.version === kept.version && one.memory.reps > 0) expect(one.memory).toEqual(kept.memory);
          if (one.version === kept.version && one.memory.reps === 0) expect(kept.memory?.reps ?? 0).toBe(0);
        }
      }
    }),
    { numRuns: 200 },
  );
});

test('a step does not change its input', () => {
  const state = grade(begin('a', 'b'), 3);
  const before = structuredClone(state);
  for (const next of [reveal(state), grade(state, 1), undo(state), setAside(state)]) {
    expect(next).toBeDefined();
    expect(state).toEqual(before);
  }
});
