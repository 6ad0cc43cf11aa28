// What the last morning claims, and which goals a plan shows, on a real database.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { readInCore, recalledByCard } from '#content/abilities.ts';
import { mainLessons, placement } from '#content/path.ts';
import { questionPrefix } from '#lib/cards/card.ts';
import { dayAt } from '#lib/day.ts';
import { cardById } from '#lib/node/course/cards.ts';
import { coreOf } from '#lib/node/course/path.ts';
import { transact } from '#lib/node/store/database.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { addQuizAnswer } from '#lib/node/store/quiz-answers.ts';
import { summary } from '#lib/plan/types.ts';
import { rubric } from '#lib/practice/interview/interview.fixture.ts';
import { appendEvent, bringMissedCards } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { beginEvening } from '../plan/evenings.ts';
import type { Habits } from '../plan/learner/learner.fixture.ts';
import { liveEvening, signedIn } from '../plan/learner/life.fixture.ts';
import { storeSettings } from '../plan/plan.ts';
import { loadTonight, wholePlan } from '../plan/tonight.ts';
import { storeInterview } from '../practice/answers.fixture.ts';
import { loadMarks } from './chapters.ts';
import { interviews, learnerAfter, timeOn } from './history.fixture.ts';
import { loadLastMorning } from './last-morning.ts';
import { loadOverview } from './overview.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const dayOf = (day: number) => dayAt(timeOn(day), 'UTC');
const planUntil = (user: string, interview: number, minutes = 25, from = 0) =>
  storeSettings(
    user,
    { interview: dayOf(interview).date, minutes, level: 'senior', zone: 'UTC', kept: [] },
    timeOn(from),
  );

async function screensOn(user: string, day: number) {
  const now = timeOn(day, -12);
  const today = dayOf(day);
  const { coming } = await wholePlan(user, await findSettings(user), await loadTonight(user, now, today));
  const overview = await loadOverview(user, coming, now, today);
  const morning = await loadLastMorning(user, overview, today);
  const claims = morning?.abilities.map(({ claim }) => claim);
  return { ...(await loadMarks(user, overview, today)), ...overview, morning, claims, looks: morning?.looks };
}

async function morningOf(user: string) {
  await planUntil(user, 5);
  return screensOn(user, 5);
}

const grade = (user: string, cardId: string, given: 1 | 3, day: number) =>
  appendEvent(user, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'grade', grade: given }, timeOn(day));

const said = 'You can say how to sell each seat once.';
const picked = 'You have picked a sound way to sell each seat once.';
const practised = 'You have practised with 1 interview question.';

test('every chapter has a phrase, and every phrase for a card has its card', () => {
  expect(Object.keys(readInCore).toSorted()).toEqual(mainLessons.toSorted());
  expect(Object.keys(recalledByCard).filter((id) => !cardById(id))).toEqual([]);
});

test.each([
  ['good', [said, practised]],
  ['flawed | good', [said, practised]],
  ['good | good | aloud', [said, practised]],
  ['aloud', [picked, practised]],
  ['no-design', [picked, practised]],
  ['good | good | flawed', [practised]],
  ['good | left-flawed', [practised]],
  ['flaw-found', [practised]],
  ['flawed-untaught', [practised]],
  ['repaired', [practised]],
  ['other', [practised]],
  ['said-yes', [practised]],
  ['template', ['You have practised with the answer template.']],
  ['unchecked', []],
])('after “%s”, the morning claims %j', async (history, claims) => {
  expect((await morningOf(await learnerAfter(site, history))).claims).toEqual(claims);
});

test('a point that is missed after a sound answer takes the claim back', async () => {
  const user = await learnerAfter(site, 'good');
  await transact(user, (tx) =>
    bringMissedCards(tx, [`practice-booking-${rubric.points[0].id}`], randomUUID(), timeOn(2)),
  );
  expect((await morningOf(user)).claims).toEqual([practised]);
});

