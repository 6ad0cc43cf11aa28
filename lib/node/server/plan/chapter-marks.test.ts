// What reading a chapter counts for, on a real database: in an evening, on its page, and in a chapter that is removed.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { addDays, dayAt } from '#lib/day.ts';
import { coreOf, dealtOf } from '#lib/node/course/path.ts';
import { keysReadIn } from '#lib/plan/types.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { changedLessons, storeLessonRead } from '../lessons/reading.ts';
import { readSlugs } from '../progress/progress.ts';
import { loadReadiness } from '../progress/readiness.ts';
import { endStepAt } from './end-step.fixture.ts';
import { beginEvening } from './evenings.ts';
import { loadPlan, loadProgress, storeSettings } from './plan.ts';
import { runningEvening } from './tonight.ts';

const now = Date.UTC(2027, 2, 2, 19);
const today = dayAt(now, 'UTC');
const tomorrow = dayAt(today.end, 'UTC');

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

async function learnerWith(...steps) {
  const user = await site.newUser();
  await storeSettings(
    user,
    { interview: addDays(today.date, 16), minutes: 25, level: 'senior', zone: 'UTC', kept: [] },
    now,
  );
  await beginEvening(user, today, steps, now);
  return user;
}

const reading = (slug, passages) => ({ kind: 'lesson', slug, passages, minutes: 10 });
const finish = (user) => endStepAt(user, today, 0, 'done', now);
const readingOf = async (user, slug) =>
  (await loadReadiness(user, [], now, today)).rows.find(({ id }) => id === slug).reading;
const hasMore = async (user, slug) =>
  (await loadProgress(user, now, today)).extras.some(({ lesson }) => lesson === slug);

async function plannedOf(user, slug) {
  const { tonight, later } = (await loadPlan(user, tomorrow.start, tomorrow)).plan;
  return keysReadIn([...tonight, ...later.flatMap(({ steps }) => steps)]).filter((key) => dealtOf(slug).includes(key));
}

test('an evening marks its chapter as read, and leaves the rest of the page for spare time', async () => {
  const user = await learnerWith(
    reading(
      'use-cases',
      dealtOf('use-cases').map((key) => key.split('#')[1]),
    ),
  );
  await finish(user);
  expect(await readSlugs(user)).toEqual(['use-cases']);
  expect(await readingOf(user, 'use-cases')).toBe('whole');
  expect(await hasMore(user, 'use-cases')).toBe(true);
  await beginEvening(user, tomorrow, [reading('use-cases', ['one-fact-changes'])], tomorrow.start);
  expect((await runningEvening(user, tomorrow)).steps).toMatchObject([{ state: 'open' }]);
});

test('a spare section does not hide the corrections to the rest of its chapter', async () => {
  const dealt = dealtOf('idempotency').map((key) => key.split('#')[1]);
  const user = await learnerWith(reading('idempotency', dealt));
  await endStepAt(user, today, 0, 'done', Date.UTC(2020, 0, 1));
  const corrections = await changedLessons(user);
  expect(corrections.idempotency).toBeGreaterThan(0);
  await beginEvening(user, tomorrow, [reading('idempotency', ['one-fact-changes'])], tomorrow.start);
  await endStepAt(user, tomorrow, 0, 'done', tomorrow.start);
  expect(await changedLessons(user)).toEqual(corrections);
});

test('a chapter that was marked on its page shows in Progress, and is not dealt', async () => {
  const user = await learnerWith();
  await storeLessonRead(user, 'trade-offs', now);
  expect(await readingOf(user, 'trade-offs')).toBe('whole');
  expect(await plannedOf(user, 'trade-offs')).toEqual([]);
  expect(await hasMore(user, 'trade-offs')).toBe(false);
});

