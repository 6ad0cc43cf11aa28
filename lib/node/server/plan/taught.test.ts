// What counts as taught, on a real database: chapters, what older releases taught, and the placement test.
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import Sqlite from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { addDays, dayAt } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { coreOf, dealtOf, neededForCore } from '#lib/node/course/path.ts';
import { namesOfCourse } from '#lib/node/course/plan-names.ts';
import { questionById } from '#lib/node/course/quiz/bank.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { followingMoves } from '#lib/plan/shown.ts';
import { cardsIn, keysReadIn } from '#lib/plan/types.ts';
import { appendEvent } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { storeAnswer } from '../quiz/save-answer.ts';
import { endStepAt } from './end-step.fixture.ts';
import { endStep } from './end-step.ts';
import { finishedEvenings } from './history.ts';
import { loadPlan, loadProgress, storeSettings } from './plan.ts';
import { passagesRead, untaughtPoints } from './taught.ts';
import { eveningAsPlanned, runningEvening, startTonight } from './tonight.ts';

const now = Date.UTC(2027, 2, 2, 19);
const beforeChapters = Date.UTC(2026, 11, 20);
const today = dayAt(now, 'UTC');

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

async function newLearner() {
  const user = await site.newUser();
  await storeSettings(
    user,
    { interview: addDays(today.date, 12), minutes: 25, level: 'senior', zone: 'UTC', kept: [] },
    now,
  );
  return user;
}

async function planned(user, day = today) {
  const { tonight, later } = (await loadPlan(user, day.start + 1, day)).plan;
  const steps = [...tonight, ...later.flatMap((evening) => evening.steps)];
  return [...cardsIn(steps), ...keysReadIn(steps)];
}

const storeEvening = (userId, date, steps) =>
  site.db.evening.create({ data: { userId, date, startedAt: new Date(now), steps: JSON.stringify(steps) } });

test('a point is untaught until its passage is read, and a skipped chapter teaches nothing', {
  tags: 'slow',
}, async () => {
  const reader = await newLearner();
  const skipper = await newLearner();
  const untaught = async (user) => (await untaughtPoints(user)).get('booking');
  for (const user of [reader, skipper]) await startTonight(user, now, today);
  await endStepAt(skipper, today, 0, 'moved', now);
  expect(await untaught(skipper)).toHaveLength(6);
  await endStepAt(reader, today, 0, 'done', now);
  expect(await untaught(reader)).toEqual(['lock-optional']);
  await storeLessonRead(reader, 'redis', now);
  expect(await untaught(reader)).toEqual([]);
  expect((await untaughtPoints(await site.newUser())).size, 'without a plan').toBe(0);
});

test.each([
  ['today’s page', (userId) => endStepAt(userId, today, 0, 'done', now)],
  ['a released page', (userId) => endStep(userId, { date: today.date, at: 0, outcome: 'done' }, now)],
])('a lesson that an older release split goes on at its heading, and %s ends it', { tags: 'slow' }, async (_, end) => {
  const userId = await newLearner();
  const part = { kind: 'lesson', slug: 'redis', minutes: 4 };
  await storeEvening(userId, addDays(today.date, -1), [
    { ...part, from: null, until: 'release-and-extend', outcome: 'done' },
  ]);
  expect(await planned(userId)).toContain('redis#release-and-extend');
  expect(await planned(userId)).not.toContain('redis#acquire');
  await storeEvening(userId, today.date, [{ ...part, from: 'release-and-extend', until: null }]);
  const [step] = (await runningEvening(userId, today)).steps;
  expect(step).toMatchObject({ state: 'open', href: '/lessons/redis#release-and-extend' });
  expect([step.passages[0], step.passages.at(-1)]).toEqual(['release-and-extend', 'check-yourself']);
  await end(userId);
  expect((await planned(userId)).filter((id) => id.startsWith('redis#'))).toEqual([]);
});

test.each([
  ['options', 'sql'],
  ['lost-replies', 'idempotency'],
  ['leases', 'redis'],
])('%s, read whole, cuts nothing out of %s', async (slug, chapter) => {
  const user = await newLearner();
  await storeLessonRead(user, slug, beforeChapters);
  expect(await planned(user)).toEqual(expect.arrayContaining(dealtOf(chapter)));
});

test.each([beforeChapters, now])(
  'the former Redis lesson needs that on leases, read at %i, for its core',
  async (at) => {
    const user = await newLearner();
    const passages = ['intro', 'acquire', 'release-and-extend', 'what-can-still-go-wrong'];
    await storeEvening(user, '2026-12-20', [{ kind: 'lesson', slug: 'redis', passages, minutes: 6, outcome: 'done' }]);
    expect(await plannedOf(user, 'redis')).toEqual([
      'redis#too-short-or-too-long',
      'redis#when-the-work-takes-longer-than-the-lease',
      'redis#waiting-for-the-lock',
    ]);
    await storeLessonRead(user, 'leases', at);
    expect((await planned(user)).filter((key) => neededForCore('redis').includes(key))).toEqual([]);
  },
);

