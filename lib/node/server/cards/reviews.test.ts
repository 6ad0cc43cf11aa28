// Reviews in a real SQLite file. The two guards must work as the course teaches: a repeated id changes nothing, and of
// several writers that saw the same version exactly one succeeds.
import { randomUUID } from 'node:crypto';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { fold, isAside } from '#lib/cards/schedule/fold.ts';
import { newCardsPerDay } from '#lib/cards/schedule/queue.ts';
import { type GradeNumber, graded, newMemory } from '#lib/cards/schedule/schedule.ts';
import { dayAt } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import type { Connection } from '#lib/node/store/database.ts';
import { eventOf, memoryOf } from '#lib/node/store/rows.fixture.ts';
import { dayMs } from '#lib/time.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { dueCount, loadDeck } from '../plan/due-cards.ts';
import { storeEvents } from './card-log.ts';
import { appendEvent, type NewEvent } from './reviews.ts';

const minute = 60_000;
const hour = 60 * minute;
const now = Date.UTC(2026, 2, 1, 9);
const dayOf = (at: number) => dayAt(at, 'UTC');

/** Reading a chapter adds only its core cards to the deck. */
const cards = allCards().filter(({ core }) => core);
const [card, other] = cards.map((one) => one.id) as [string, string];

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const grade = (seenVersion: number | 'any', given: GradeNumber = 3, cardId = card): NewEvent => ({
  id: randomUUID(),
  cardId,
  seenVersion,
  kind: 'grade',
  grade: given,
});
const undo = (seenVersion: number, cardId = card): NewEvent => ({
  id: randomUUID(),
  cardId,
  seenVersion,
  kind: 'undo',
});
const asideAs = (kind: 'aside' | 'back', seenVersion: number | 'any', cardId = card): NewEvent => ({
  id: randomUUID(),
  cardId,
  seenVersion,
  kind,
});
const bring = (cardId = card): NewEvent => ({ id: randomUUID(), cardId, seenVersion: 'any', kind: 'bring' });

/**
 * Checks that the stored state of a card equals the fold of its log, and that the log is numbered from 1 without gaps.
 */
async function expectFolded(userId: string): Promise<void> {
  const states = await site.db.cardState.findMany({ where: { userId } });
  const logged = await site.db.reviewLog.findMany({ where: { userId }, orderBy: { version: 'asc' } });
  expect(new Set(states.map((row) => row.cardId))).toEqual(new Set(logged.map((row) => row.cardId)));
  for (const state of states) {
    const rows = logged.filter((row) => row.cardId === state.cardId);
    expect(rows.map((row) => row.version)).toEqual(rows.map((_, at) => at + 1));
    expect(state.version).toBe(rows.length);
    expect(memoryOf(state)).toEqual(fold(state.cardId, rows.map(eventOf), null));
    expect(state.aside).toBe(isAside(rows.map(eventOf)));
  }
}

describe('a review that is saved', () => {
  test('is the grade applied to the memory, as the browser has computed it', async () => {
    const user = await site.newUser();
    const memory = graded(card, newMemory(now), 3, now);
    expect(await appendEvent(user, grade(0), now)).toEqual({ kind: 'saved', version: 1, memory });
    expect(await appendEvent(user, grade(1, 4), now + 10 * minute)).toEqual({
      kind: 'saved',
      version: 2,
      memory: graded(card, memory, 4, now + 10 * minute),
    });
    await expectFolded(user);
  });

  test('has the server’s time, and a clock that goes back does not reorder the log', async () => {
    const user = await site.newUser();
    await appendEvent(user, grade(0), now);
    expect(await appendEvent(user, grade(1), now - 2 * dayMs)).toMatchObject({ kind: 'saved', version: 2 });
    const rows = await site.db.reviewLog.findMany({ where: { userId: user }, orderBy: { version: 'asc' } });
    expect(rows.map((row) => row.at.getTime())).toEqual([now, now]);
    await expectFolded(user);
  });

  test('of one user does not affect another one’s review of the same card', async () => {
    const one = await site.newUser();
    const two = await site.newUser();
    await appendEvent(one, grade(0, 1), now);
    expect(await appendEvent(two, grade(0, 4), now)).toMatchObject({ kind: 'saved', version: 1 });
    await expectFolded(one);
    await expectFolded(two);
  });
});