test('a flawed mock ends the claim for a ready question, and is named with its cure', async () => {
  const user = await learnerAfter(site, 'good | good');
  const mock = { setting: 'seats', prompt: 'Sell seats.', facts: [], change: {}, wizardHref: '/wizard' };
  await storeInterview(user, 'booking', timeOn(4), { ...interviews.flawed, mock });
  const { claims, looks } = await morningOf(user);
  expect(claims).toEqual(['You have practised with 1 interview question and a mock interview.']);
  expect(looks[0]).toMatchObject({
    source: 'From your mock interview: Sell each seat once',
    answer: rubric.points[0].advice,
    flaw: expect.stringContaining(rubric.points[0].ways.find(({ flaw }) => flaw).flaw),
  });
});

test('a flaw comes first, then the card that was missed on the most days, which is not called recalled', async () => {
  const user = await learnerAfter(site, 'flawed');
  for (const day of [0, 1, 2]) await grade(user, 'recall-fencing-token', 1, day);
  await grade(user, 'recall-safest', 1, 3);
  for (const day of [2, 3]) await grade(user, 'recall-redlock', 3, day);
  const { claims, looks } = await morningOf(user);
  expect(claims).toContain('You have recalled what Redlock is.');
  expect(looks.map(({ source, question }) => [source, question])).toEqual([
    ['From your answer: Sell each seat once', rubric.points[0].ask],
    ['Missed on 3 days', 'What is a fencing token?'],
    ['From your mistakes', 'What is the safest distributed lock?'],
  ]);
});

test.each([
  ['knew', false],
  ['knew knew', false],
  ['knew | knew', true],
  ['missed | knew', true],
  ['knew | knew | missed knew', false],
  ['knew | read knew', false],
  ['knew | dealt knew', false],
  ['dealt knew | knew', true],
])('after “%s”, a card is called recalled: %s', async (history, isRecalled) => {
  const user = await site.newUser();
  const { id, lesson, heading } = cardById('recall-redlock');
  const step = { kind: 'lesson', slug: lesson, passages: [heading], minutes: 5 } as const;
  for (const [day, events] of history.split(' | ').entries())
    for (const event of events.split(' ')) {
      if (event === 'read') await storeLessonRead(user, lesson, timeOn(day));
      else if (event === 'dealt') await beginEvening(user, dayOf(day), [step], timeOn(day));
      else await grade(user, id, event === 'knew' ? 3 : 1, day);
    }
  const recalled = {
    claim: 'You have recalled what Redlock is.',
    evidence: 'You knew 1 card on a later day than you learned it.',
  };
  const { abilities } = (await morningOf(user)).morning;
  expect(abilities.filter(({ claim }) => /recalled|knew/.test(claim))).toEqual(isRecalled ? [recalled] : []);
});

test('a missed question is named by its topic, and takes back the praise for a card of its section', async () => {
  const user = await site.newUser();
  for (const day of [2, 3]) for (const id of ['recall-safest', 'recall-redlock']) await grade(user, id, 3, day);
  const missed = ['quiz-jepsen-etcd-quiz-safest', 'point-which-lock-renewal'].map((id) => questionPrefix + id);
  await transact(user, (tx) => bringMissedCards(tx, missed, randomUUID(), timeOn(4)));
  const { claims, looks } = await morningOf(user);
  expect(claims).toContain('You have recalled what Redlock is.');
  expect(looks.map(({ question }) => question)).toEqual(
    expect.arrayContaining(['Would a better lock help?', expect.stringMatching(/How do you set the lock’s TTL\?$/)]),
  );
});

test('a learner without work gets no praise and three essentials, and one who knows those gets summaries', async () => {
  const user = await site.newUser();
  const ids = Object.keys(recalledByCard);
  const { claims, looks } = await morningOf(user);
  expect(claims).toEqual([]);
  expect(looks.map(({ answer }) => answer)).toEqual(ids.slice(0, 3).map((id) => cardById(id).answer));
  for (const day of [3, 4]) for (const id of ids) await grade(user, id, 3, day);
  expect((await screensOn(user, 5)).looks.map(({ href }) => href.split('#')[1])).toEqual(Array(3).fill(summary));
});

