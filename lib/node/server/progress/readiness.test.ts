// Computes readiness from what a learner did, on a real database, without other learners' rows.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { addDays, dayAt } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { pathLessons } from '#lib/node/course/path.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { fenceOf, postOf, postsInWords } from '#lib/plan/posts.ts';
import { appendEvent } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { endStep } from '../plan/end-step.ts';
import { storeSettings } from '../plan/plan.ts';
import { loadTonight, startTonight, wholePlan } from '../plan/tonight.ts';
import { fullAnswer, storeAnswer } from '../practice/answers.fixture.ts';
import { loadReadiness } from './readiness.ts';

const day = 86_400_000;
const now = Date.UTC(2026, 11, 18, 20);
const today = dayAt(now, 'UTC');
const cards = lessonBySlug('seat-14a')!.cards.filter(({ core }) => core);
const booking = rubricOf('booking');
const at = (user: string, time = now) => loadReadiness(user, [], time, dayAt(time, 'UTC'));

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const grade = (user: string, cardId: string, given: 1 | 3, time = now) =>
  appendEvent(user, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'grade', grade: given }, time);

const answer = (user: string, text: string, time: number) => storeAnswer(user, 'booking', time, text);

describe('loadReadiness', () => {
  test('distinguishes known cards from unknown ones, also after an undo', async () => {
    const user = await site.newUser();
    const [one, two, three] = cards.map(({ id }) => id) as [string, string, string];
    await grade(user, one, 3);
    await grade(user, two, 1);
    await grade(user, three, 3);
    await grade(user, three, 1, now + 1);
    expect((await at(user)).rows[0]).toMatchObject({ recalled: 1, cards: cards.length, age: 0 });
    await appendEvent(user, { id: randomUUID(), cardId: three, seenVersion: 'any', kind: 'undo' }, now + 2);
    expect((await at(user, now + 2 * day)).rows[0]).toMatchObject({ recalled: 2, age: 2 });
  });

  test('leads with a mistake that stands, and counts answered and ready questions apart', async () => {
    const user = await site.newUser();
    await answer(
      user,
      'I take a Redis lock on the seat. The lock guarantees that only one server can sell it.',
      now + 1,
    );
    expect((await at(user)).fixes[0]).toEqual({
      action: 'Correct your answer to “Sell each seat once”',
      why: expect.stringContaining(booking.mistakes.find(({ id }) => id === 'lock-alone')!.correction),
      href: '/practice/booking',
    });

    await answer(user, fullAnswer('booking'), now + 2);
    const { answered, ready, fixes } = await at(user);
    expect([answered, ready]).toEqual([1, 0]);
    expect(fixes.map(({ href }) => href)).not.toContain('/practice/booking');
    await answer(user, fullAnswer('booking'), now + day);
    expect(await at(user, now + day)).toMatchObject({ answered: 1, ready: 1 });
  });

  test('moves on to the next chapter once one is read', async () => {
    const user = await site.newUser();
    const links = async () => (await at(user)).fixes.map(({ href }) => href);
    expect(await links()).toEqual(['/lessons/seat-14a', '/practice/booking']);
    await storeLessonRead(user, 'seat-14a', now);
    expect(await links()).toEqual(['/lessons/sql', '/practice/booking']);
  });

  test('names the most asked chapter that a plan has dropped, and none while a plan has no date', async () => {
    const user = await site.newUser();
    await storeLessonRead(user, 'seat-14a', now);
    const linksWith = async (interview: string | null) => {
      await storeSettings(user, { interview, minutes: 25, level: 'senior', zone: 'UTC', kept: [] }, now);
      return (await at(user)).fixes.map(({ href }) => href);
    };
    expect(await linksWith(addDays(today.date, 1))).toEqual(['/lessons/redis', '/practice/booking']);
    expect(await linksWith(null)).toEqual(['/practice/booking']);
  });

  test('a learner who stops after the first of 12 evenings keeps every total to the end', {
    tags: 'slow',
  }, async () => {
    const user = await site.newUser();
    const interview = addDays(today.date, 12);
    await storeSettings(user, { interview, minutes: 25, level: 'senior', zone: 'UTC', kept: [] }, now);
    await startTonight(user, now, today);
    await endStep(user, { date: today.date, at: 0, outcome: 'done' }, now);
    for (const { id } of cards) await grade(user, id, 3);
    const settings = (await findSettings(user))!;
    const total = pathLessons().flatMap((lesson) => lesson.cards.filter(({ core }) => core)).length;
    const { expected } = await at(user);
    expect(expected).toBeLessThan(cards.length / total);
    for (const missed of [1, 5, 10]) {
      const time = now + (missed + 1) * day;
      const then = dayAt(time, 'UTC');
      const { finished, coming } = await wholePlan(user, settings, await loadTonight(user, time, then));
      const posts = [...finished, ...coming].map((evening) => postOf(evening, {}, finished.includes(evening)));
      expect(postsInWords(fenceOf(posts, settings.startedOn, interview))).toContain(
        `12 evenings: 1 done, ${missed} missed,`,
      );
      const ready = await loadReadiness(user, coming, time, then);
      expect([ready.rows.length, ready.cards, ready.expected]).toEqual([12, total, expected]);
    }
  });

  test('predicts for the morning of the interview, or for now without a date or after it', async () => {
    const user = await site.newUser();
    for (const { id } of cards) await grade(user, id, 3);
    const plan = (interview: string | null) => {
      const row = { interview, minutes: 25, level: 'staff', zone: 'UTC', changedAt: new Date(now) };
      return site.db.plan.upsert({ where: { userId: user }, create: { userId: user, ...row }, update: row });
    };
    const today = await at(user);
    expect(today).toMatchObject({ interview: null });
    await plan('2027-01-08');
    const later = await at(user);
    expect(later.interview).toBe('2027-01-08');
    expect(later.expected).toBeLessThan(today.expected);
    await plan('2026-12-17');
    expect(await at(user)).toMatchObject({ interview: null, expected: today.expected });
  });

  test('reads only the viewer’s rows', async () => {
    const one = await site.newUser();
    const two = await site.newUser();
    const nothing = await at(two);
    for (const { id } of cards) await grade(one, id, 3);
    await answer(one, booking.points[0]!.reply, now);
    await storeLessonRead(one, 'seat-14a', now);
    expect(await at(two)).toEqual(nothing);
    expect(nothing).toMatchObject({ hasBegun: false, expected: 0 });
  });
});