describe('a repeated request', () => {
  test('is answered as saved and changes nothing', async () => {
    const user = await site.newUser();
    const submission = grade(0);
    const first = await appendEvent(user, submission, now);
    const before = await site.everything();
    expect(await appendEvent(user, submission, now + hour)).toEqual(first);
    expect(await site.everything()).toEqual(before);
  });

  test('is answered with the newest state if the card has changed since', async () => {
    const user = await site.newUser();
    const submission = grade(0);
    await appendEvent(user, submission, now);
    const second = await appendEvent(user, grade(1), now + hour);
    expect(await appendEvent(user, submission, now + hour)).toEqual(second);
  });

  test('that is sent many times at once is saved once', async () => {
    const user = await site.newUser();
    const submission = grade(0);
    const results = await Promise.all(Array.from({ length: 6 }, () => appendEvent(user, submission, now)));
    expect(new Set(results.map((result) => result.kind))).toEqual(new Set(['saved']));
    expect(await site.db.reviewLog.count({ where: { userId: user } })).toBe(1);
  });

  test('from another user neither writes nor shows the owner’s cards', async () => {
    const owner = await site.newUser();
    const stranger = await site.newUser();
    const submission = grade(0);
    await appendEvent(owner, submission, now);
    const before = await site.everything();
    expect(await appendEvent(stranger, submission, now)).toEqual({ kind: 'stale', version: 0, memory: null });
    expect(await site.everything()).toEqual(before);
  });

  test('for another card is not saved', async () => {
    const user = await site.newUser();
    const submission = grade(0);
    await appendEvent(user, submission, now);
    expect(await appendEvent(user, { ...submission, cardId: other }, now)).toEqual({
      kind: 'stale',
      version: 0,
      memory: null,
    });
    expect(await site.db.reviewLog.count({ where: { userId: user } })).toBe(1);
  });
});

describe('an outdated version', () => {
  test.each([
    [0, 'older'],
    [2, 'one that does not exist yet'],
    [Number.MAX_SAFE_INTEGER, 'an absurd one'],
  ])('%d: is told what there is, and writes nothing (%s)', async (seen) => {
    const user = await site.newUser();
    const saved = await appendEvent(user, grade(0), now);
    const before = await site.everything();
    for (const event of [grade(seen, 1), undo(seen), asideAs('aside', seen), asideAs('back', seen)]) {
      expect(await appendEvent(user, event, now + hour)).toEqual({ ...saved, kind: 'stale' });
    }
    expect(await site.everything()).toEqual(before);
  });

  test('is accepted if the version does not matter', async () => {
    const user = await site.newUser();
    await appendEvent(user, grade(0), now);
    expect(await appendEvent(user, bring(), now + minute)).toMatchObject({ kind: 'saved', version: 2 });
  });

  test('lets exactly one of many writers with the same version succeed, at every version', async () => {
    const user = await site.newUser();
    for (const version of [0, 1, 2]) {
      const grades = [1, 2, 3, 4, 3, 2] as const;
      const results = await Promise.all(
        grades.map((given) => appendEvent(user, grade(version, given), now + version * dayMs)),
      );
      expect(results.filter((result) => result.kind === 'saved')).toHaveLength(1);
      expect(results.filter((result) => result.kind === 'stale')).toHaveLength(5);
    }
    await expectFolded(user);
  });
});

describe('another process that holds the lock when a review arrives', () => {
  /** Resolves when the other process has written. It commits after the review has found the lock. */
  async function slipIn(userId: string, id: string): Promise<void> {
    const other = await site.open();
    onTestFinished(() => other.close());
    const added = [{ id, kind: 'grade', grade: 1, at: now, seen: 0 }] as const;
    await new Promise<void>((written) => {
      const write = async (connection: Connection) => {
        await storeEvents({ ...connection, userId }, [{ cardId: card, log: [], added }]);
        written();
        for (let turn = 0; turn < 50; turn += 1) await new Promise(setImmediate);
      };
      void other.transact(userId, write, {});
    });
  }

  test('is not overwritten: this writer is told that its version is outdated', async () => {
    const user = await site.newUser();
    await slipIn(user, randomUUID());
    expect(await appendEvent(user, grade(0, 4), now)).toMatchObject({ kind: 'stale', version: 1 });
    await expectFolded(user);
  });

  test('makes this request a repetition if it was the same request', async () => {
    const user = await site.newUser();
    const submission = grade(0, 1);
    await slipIn(user, submission.id);
    expect(await appendEvent(user, submission, now)).toMatchObject({ kind: 'saved', version: 1 });
    await expectFolded(user);
  });
});