test('a core and a summary count under their own names, and a core that was skipped is not called read', async () => {
  const user = await site.newUser();
  const done = { kind: 'lesson', minutes: 5, outcome: 'done' };
  const core = { ...done, slug: 'fencing', passages: coreOf('fencing').map((key) => key.split('#')[1]) };
  await beginEvening(user, dayOf(0), [core, { ...done, slug: 'trade-offs', passages: [summary] }], timeOn(0));
  for (const { quiz } of placement)
    await transact(user, (tx) =>
      addQuizAnswer(tx, randomUUID(), { quizId: quiz, given: [0], correct: true, sureness: 3, at: timeOn(1) }),
    );
  const { readWords, morning, chapters } = await morningOf(user);
  expect(chapters.map(({ status }) => status)).toEqual(
    expect.arrayContaining(['Core read', 'Summary read', 'Core skipped']),
  );
  expect(readWords).toBe('1 chapter core and 1 summary read');
  expect(morning.abilities[0]).toEqual({
    claim: 'You have read how a fencing token stops a paused holder.',
    evidence: 'Also the summary of “Implementation trade-offs”.',
  });
});

describe('a learner who follows the plan', { tags: 'slow' }, () => {
  async function learnerOf(evenings: number, minutes: number, missed: readonly number[] = [], habits: Habits = {}) {
    const user = await site.newUser();
    await planUntil(user, evenings, minutes);
    const learner = await signedIn(user, timeOn(0), { isFlawless: true, types: true, ...habits });
    for (let day = 0; day < evenings; day += 1) if (!missed.includes(day)) await liveEvening(learner, timeOn(day));
    return screensOn(user, evenings);
  }

  test.each([
    [1, 30, /^1 chapter core and 3 summaries read$/],
    [1, 60, /cores and \d summar(y|ies) read$/],
    [1, 120, /cores and \d summar(y|ies) read$/],
    [7, 25, /cores read$/],
  ])('of %i × %i minutes is told what they have read, and of no goal or task', async (evenings, minutes, words) => {
    const { readWords, readsAll, claims, looks, chapters } = await learnerOf(evenings, minutes);
    expect(readsAll).toBe(false);
    expect(readWords).toMatch(words);
    expect(readWords).not.toMatch(/ of |\b0/);
    expect(claims.join()).toContain('how a fencing token stops a paused holder');
    expect(looks).toHaveLength(3);
    expect(JSON.stringify(chapters)).not.toMatch(/min left|Review cards|more to answer|Answer (its|again)/);
  });

  test('but misses a weekend is praised only for the sound answers', async () => {
    const habits = { flawed: ['booking', 'leader', 'cron'], missedCards: ['recall-fencing-token'] };
    const { claims, looks, answers, mistakes } = await learnerOf(14, 25, [5, 6], habits);
    // The mock's question is drawn for each learner, and may be named first.
    expect(claims[0]).toMatch(/^You can say how to .*choose a lock.*build a lock on one Redis/);
    expect(claims.join()).not.toMatch(/sell each seat|elect one|nightly job|what a fencing token is/);
    const sources = looks.map(({ source }) => source);
    expect(sources).toContainEqual(expect.stringMatching(/^Missed on \d+ days$/));
    // The plan has brought the other flaws back as questions, and the learner has closed those mistakes.
    const open = answers.filter(({ question }) => mistakes.some(({ card }) => card.practice === question.id));
    expect(open.length).toBeLessThan(answers.filter(({ last }) => last.hasFlaw).length);
    const titles = sources.flatMap((source) => source.match(/^From your (?:answer|mock interview): (.*)/)?.[1] ?? []);
    expect(titles.toSorted()).toEqual(open.map(({ question }) => question.title).toSorted());
  });
});

test('all chapters are a goal only while the plan reaches them, and the things to look at wait for the day', async () => {
  const user = await learnerAfter(site, 'read');
  await planUntil(user, 21);
  expect(await screensOn(user, 0)).toMatchObject({ readWords: '1 of 12 chapters read', morning: null });
  expect(await screensOn(user, 18)).toMatchObject({ readWords: '1 chapter read', morning: null });
  expect(await screensOn(user, 20)).toMatchObject({
    claims: ['You have read how one write settles a race.'],
    looks: [],
  });
});
