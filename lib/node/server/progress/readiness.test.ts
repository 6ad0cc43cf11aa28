// Computes readiness from what a learner did, on a real database, without other learners' rows.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { addDays, dayAt } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { pathLessons } from '#lib/node/course/path.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { listAttempts } from '#lib/node/store/attempts.ts';
import { transact } from '#lib/node/store/database.ts';
import { saveDrafts } from '#lib/node/store/drafts.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { addQuizAnswer } from '#lib/node/store/quiz-answers.ts';
import { fenceOf, postOf, postsInWords } from '#lib/plan/posts.ts';
import { continuationsOf } from '#lib/progress/continuations.ts';
import { dayMs } from '#lib/time.ts';
import { loadStudy } from '../cards/review/review-data.ts';
import { appendEvent, bringMissedCards } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { endStepAt } from '../plan/end-step.fixture.ts';
import { storeSettings } from '../plan/plan.ts';
import { loadTonight, startTonight, wholePlan } from '../plan/tonight.ts';
import { fullAnswer, storeAnswer, storeTemplate } from '../practice/answers.fixture.ts';
import { learnerAfter } from './history.fixture.ts';
import { loadOpenWork } from './open-work.ts';
import { loadOverview } from './overview.ts';
import { loadReadiness } from './readiness.ts';

const now = Date.UTC(2026, 11, 18, 20);
const today = dayAt(now, 'UTC');
const cards = lessonBySlug('seat-14a')!.cards.filter(({ core }) => core);
const booking = rubricOf('booking');
const at = (user: string, time = now) => loadOverview(user, [], time, dayAt(time, 'UTC'));

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const grade = (user: string, cardId: string, given: 1 | 3, time = now) =>
  appendEvent(user, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'grade', grade: given }, time);

const answer = (user: string, text: string, time: number) => storeAnswer(user, 'booking', time, text);

/** What home offers, the main button first. */
const links = async (user: string) =>
  continuationsOf(await loadOpenWork(user, await at(user), today)).map(({ href }) => href);
const classic = '/practice/which-lock/build';
const draft = (user: string, name: string, time: number, value: string | null = '{}') =>
  transact(user, (tx) => saveDrafts(tx, [{ name, writer: 'tab', at: time, value }]));