describe('undo', () => {
  test('restores exactly the earlier memory, and the version still grows', async () => {
    const user = await site.newUser();
    const first = await appendEvent(user, grade(0), now);
    await appendEvent(user, grade(1, 1), now + hour);
    expect(await appendEvent(user, undo(2), now + hour + minute)).toEqual({ ...first, version: 3 });
    expect(await appendEvent(user, undo(3), now + 2 * hour)).toMatchObject({ version: 4, memory: newMemory(now) });
    expect(await appendEvent(user, undo(4), now + 2 * hour)).toEqual({ kind: 'nothing-to-undo' });
    await expectFolded(user);
  });

  test('of a card that was never graded writes nothing', async () => {
    const user = await site.newUser();
    const before = await site.everything();
    expect(await appendEvent(user, undo(0), now)).toEqual({ kind: 'nothing-to-undo' });
    expect(await site.everything()).toEqual(before);
  });

  test('that is repeated takes back one grade and not two', async () => {
    const user = await site.newUser();
    await appendEvent(user, grade(0), now);
    await appendEvent(user, grade(1), now + dayMs);
    const submission = undo(2);
    const first = await appendEvent(user, submission, now + dayMs);
    expect(await appendEvent(user, submission, now + dayMs)).toEqual(first);
  });
});

describe('bring', () => {
  test('makes a card due now without changing its memory', async () => {
    const user = await site.newUser();
    const saved = await appendEvent(user, grade(0, 4), now);
    const brought = await appendEvent(user, bring(), now + hour);
    if (saved.kind !== 'saved' || brought.kind !== 'saved') throw new Error('both are saved');
    expect(brought.memory).toEqual({ ...saved.memory, due: now + hour });
  });

  test('adds a card that was never seen to the deck', async () => {
    const user = await site.newUser();
    await appendEvent(user, bring(), now);
    expect((await loadDeck(user, dayOf(now))).cards).toMatchObject([{ card: { id: card }, version: 1 }]);
  });
});

describe('a card set aside', () => {
  test('keeps its memory, and returns unchanged', async () => {
    const user = await site.newUser();
    const saved = await appendEvent(user, grade(0, 4), now);
    if (saved.kind !== 'saved') throw new Error('it is saved');
    expect(await appendEvent(user, asideAs('aside', 1), now + hour)).toEqual({ ...saved, version: 2, aside: true });
    expect(await appendEvent(user, asideAs('back', 2), now + dayMs)).toEqual({ ...saved, version: 3 });
    await expectFolded(user);
  });

  test('is in no queue and no count', async () => {
    const user = await site.newUser();
    await appendEvent(user, bring(), now);
    await appendEvent(user, asideAs('aside', 1), now);
    expect(await loadDeck(user, dayOf(now + 900 * dayMs))).toMatchObject({ cards: [], nextDue: null, inDeck: 1 });
    expect(await dueCount(user, dayOf(now))).toBe(0);
    await appendEvent(user, bring(other), now);
    const later = await appendEvent(user, grade(1, 4, other), now);
    if (later.kind !== 'saved') throw new Error('it is saved');
    expect(await loadDeck(user, dayOf(now))).toMatchObject({ cards: [], nextDue: later.memory?.due, inDeck: 2 });
  });

  test('that was never seen is not offered as new', async () => {
    const user = await site.newUser();
    await storeLessonRead(user, cards[0]!.lesson, now);
    await appendEvent(user, asideAs('aside', 0), now);
    const offered = (await loadDeck(user, dayOf(now))).cards.map((one) => one.card.id);
    expect(offered).toEqual(
      cards.filter(({ id, lesson }) => lesson === cards[0]!.lesson && id !== card).map(({ id }) => id),
    );
  });

  test('is taken back by an undo, which keeps the grade before it, and by adding the card again', async () => {
    const user = await site.newUser();
    const graded = await appendEvent(user, grade(0, 4), now);
    await appendEvent(user, asideAs('aside', 1), now);
    expect(await appendEvent(user, undo(2), now)).toEqual({ ...graded, version: 3 });
    expect(await appendEvent(user, asideAs('aside', 3), now)).toMatchObject({ aside: true });
    const brought = await appendEvent(user, bring(), now + hour);
    expect(brought).not.toHaveProperty('aside');
    expect((await loadDeck(user, dayOf(now + hour))).cards).toMatchObject([{ card: { id: card } }]);
    await expectFolded(user);
  });

  test('is set aside once by a repeated request, with the same answer', async () => {
    const user = await site.newUser();
    const submission = asideAs('aside', 0);
    const first = await appendEvent(user, submission, now);
    const before = await site.everything();
    expect(await appendEvent(user, submission, now + hour)).toEqual(first);
    const results = await Promise.all(Array.from({ length: 5 }, () => appendEvent(user, submission, now)));
    expect(results).toEqual(results.map(() => first));
    expect(await site.everything()).toEqual(before);
  });

  test('refuses the grade of a tab that still shows it, and reports that it is set aside', async () => {
    const user = await site.newUser();
    await appendEvent(user, grade(0), now);
    const aside = await appendEvent(user, asideAs('aside', 1), now);
    expect(await appendEvent(user, grade(1, 1), now)).toEqual({ ...aside, kind: 'stale' });
  });

  test('is set aside only for its learner, and another user’s request does not reveal it', async () => {
    const one = await site.newUser();
    const two = await site.newUser();
    const submission = asideAs('aside', 0);
    await appendEvent(one, submission, now);
    const before = await site.everything();
    expect(await appendEvent(two, submission, now)).toEqual({ kind: 'stale', version: 0, memory: null });
    expect(await site.everything()).toEqual(before);
    await appendEvent(two, bring(), now);
    expect(await dueCount(two, dayOf(now))).toBe(1);
  });
});