describe.each([
  [
    'redlock-debate',
    'pauses-and-restarts',
    'one-lock-granted-twice what-redlock-is what-the-lock-is-for tokens clocks summarising-the-debate',
    'try-to-break-it',
  ],
  [
    'trade-offs',
    'four-properties-of-a-good-lock',
    'five-locks-one-fault latency-throughput-and-cost which-one-to-choose several-regions how-to-say-it-in-the-interview',
    'the-holder-pauses four-questions-in-this-order',
  ],
])('a plan from before the core of %s had %s', (slug, promoted, sections, further) => {
  const core = ['intro', ...sections.split(' '), 'in-30-seconds'];
  const openOf = async (user) =>
    (await loadProgress(user, now, today)).chapters.find(({ lesson }) => lesson === slug).passages;

  test('keeps that core as read, and leaves the section unread, for spare time', async () => {
    const user = await learnerWith(reading(slug, core));
    await finish(user);
    expect(await readingOf(user, slug)).toBe('core');
    const open = await openOf(user);
    expect(open.filter(({ isCore }) => isCore)).toEqual([]);
    expect(open.map(({ anchor }) => anchor)).toContain(promoted);
    const { questions } = await loadProgress(user, now, today);
    expect(questions.flatMap(({ needs }) => needs.map(({ id }) => id))).not.toContain(`${slug}#${promoted}`);
  });

  test('finishes the chapter with the sections that its whole evening had', async () => {
    const user = await learnerWith(reading(slug, [...core, promoted, ...further.split(' '), 'check-yourself']));
    await finish(user);
    expect([await readingOf(user, slug), await openOf(user)]).toEqual(['whole', []]);
  });

  test('deals the section as core to a learner who stopped just before it', async () => {
    const anchors = coreOf(slug).map((key) => key.split('#')[1]);
    const user = await learnerWith(reading(slug, anchors.slice(0, anchors.indexOf(promoted))));
    await finish(user);
    expect(await openOf(user)).toContainEqual(expect.objectContaining({ anchor: promoted, isCore: true }));
  });
});

describe('a plan from before the summaries', () => {
  const anchorsOf = (keys) =>
    keys.map((key) => key.split('#')[1]).filter((anchor) => !['in-30-seconds', 'the-holder-pauses'].includes(anchor));

  test.each([
    ['use-cases', 'the-six-cases'],
    ['trade-offs', 'design-your-own-lock-service'],
    ['redlock-debate'],
    ['common-mistakes'],
  ])('keeps the core of %s as read, and its open evening finishes the chapter', async (slug, ...former) => {
    const reader = await learnerWith({ ...reading(slug, [...anchorsOf(coreOf(slug)), ...former]), outcome: 'done' });
    expect(await readingOf(reader, slug)).toBe('core');
    const user = await learnerWith(reading(slug, [...anchorsOf(dealtOf(slug)), ...former]));
    await finish(user);
    expect(await readSlugs(user)).toEqual([slug]);
    expect(await plannedOf(user, slug)).toEqual([]);
  });
});

describe.each([
  [
    'redlock',
    'use-cases',
    'one-row-for-each-run',
    'one-lock-granted-twice the-algorithm a-lock-forgets one-row-for-each-run',
  ],
  [
    'decide',
    'trade-offs',
    'four-questions-in-this-order',
    'four-questions-in-this-order the-report the-api-and-the-data',
  ],
])('the removed chapter %s', (removed, slug, section, anchors) => {
  const step = reading(removed, ['intro', ...anchors.split(' ')]);

  async function expectOnlyTheRest(user) {
    const planned = await plannedOf(user, slug);
    expect(planned).not.toContain(`${slug}#${section}`);
    expect(planned.some((key) => coreOf(slug).includes(key))).toBe(true);
    expect(await readingOf(user, slug)).toBe('part');
  }

  test('goes on tonight in the chapter that took its place', async () => {
    const user = await learnerWith(step);
    const [shown] = (await runningEvening(user, today)).steps;
    expect(shown).toMatchObject({ state: 'open', href: `/lessons/${slug}` });
    expect(shown.passages).toEqual(expect.arrayContaining(['intro', section]));
    await finish(user);
    expect(await readingOf(user, slug)).toBe('core');
  });

  test('is not dealt again after its evening', async () => {
    await expectOnlyTheRest(await learnerWith({ ...step, outcome: 'done' }));
  });

  test('is not dealt again if it was marked as read', async () => {
    const user = await learnerWith();
    await storeLessonRead(user, removed, now);
    await expectOnlyTheRest(user);
  });
});

test.each([
  ['seat-14a', 'taking-the-money'],
  ['redis', 'waiting-for-the-lock'],
])('the core of %s stays read for a learner whose plan ended it before %s', async (slug, promoted) => {
  const anchors = coreOf(slug).map((key) => key.split('#')[1]);
  const user = await learnerWith(reading(slug, anchors.slice(0, anchors.indexOf(promoted))));
  await finish(user);
  expect(await readingOf(user, slug)).toBe('core');
});