test('a step whose lesson was read and then removed stays done', async () => {
  const user = await newLearner();
  await storeEvening(user, today.date, [{ kind: 'lesson', slug: 'options', passages: ['intro', 'etcd'], minutes: 3 }]);
  await storeLessonRead(user, 'options', now);
  expect((await runningEvening(user, today)).steps).toMatchObject([{ state: 'done' }]);
});

describe('a reader of the shorter chapters', () => {
  const formerCores = {
    fencing: `intro a-paused-holder-wakes-up why-checking-the-lease-cannot-close-the-gap what-the-resource-must-do
      the-check-and-where-the-number-comes-from when-the-old-write-arrives-first`,
    scale: 'intro hot-rows flash-sales when-redis-and-the-database-disagree what-if-the-lock-service-is-down',
  };

  async function readerOf(slug, anchors) {
    const user = await newLearner();
    const step = { kind: 'lesson', slug, passages: anchors.split(/\s+/), minutes: 6, outcome: 'done' };
    await storeEvening(user, addDays(today.date, -1), [step]);
    return user;
  }

  test.each(Object.entries(formerCores))('does not get the core of %s again', async (slug, anchors) => {
    expect(await plannedOf(await readerOf(slug, anchors), slug)).toEqual([]);
  });

  test('who stopped within a core gets its new sections too', async () => {
    const user = await readerOf('scale', 'intro hot-rows');
    expect(await plannedOf(user, 'scale')).toEqual(coreOf('scale').slice(2));
  });

  test('gets the quick recall cards that a core has gained', async () => {
    const user = await readerOf('fencing', formerCores.fencing);
    const { passedOver } = await loadProgress(user, now, today);
    expect(passedOver.map(({ id }) => id)).toEqual(expect.arrayContaining(['recall-safest']));
  });

  test('can still get the rest of the lesson to which a section has moved', async () => {
    const user = await readerOf('idempotency', 'after-a-double-charge');
    const { extras } = await loadProgress(user, now, today);
    const anchors = extras
      .flatMap((one) => (one.lesson === 'incidents' ? one.passages : []))
      .map(({ anchor }) => anchor);
    expect(anchors).toEqual(expect.arrayContaining(['intro', 'when-everything-waits']));
  });
});

describe('the plan of release 00ed069', { tags: 'slow' }, () => {
  const sample = new Sqlite(':memory:').exec(readFileSync('prisma/formats/00ed069.sql', 'utf8'));
  const evenings = sample
    .prepare("SELECT date, steps FROM Evening WHERE userId LIKE 'd52e%' ORDER BY date")
    .all()
    .map(({ date, steps }) => ({ date, steps: JSON.parse(steps) }));
  const answers = sample
    .prepare("SELECT quizId, given, sureness FROM QuizAnswer WHERE userId LIKE 'd52e%'")
    .all()
    .map((row) => ({ ...row, given: JSON.parse(row.given) }));
  sample.close();
  const then = Date.UTC(2026, 11, 27, 20);
  const open = dayAt(then, 'UTC');
  const next = dayAt(open.end, 'UTC');

  async function upgraded() {
    const user = await site.newUser();
    const settings = { interview: '2027-01-07', minutes: 25, level: 'senior', zone: 'UTC', kept: [] } as const;
    await storeSettings(user, settings, Date.UTC(2026, 11, 24, 20));
    for (const one of answers) await storeAnswer(user, { ...one, id: randomUUID() }, Date.UTC(2026, 11, 24, 20));
    for (const { date, steps } of evenings) await storeEvening(user, date, steps);
    return user;
  }

  test('keeps the cores that it taught or tested, and deals the other chapters, the most asked ones whole', async () => {
    const user = await upgraded();
    const keys = await planned(user, next);
    expect(keys.filter((key) => [...coreOf('seat-14a'), ...coreOf('redis')].includes(key))).toEqual([
      // It was no part of that release’s core, and is unread.
      'redis#waiting-for-the-lock',
    ]);
    const whole = ['fencing', 'redlock-debate', 'trade-offs', 'common-mistakes'].flatMap(dealtOf);
    const cores = ['sql', 'idempotency', 'leader-election', 'sagas', 'scale'].flatMap(coreOf);
    expect([...whole, ...cores].filter((key) => !keys.includes(key))).toEqual([]);
  });

  test('shows its open evening with today’s text, and does not deal it again', async () => {
    const user = await upgraded();
    const { steps } = await runningEvening(user, open);
    expect(steps[1]).toMatchObject({ href: '/lessons/redis', passages: ['waiting-for-the-lock'], state: 'open' });
    expect(steps[2].passages).toContain('the-check-and-where-the-number-comes-from');
    for (const at of [1, 2]) await endStepAt(user, open, at, 'done', then);
    const keys = await planned(user, next);
    expect(keys).not.toContain('redis#waiting-for-the-lock');
    expect(keys.filter((key) => steps[2].passages.some((anchor) => key === `fencing#${anchor}`))).toEqual([]);
    expect(keys).toContain('fencing#when-the-old-write-arrives-first');
  });

  test('names its open lessons as they were planned, and tells the browser where their text is', async () => {
    const user = await upgraded();
    const sent = await eveningAsPlanned(user, open);
    expect(sent.steps[1]).toMatchObject({
      id: 'follow-ups',
      passages: ['intro', 'ten-thousand-clients-wait-for-that-lock'],
    });
    expect(followingMoves(sent)).toEqual(await runningEvening(user, open));
  });

  test('has a title for each lesson that was read, also for a removed one', async () => {
    const user = await upgraded();
    const finished = await finishedEvenings(user, await findSettings(user), open.date);
    const slugs = finished.flatMap(({ steps }) => steps.flatMap(({ slug }) => slug ?? []));
    expect(slugs).toContain('thirty-seconds');
    expect(slugs.filter((slug) => !namesOfCourse()[slug])).toEqual([]);
    const { steps } = await runningEvening(user, dayAt(Date.UTC(2026, 11, 24, 20), 'UTC'));
    expect(steps[1].title).toBe(`Read “${lessonBySlug('seat-14a').title}”`);
  });
});