describe('a card that the course does not have', () => {
  test.each(['nowhere', '', '__proto__', "'; DROP TABLE User; --"])(
    '“%s” is refused, and nothing is written',
    async (id) => {
      const user = await site.newUser();
      const before = await site.everything();
      for (const event of [grade(0, 3, id), undo(0, id), bring(id), asideAs('aside', 0, id), asideAs('back', 0, id)]) {
        expect(await appendEvent(user, event, now)).toEqual({ kind: 'no-such-card' });
      }
      expect(await site.everything()).toEqual(before);
    },
  );
});

test('for any actions in two tabs on two cards, the stored state is the fold of the log', {
  tags: 'slow',
}, async () => {
  const wish = fc.record({
    kind: fc.constantFrom('grade', 'grade', 'undo', 'bring', 'aside', 'back' as const),
    grade: fc.constantFrom<GradeNumber>(1, 2, 3, 4),
    cardId: fc.constantFrom(card, other),
    behind: fc.constantFrom(0, 0, 0, 1),
    gap: fc.oneof(fc.integer({ min: -hour, max: hour }), fc.integer({ min: 0, max: 30 * dayMs })),
  });
  await fc.assert(
    fc.property(fc.array(wish, { maxLength: 10 }), async (wishes) => {
      const user = await site.newUser();
      const versions: Record<string, number> = {};
      let at = now;
      for (const { kind, cardId, behind, gap, grade: given } of wishes) {
        at += gap;
        const newest = versions[cardId] ?? 0;
        const seen = newest - behind;
        const events = {
          grade: grade(seen, given, cardId),
          undo: undo(seen, cardId),
          bring: bring(cardId),
          aside: asideAs('aside', seen, cardId),
          back: asideAs('back', seen, cardId),
        };
        const event = events[kind];
        const result = await appendEvent(user, event, at);
        if (kind !== 'bring' && behind > 0) expect(result).toMatchObject({ kind: 'stale', version: newest });
        if (result.kind === 'saved') versions[cardId] = newest + 1;
        if (result.kind === 'saved') expect(result.version).toBe(newest + 1);
      }
      await expectFolded(user);
    }),
    { numRuns: 20 },
  );
});