describe('loadReadiness', () => {
  test('distinguishes known cards from unknown ones, also after an undo', async () => {
    const user = await site.newUser();
    const [one, two, three] = cards.map(({ id }) => id) as [string, string, string];
    await grade(user, one, 3);
    await grade(user, two, 1);
    await grade(user, three, 3);
    await grade(user, three, 1, now + 1);
    expect((await at(user)).rows[0]).toMatchObject({ recalled: 1, cards: cards.length, seen: 3 });
    await appendEvent(user, { id: randomUUID(), cardId: three, seenVersion: 'any', kind: 'undo' }, now + 2);
    expect((await at(user, now + 2 * dayMs)).rows[0]).toMatchObject({ recalled: 2, seen: 3 });
  });

  test('corrects a mistake that stands, and counts answered and ready questions apart', async () => {
    const user = await site.newUser();
    const text = 'I take a Redis lock on the seat. The lock guarantees that only one server can sell it.';
    const [point] = booking.points;
    await storeAnswer(user, 'booking', now + 1, text, { [point.id]: 'flawed' });
    expect((await at(user)).answers[0].last.correction).toContain(point.ways.find(({ flaw }) => flaw).flaw);

    await answer(user, fullAnswer('booking'), now + 2);
    const { answered, ready } = await at(user);
    expect([answered, ready]).toEqual([1, 0]);
    expect(await links(user)).not.toContain('/practice/booking');
    await answer(user, fullAnswer('booking'), now + dayMs);
    expect(await at(user, now + dayMs)).toMatchObject({ answered: 1, ready: 1 });
  });

  test('after a chapter comes the next one, and beside it its cards, the quiz and the classic template', async () => {
    const user = await site.newUser();
    expect(await links(user)).toEqual(['/review', '/lessons/seat-14a', '/quiz', classic]);
    await storeLessonRead(user, 'seat-14a', now);
    expect(await links(user)).toEqual(['/lessons/redis', '/review', '/quiz', classic]);
    await storeTemplate(user, 'which-lock', now - 2);
    await storeAnswer(user, 'which-lock', now - 1);
    expect((await links(user)).at(-1)).toBe('/practice/booking/build');
  });

  test('a card that is graded in a lesson leaves the lead to its reading, and one in a round takes it', async () => {
    const user = await site.newUser();
    await storeLessonRead(user, 'redis', now - dayMs);
    await draft(user, 'place.seat-14a', now - 2);
    await grade(user, cards[0].id, 3, now - 1);
    expect((await links(user))[0]).toBe('/lessons/seat-14a');
    await draft(user, 'place.redis', now - 1);
    await grade(user, lessonBySlug('redis').cards[0].id, 3);
    expect((await links(user))[0]).toBe('/review');
  });

  test('a page of the reference is continued too, until it is read', async () => {
    const user = await site.newUser();
    await draft(user, 'place.zookeeper', now - 1);
    expect([(await at(user)).hasBegun, (await links(user))[0]]).toEqual([true, '/lessons/zookeeper']);
    await storeLessonRead(user, 'zookeeper', now);
    expect((await links(user))[0]).toBe('/lessons/seat-14a');
  });

  test('a chapter has the cards of its first drill, whatever is set aside or missed later', {
    tags: 'slow',
  }, async () => {
    const user = await site.newUser();
    const { rows } = await at(user);
    for (const row of rows) expect((await loadStudy(user, { lesson: row.id }, today)).cards).toHaveLength(row.cards);
    await appendEvent(user, { id: randomUUID(), cardId: cards[0].id, seenVersion: 'any', kind: 'aside' }, now);
    expect((await at(user)).rows[0]).toMatchObject({ cards: cards.length, aside: 1 });
    const all = lessonBySlug('seat-14a').cards.map(({ id }) => id);
    expect(all.length).toBeGreaterThan(cards.length);
    await transact(user, (tx) => bringMissedCards(tx, all, randomUUID(), now + 1));
    expect((await at(user)).rows[0]).toMatchObject({ cards: cards.length, aside: 0 });
  });

  test('a place in a chapter begins it, and the latest one is continued', async () => {
    const user = await site.newUser();
    await draft(user, 'place.sql', now);
    await draft(user, 'place.fencing', now + 1);
    await draft(user, 'place.redis', now + 2, null);
    const { rows, hasBegun } = await at(user);
    expect(rows.filter(({ reading }) => reading === 'part').map(({ id }) => id)).toEqual(['fencing', 'sql']);
    expect([hasBegun, (await links(user))[0]]).toEqual([true, '/lessons/fencing']);
  });

  test('the answer that was left last is continued: an attempt, typed words or a template', async () => {
    const user = await learnerAfter(site, 'unchecked');
    const [{ id }] = await listAttempts(user);
    expect(await links(user)).toContain(`/practice/booking/${id}`);
    await draft(user, 'file.spoken', now + 1);
    expect(await links(user)).toContain('/practice/file');
    await draft(user, 'redis-lock', now + 2);
    expect(await links(user)).toContain('/practice/redis-lock/build');
    expect((await at(user)).rows[1].answer.state).toBe('unfinished');
  });

  test('a quiz question counts once, by its newest answer, also a wrong one in the placement test', async () => {
    const user = await site.newUser();
    async function scoreAfter(correct: boolean, time: number) {
      const given = { quizId: 'seat-14a-quiz-3', given: [0], correct, sureness: 3, at: time };
      await transact(user, (tx) => addQuizAnswer(tx, randomUUID(), given));
      return (await at(user)).rows[0].quiz;
    }
    expect(await scoreAfter(false, now)).toEqual({ answered: 1, right: 0 });
    expect(await scoreAfter(true, now + 1)).toEqual({ answered: 1, right: 1 });
  });

  test('a learner who stops after the first of 12 evenings keeps every total to the end', {
    tags: 'slow',
  }, async () => {
    const user = await site.newUser();
    const interview = addDays(today.date, 12);
    await storeSettings(user, { interview, minutes: 25, level: 'senior', zone: 'UTC', kept: [] }, now);
    await startTonight(user, now, today);
    await endStepAt(user, today, 0, 'done', now);
    for (const { id } of cards) await grade(user, id, 3);
    const settings = (await findSettings(user))!;
    const total = pathLessons().flatMap((lesson) => lesson.cards.filter(({ core }) => core)).length;
    const { expected } = await at(user);
    expect(expected).toBeLessThan(cards.length / total);
    for (const missed of [1, 5, 10]) {
      const time = now + (missed + 1) * dayMs;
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
    expect(later.forecastRecall()).toEqual({ today: cards.length, later: Math.round(later.expected * later.cards) });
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
    const { forecastRecall, ...other } = await at(two);
    expect({ ...other, forecastRecall: nothing.forecastRecall }).toEqual(nothing);
    expect(forecastRecall()).toEqual({ today: 0, later: 0 });
    expect(nothing).toMatchObject({ hasBegun: false, expected: 0 });
  });
});