const answer = (user, quizId, isRight, sureness, at = now) => {
  const given = questionById(quizId).quiz.options.flatMap(({ correct }, place) => (correct === isRight ? place : []));
  return storeAnswer(user, { id: randomUUID(), quizId, given: isRight ? given : given.slice(0, 1), sureness }, at);
};
const onTheRace = 'seat-14a-quiz-3';

/** Of the two questions about the first core, this learner has answered one. */
async function halfPlaced() {
  const user = await newLearner();
  await answer(user, 'use-cases-quiz-3', true, 2);
  return user;
}

const plannedOf = async (user, slug) => (await planned(user)).filter((key) => coreOf(slug).includes(key));

test('a known core is skipped, but its cards are asked, and failing one brings it back', async () => {
  const user = await halfPlaced();
  await answer(user, onTheRace, true, 2);
  expect(await plannedOf(user, 'seat-14a')).toEqual([]);
  expect(await planned(user)).toContain('seat-14a-race');
  await appendEvent(
    user,
    { id: randomUUID(), cardId: 'seat-14a-race', kind: 'grade', grade: 1, seenVersion: 'any' },
    now + 1,
  );
  expect(await plannedOf(user, 'seat-14a')).toEqual(coreOf('seat-14a'));
});

test('one known idea of several leaves its core whole, but is no longer new in an answer', async () => {
  const user = await newLearner();
  await answer(user, 'redis-quiz-release', true, 2);
  expect(await plannedOf(user, 'redis')).toEqual(coreOf('redis'));
  expect((await untaughtPoints(user)).get('redis-lock')).toHaveLength(5);
});

test('neither a guess nor a second try marks an idea as known', async () => {
  const guesser = await halfPlaced();
  const retrier = await halfPlaced();
  await answer(guesser, onTheRace, true, 1);
  await answer(retrier, onTheRace, false, 3);
  await answer(retrier, onTheRace, true, 3, now + 1);
  for (const user of [guesser, retrier]) expect(await plannedOf(user, 'seat-14a')).toEqual(coreOf('seat-14a'));
});

test('a reference lesson that was read at a lower level has not taught the folds above it', async () => {
  const user = await newLearner();
  const choose = async (level) => storeSettings(user, { ...(await findSettings(user)), level }, now);
  const fold = `zookeeper#${lessonBySlug('zookeeper').passages.find(({ depth }) => depth === 'senior').anchor}`;
  await choose('mid');
  await storeLessonRead(user, 'zookeeper', now);
  await choose('senior');
  expect(await passagesRead(user, 'senior', [])).not.toContain(fold);
  await storeLessonRead(user, 'zookeeper', now);
  expect(await passagesRead(user, 'senior', [])).toContain(fold);
});

test('every point of a question is new until the system that it is about was taught', async () => {
  const user = await newLearner();
  await storeLessonRead(user, 'redis', now);
  expect((await untaughtPoints(user)).get('kubernetes-leader')).toHaveLength(6);
});