describe('the deck', () => {
  const lessonOf = (id: string) => cards.find((one) => one.id === id)!.lesson;
  const ids = (deck: Awaited<ReturnType<typeof loadDeck>>) => deck.cards.map((one) => one.card.id);

  test('of a learner who has read and reviewed nothing is empty', async () => {
    expect(await loadDeck(await site.newUser(), dayOf(now))).toMatchObject({ cards: [], nextDue: null, inDeck: 0 });
  });

  test('offers new cards only from lessons that were read', async () => {
    const user = await site.newUser();
    await storeLessonRead(user, lessonOf(card), now);
    const deck = await loadDeck(user, dayOf(now));
    expect(ids(deck)).toEqual(cards.filter((one) => one.lesson === lessonOf(card)).map((one) => one.id));
    expect(deck.cards.every((one) => one.memory === null && one.version === 0)).toBe(true);
    expect(deck.inDeck).toBe(deck.cards.length);
  });

  test('shows a card from the day on which it is due, and says when the next one is', async () => {
    const user = await site.newUser();
    const saved = await appendEvent(user, grade(0, 4), now);
    if (saved.kind !== 'saved' || !saved.memory) throw new Error('it is saved');
    const { due } = saved.memory;
    const { start, end } = dayOf(due);
    expect(await loadDeck(user, dayOf(start - 1))).toMatchObject({ cards: [], nextDue: due, inDeck: 1 });
    expect(ids(await loadDeck(user, dayOf(start)))).toEqual([card]);
    expect(await dueCount(user, dayOf(end - 1))).toBe(1);
  });

  test('shows a missed card at once, and leaves it for tomorrow when it is known', async () => {
    const user = await site.newUser();
    await appendEvent(user, grade(0, 1), now);
    expect(ids(await loadDeck(user, dayOf(now)))).toEqual([card]);
    await appendEvent(user, grade(1, 3), now);
    expect(await loadDeck(user, dayOf(now))).toMatchObject({ cards: [], nextDue: dayOf(now).end });
    expect(ids(await loadDeck(user, dayOf(now + dayMs)))).toEqual([card]);
  });

  test('has no cards of other learners', async () => {
    const one = await site.newUser();
    const two = await site.newUser();
    await appendEvent(one, bring(card), now);
    await appendEvent(two, bring(other), now);
    await storeLessonRead(one, lessonOf(card), now);
    expect(ids(await loadDeck(two, dayOf(now)))).toEqual([other]);
  });

  test('keeps the log of a card that the course has dropped, and does not ask it', async () => {
    const user = await site.newUser();
    await appendEvent(user, bring(), now);
    const renamed = { where: { userId: user }, data: { cardId: 'a-card-of-old' } };
    await site.db.cardState.updateMany(renamed);
    await site.db.reviewLog.updateMany(renamed);
    expect(await loadDeck(user, dayOf(now + dayMs))).toMatchObject({ cards: [], nextDue: null, inDeck: 0 });
  });

  describe('with many lessons read', () => {
    const lessons = [...new Set(cards.map((one) => one.lesson))].slice(0, 6);
    const fresh = cards.filter((one) => lessons.includes(one.lesson));
    const reader = async () => {
      const user = await site.newUser();
      for (const slug of lessons) await storeLessonRead(user, slug, now);
      return user;
    };

    test('offers a limited number of new cards a day, in the order of the course, and says that more will come', async () => {
      const user = await reader();
      const deck = await loadDeck(user, dayOf(now));
      expect(fresh.length).toBeGreaterThan(newCardsPerDay);
      expect(ids(deck)).toEqual(fresh.slice(0, newCardsPerDay).map((one) => one.id));
      expect(deck.nextDue).toBe(dayOf(now).end);
      expect(deck.inDeck).toBe(fresh.length);
    });

    test('counts cards that were first graded today, and not those known before', async () => {
      const user = await reader();
      const old = cards.find((one) => !lessons.includes(one.lesson))!.id;
      await appendEvent(user, grade(0, 3, old), now - 3 * dayMs);
      await appendEvent(user, grade(1, 3, old), now);
      for (const one of fresh.slice(0, 3)) await appendEvent(user, grade(0, 4, one.id), now);
      expect(await dueCount(user, dayOf(now + minute))).toBe(newCardsPerDay - 3);
      expect(await dueCount(user, dayOf(now + dayMs))).toBe(Math.min(newCardsPerDay, fresh.length - 3));
    });

    test('starts the count again at 4 in the morning local time, not after some hours', async () => {
      const user = await reader();
      const inBerlin = (at: string) => dayAt(Date.parse(`${at}+01:00`), 'Europe/Berlin');
      const offered = async (at: string) =>
        (await loadDeck(user, inBerlin(at))).cards.filter(({ memory }) => memory === null).length;
      const early = Date.parse('2026-03-02T06:30:00+01:00');
      for (const one of fresh.slice(0, newCardsPerDay)) await appendEvent(user, grade(0, 4, one.id), early);
      expect(await offered('2026-03-02T22:45:00')).toBe(0);
      expect(await offered('2026-03-03T03:59:00')).toBe(0);
      expect(await offered('2026-03-03T04:00:00')).toBe(Math.min(newCardsPerDay, fresh.length - newCardsPerDay));
    });
  });
});
