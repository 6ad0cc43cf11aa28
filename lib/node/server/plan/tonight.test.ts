// Tonight's evening on a real database: planned, begun, left and continued, and visible only to its learner.
// @module-tag slow

import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { addDays, dayAt } from '#lib/day.ts';
import { pathLessons } from '#lib/node/course/path.ts';
import { transact } from '#lib/node/store/database.ts';
import { saveDrafts } from '#lib/node/store/drafts.ts';
import { listEvenings } from '#lib/node/store/evenings.ts';
import { saveFirstPass, saveFirstReview } from '#lib/node/store/exercise-work.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { currentStep, minutesLeft, type ShownEvening } from '#lib/plan/shown.ts';
import { lessonsIn, type Step } from '#lib/plan/types.ts';
import { begin } from '#lib/practice/interview/interview.fixture.ts';
import { dayMs } from '#lib/time.ts';
import { mergeGuest } from '../account/merge-guest.ts';
import { appendEvent } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { storeInterview } from '../practice/answers.fixture.ts';
import { storeAttempt } from '../practice/attempts.ts';
import { readSlugs } from '../progress/progress.ts';
import { withRequest } from '../request/this-request.ts';
import { loadDeck } from './due-cards.ts';
import { endShownStep, endStepAt } from './end-step.fixture.ts';
import { endStep } from './end-step.ts';
import { beginEvening } from './evenings.ts';
import { finishedEvenings } from './history.ts';
import { loadPlan, storeEnding, storeSettings } from './plan.ts';
import {
  eveningToPlan,
  loadTonight,
  morningLessonsOf,
  replanTonight,
  runningEvening,
  startTonight,
} from './tonight.ts';

const zone = 'Europe/Berlin';
const now = Date.UTC(2027, 2, 2, 19);
const today = dayAt(now, zone);
const tomorrow = dayAt(now + dayMs, zone);

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

async function newLearner(interview: string | null = addDays(today.date, 21)): Promise<string> {
  const user = await site.newUser();
  await storeSettings(user, { interview, minutes: 25, level: 'senior', zone, kept: [] }, now);
  return user;
}

const stepAt = (evening: ShownEvening) => evening.steps[currentStep(evening)];

test('after a chapter is read, tonight’s plan is no longer the one that was kept, and equals a fresh one', async () => {
  const opened = (user: string) =>
    withRequest({ address: '', isReadOnly: true }, async () => (await loadTonight(user, now, today)).plan);
  const user = await newLearner();
  const before = await opened(user);
  await storeLessonRead(user, 'seat-14a', now);
  const fresh = await newLearner();
  await storeLessonRead(fresh, 'seat-14a', now);
  expect(await opened(user)).toEqual(await opened(fresh));
  expect(await opened(user)).not.toEqual(before);
});

test('the chapters that are announced for the morning are those that it deals, also after the last evening', async () => {
  const user = await site.newUser();
  await storeSettings(
    user,
    { interview: tomorrow.date, minutes: 10, level: 'senior', zone, kept: [] },
    now - 3 * dayMs,
  );
  await storeLessonRead(user, 'sagas', now - dayMs);
  const announced = async () => morningLessonsOf(await loadTonight(user, now, today));
  const before = await announced();
  for (const at of (await startTonight(user, now, today)).steps.keys()) await endStepAt(user, today, at, 'done', now);
  const dealt = lessonsIn((await loadTonight(user, tomorrow.start, tomorrow)).steps);
  expect(dealt).not.toEqual([]);
  expect([before, await announced()]).toEqual([dealt, dealt]);
});

test('a step that is over claims no success', async () => {
  const user = await newLearner();
  const steps: Step[] = [
    { kind: 'answer', question: 'booking', minutes: 5 },
    { kind: 'exercise', exercise: 'ticket-sale', minutes: 5 },
  ];
  await beginEvening(user, today, steps, now);
  for (const at of steps.keys()) await endStepAt(user, today, at, 'done', now);
  expect((await runningEvening(user, today)).steps.map(({ title }) => title)).toEqual([
    'Practised the answer',
    'Looked for the bug',
  ]);
});

test('the time left counts the place in the lesson, and ignores a damaged one', async () => {
  const user = await newLearner();
  const begun = await startTonight(user, now, today);
  async function leftWith(value: string): Promise<number> {
    await transact(user, (tx) => saveDrafts(tx, [{ name: 'place.seat-14a', writer: 'latest', at: now, value }]));
    return minutesLeft((await loadTonight(user, now, today)).evening);
  }
  expect(await leftWith('{"heading":"check-yourself"}')).toBeLessThan(minutesLeft(begun) - begun.steps[0].minutes / 2);
  for (const odd of ['{', '7', '{"heading":"intro","offset":-9}']) expect(await leftWith(odd)).toBe(minutesLeft(begun));
});

test('an answer that is under way stays the next step when the plan changes', async () => {
  const user = await newLearner();
  await startTonight(user, now, today);
  await endStepAt(user, today, 0, 'done', now);
  await storeInterview(user, 'booking', now + 1, begin());
  await storeSettings(user, { ...(await findSettings(user))!, minutes: 60 }, now + 2);
  await replanTonight(user, now + 2, today);
  const evening = (await runningEvening(user, today))!;
  expect(evening.steps.filter(({ id }) => id === 'booking')).toEqual([stepAt(evening)]);
});

describe('the settings', () => {
  test('are saved as the learner chose them, and replaced by the next choice', async () => {
    const user = await newLearner();
    await storeSettings(
      user,
      { interview: null, minutes: 40, level: 'mid', zone: 'Asia/Tokyo', kept: ['redlock-debate'] },
      now,
    );
    expect(await findSettings(user)).toEqual({
      interview: null,
      minutes: 40,
      level: 'mid',
      zone: 'Asia/Tokyo',
      kept: ['redlock-debate'],
      startedOn: today.date,
      outcome: null,
      isStopped: false,
    });
    expect(await findSettings(await site.newUser())).toBeNull();
  });

  test('a lesson that the learner keeps is planned, however short the time', async () => {
    const user = await newLearner(addDays(today.date, 2));
    const leftOut = async () => (await loadPlan(user, now, today)).plan.leftOut.lessons;
    expect(await leftOut()).toContain('sagas');
    await storeSettings(user, { ...(await findSettings(user))!, kept: ['sagas'] }, now);
    expect(await leftOut()).not.toContain('sagas');
  });

  test('keep the first day of a plan that is changed, and begin a new one after the interview', async () => {
    const user = await newLearner(addDays(today.date, 3));
    const changeOn = async (day: number) => {
      await storeSettings(
        user,
        { ...(await findSettings(user))!, interview: addDays(today.date, day + 3) },
        now + day * dayMs,
      );
      return (await findSettings(user))!.startedOn;
    };
    expect([await changeOn(1), await changeOn(9)]).toEqual([today.date, addDays(today.date, 9)]);
  });

  test('begin a plan of one sitting when the interview moves to tomorrow, and the morning has what it missed', async () => {
    const user = await newLearner();
    const then = tomorrow.start + 1;
    const interview = dayAt(tomorrow.end, zone);
    await storeLessonRead(user, 'seat-14a', now);
    await storeSettings(user, { ...(await findSettings(user))!, interview: interview.date, minutes: 180 }, then);
    const begun = await startTonight(user, then, tomorrow);
    // The chapter was read on its page, without its essential cards.
    const opening = begun.steps.slice(0, 4).map(({ kind, id }) => id || kind);
    expect(opening).toEqual(['cards', 'booking', 'redis', 'redis-lock']);
    expect(minutesLeft(begun)).toBeGreaterThan(150);
    const { evening: morning } = await loadTonight(user, interview.start + 1, interview);
    expect(morning.steps.map(({ kind, id }) => id || kind)).toEqual(['cards', 'redis', 'fencing', 'sheet']);
    await storeEnding(user, 'well', false, interview.date, interview.start + 2);
    expect(await findSettings(user)).toMatchObject({ interview: null, minutes: 25 });
  });

  test.each([25, 60])(
    'give the sitting on the eve of a longer plan of %i minutes whose evening is over',
    async (minutes) => {
      const user = await site.newUser();
      const settings = { interview: tomorrow.date, minutes, level: 'senior', zone, kept: [] } as const;
      await storeSettings(user, settings, now - 11 * dayMs);
      for (const { slug } of pathLessons().slice(0, 2)) await storeLessonRead(user, slug, now - dayMs);
      await beginEvening(user, today, [{ kind: 'wizard', minutes }], now);
      await endStepAt(user, today, 0, 'done', now);
      await storeSettings(user, { ...settings, minutes: 60 }, now + 1);
      await replanTonight(user, now + 1, today);
      const { evening, plan } = await loadTonight(user, now + 2, today);
      expect(plan.tonight.find(({ kind }) => kind === 'lesson')).toMatchObject({ slug: pathLessons()[2].slug });
      expect(minutesLeft(evening)).toBeGreaterThan(45);
    },
  );

  test('do not keep the hours of a sitting for each evening, after the interview or when it is put off', async () => {
    const goesOn = await newLearner(addDays(today.date, 2));
    const putsOff = await newLearner(addDays(today.date, 2));
    const sitting = { ...(await findSettings(goesOn))!, minutes: 180 };
    for (const user of [goesOn, putsOff]) await storeSettings(user, sitting, tomorrow.start + 1);
    await storeEnding(goesOn, 'well', false, sitting.interview!, tomorrow.end + 1);
    await storeSettings(putsOff, { ...sitting, interview: addDays(today.date, 9) }, tomorrow.start + 2);
    for (const user of [goesOn, putsOff]) expect(await findSettings(user)).toMatchObject({ minutes: 25 });
  });

  test('end only after the interview: stopped, nothing is planned; going on, there is no date', async () => {
    const early = await newLearner();
    const stops = await newLearner(today.date);
    const goesOn = await newLearner(today.date);
    await storeEnding(early, 'well', true, today.date, now);
    await storeEnding(stops, 'well', true, today.date, now);
    await storeEnding(goesOn, 'badly', false, today.date, now);
    expect(await findSettings(early)).toMatchObject({ outcome: null, isStopped: false });
    expect((await loadPlan(stops, now, tomorrow)).plan.tonight).toEqual([]);
    expect(await findSettings(goesOn)).toMatchObject({ interview: null, outcome: 'badly', isStopped: false });
  });
});

describe('a guest’s plan and evenings', () => {
  test('move to the account that they sign in to, if it has none of its own', async () => {
    const guest = await newLearner();
    const account = await site.newUser();
    const busy = await newLearner(null);
    await startTonight(guest, now, today);
    const settings = await findSettings(guest);
    const evenings = await listEvenings(guest);
    await mergeGuest(guest, account);
    expect(await findSettings(account)).toEqual(settings);
    expect(await listEvenings(account)).toEqual(evenings);
    const own = await findSettings(busy);
    const other = await newLearner();
    await mergeGuest(other, busy);
    expect(await findSettings(busy)).toEqual(own);
  });
});

describe('an evening', () => {
  test('is planned again until it is begun, and then keeps its steps', async () => {
    const user = await newLearner();
    const planned = await loadTonight(user, now, today);
    expect(planned.begun).toBe(false);
    expect(stepAt(planned.evening)).toMatchObject({ kind: 'lesson', id: 'seat-14a', href: '/lessons/seat-14a' });
    const begun = await startTonight(user, now, today);
    expect(begun).toEqual(planned.evening);
    expect(await startTonight(user, now + 1, today)).toEqual(begun);
    expect((await loadTonight(user, now, today)).begun).toBe(true);
    expect(await runningEvening(user, tomorrow)).toBeNull();
  });

  test('includes work outside the plan: a lesson read, a card graded, an answer saved', async () => {
    const user = await newLearner();
    const cards = pathLessons()[0]!.cards.slice(0, 2);
    for (const card of cards) {
      const event = { id: randomUUID(), cardId: card.id, kind: 'bring', seenVersion: 'any' } as const;
      await appendEvent(user, event, now - 1);
    }
    const begun = await startTonight(user, now, today);
    expect(begun.steps.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['cards', 'lesson', 'answer']));
    const [evening] = await listEvenings(user);
    const asked = evening!.steps.flatMap((step) => (step.kind === 'cards' ? step.cards : []));
    const first = cards.map(({ id }) => id).find((id) => asked.includes(id))!;
    const easy = { kind: 'grade', grade: 4, seenVersion: 'any' } as const;
    await appendEvent(user, { ...easy, id: randomUUID(), cardId: first }, now + 10_000);
    const half = await runningEvening(user, today);
    const step = half?.steps.find(({ kind }) => kind === 'cards');
    expect(step?.state).toBe('open');
    expect(step?.done).toBeCloseTo(1 / asked.length);
    expect(minutesLeft(half!)).toBeLessThanOrEqual(minutesLeft(begun));
    for (const id of asked)
      if (id !== first) await appendEvent(user, { ...easy, id: randomUUID(), cardId: id }, now + 20_000);
    for (const step of begun.steps) {
      if (step.kind === 'lesson') await storeLessonRead(user, step.id, now + 30_000);
      const attempt = {
        id: randomUUID(),
        questionId: step.id,
        level: 'senior' as const,
        choices: { lock: 'etcd' },
        seconds: 60,
      };
      if (step.kind === 'answer') await storeAttempt(user, attempt, now + 40_000);
    }
    const { evening: over } = await loadTonight(user, now + 50_000, today);
    expect(over.steps.filter(({ kind, state }) => kind !== 'level' && state !== 'done')).toEqual([]);
  });

  test('ends a step once: repeating that, even with another outcome, changes nothing', async () => {
    const user = await newLearner();
    const begun = await startTonight(user, now, today);
    const at = begun.steps.findIndex(({ kind }) => kind === 'lesson');
    const end = (outcome: 'done' | 'moved') => endShownStep(user, begun, at, outcome, now + 1);
    expect(await end('done')).toEqual({ kind: 'saved' });
    const after = await runningEvening(user, today);
    expect(await end('moved')).toEqual({ kind: 'saved' });
    expect(await runningEvening(user, today)).toEqual(after);
    expect(after?.steps[at]).toMatchObject({ state: 'done' });
    expect(await readSlugs(user)).toEqual(['seat-14a']);
  });

  test('of 15 minutes leaves a chapter unread at its break, and tomorrow has the rest and the answer', async () => {
    const user = await site.newUser();
    await storeSettings(user, { interview: null, minutes: 15, level: 'mid', zone, kept: [] }, now);
    await startTonight(user, now, today);
    await endStepAt(user, today, 0, 'done', now + 1);
    expect(await readSlugs(user)).toEqual([]);
    const { evening } = await loadTonight(user, tomorrow.start + 1, tomorrow);
    expect(evening.steps.map(({ title }) => title.split(' ')[0])).toEqual(['Recall', 'Continue', 'Answer']);
  });

  test('that is saved again after its chapter keeps the answer, and begins no other chapter', async () => {
    const user = await newLearner(addDays(today.date, 14));
    await startTonight(user, now, today);
    await endStepAt(user, today, 0, 'done', now + 1);
    await replanTonight(user, now + 2, today);
    const { steps } = (await runningEvening(user, today))!;
    expect(steps.flatMap(({ id }) => id || [])).toEqual(['seat-14a', 'booking', 'in-process']);
  });

  test('gets shorter when the learner chooses fewer minutes, and counts what is already done', async () => {
    const user = await newLearner();
    const settings = (await findSettings(user))!;
    await storeSettings(user, { ...settings, minutes: 60 }, now);
    const begun = await startTonight(user, now, today);
    const choose = async (minutes: number) => {
      await storeSettings(user, { ...settings, minutes }, now + 2);
      await replanTonight(user, now + 2, today);
      return loadTonight(user, now + 3, today);
    };
    expect((await choose(40)).begun, 'nothing was done, so it is planned again').toBe(false);
    await startTonight(user, now, today);
    const at = begun.steps.findIndex(({ kind }) => kind === 'lesson');
    await endStepAt(user, today, at, 'done', now + 1);
    const { evening } = await choose(25);
    const done = evening.steps.filter(({ state }) => state === 'done');
    expect(done.map(({ id }) => id)).toEqual([begun.steps[at]!.id]);
    expect(minutesLeft(evening) + done[0]!.minutes).toBeLessThanOrEqual(29);
    expect(minutesLeft(evening)).toBeGreaterThan(5);
    expect(currentStep((await choose(10)).evening), 'ten minutes were spent').toBe(-1);
    expect(await eveningToPlan(user, now + 4, today)).toEqual({ now: today.end, day: tomorrow });
    expect(currentStep((await choose(10)).evening), 'what is over stays over').toBe(-1);
    await storeSettings(user, { ...settings, minutes: 25 }, now + 5);
    await replanTonight(user, now + 5, today, { hasMoreMinutes: true });
    const { evening: longer } = await loadTonight(user, now + 6, today);
    expect(minutesLeft(longer), 'until more minutes are asked for').toBeGreaterThan(5);
    expect(await eveningToPlan(user, now + 6, today)).toEqual({ now: now + 6, day: today });
  });

  test('does not bring back a step that is postponed while the plan is saved', async () => {
    const user = await newLearner();
    const begun = await startTonight(user, now, today);
    const { steps } = begun;
    const at = steps.findIndex(({ kind }) => kind === 'lesson');
    await Promise.all([replanTonight(user, now, today), endShownStep(user, begun, at, 'moved', now)]);
    const { evening } = await loadTonight(user, now, today);
    expect(evening.steps.filter(({ id }) => id === steps[at].id).map(({ state }) => state)).toEqual(['moved']);
  });

  test('keeps postponed steps postponed, and counts the cards that were asked, when the plan is saved again', async () => {
    const user = await newLearner();
    const settings = (await findSettings(user))!;
    for (const { id } of pathLessons()[0]!.cards.slice(0, 4)) {
      await appendEvent(user, { id: randomUUID(), cardId: id, kind: 'bring', seenVersion: 'any' }, now - 1);
    }
    const begun = await startTonight(user, now, today);
    const answer = begun.steps.findIndex(({ kind }) => kind === 'answer');
    await endStepAt(user, today, answer, 'moved', now + 1);
    const [evening] = await listEvenings(user);
    const asked = evening!.steps.flatMap((step) => (step.kind === 'cards' ? step.cards : [])).slice(0, 4);
    for (const cardId of asked) {
      await appendEvent(user, { id: randomUUID(), cardId, kind: 'grade', grade: 4, seenVersion: 'any' }, now + 2);
    }
    const save = async (minutes: number) => {
      await storeSettings(user, { ...settings, minutes }, now + 3);
      await replanTonight(user, now + 3, today);
      return (await loadTonight(user, now + 3, today)).evening;
    };
    const once = await save(40);
    const same = once.steps.filter(({ id }) => id === begun.steps[answer]!.id);
    expect(same.map(({ state }) => state)).toEqual(['moved']);
    expect(minutesLeft(await save(40))).toBeLessThanOrEqual(minutesLeft(once) + 1);
  });

  test('leaves the coming evenings free of the steps that it still has', async () => {
    const user = await newLearner(addDays(today.date, 14));
    await startTonight(user, now, today);
    await endStepAt(user, today, 0, 'done', now);
    await storeLessonRead(user, 'redis', now);
    const { steps, plan } = await loadTonight(user, now, today);
    const namesIn = (all) =>
      all.flatMap(
        ({ slug, passages, cards, level }) => passages?.map((anchor) => `${slug}#${anchor}`) ?? cards ?? level ?? [],
      );
    const tomorrow = namesIn(plan.later[0].steps);
    expect(tomorrow).toContain(`${pathLessons()[2].slug}#intro`);
    expect(namesIn(steps).filter((name) => tomorrow.includes(name))).toEqual([]);
  });

  test('asks a card that was passed over in its chapter on the next day, but no extra of the chapter', async () => {
    const user = await newLearner();
    const { cards } = pathLessons()[0]!;
    const [passedOver, ...graded] = cards.filter(({ core }) => core).map(({ id }) => id);
    await startTonight(user, now, today);
    for (const cardId of graded)
      await appendEvent(user, { id: randomUUID(), cardId, kind: 'grade', grade: 3, seenVersion: 'any' }, now + 1);
    await endStepAt(user, today, 0, 'done', now + 2);
    expect((await loadDeck(user, today)).cards).toEqual([]);
    const asked = (await loadDeck(user, tomorrow)).cards.map(({ card }) => card.id);
    expect(asked.toSorted()).toEqual([passedOver, ...graded].toSorted());
    expect(asked.length).toBeLessThan(cards.length);
  });

  test('does not ask the cards of a chapter that was put off, and has the chapter tomorrow', async () => {
    const user = await newLearner();
    await startTonight(user, now, today);
    await endStepAt(user, today, 0, 'moved', now);
    const { evening } = await loadTonight(user, tomorrow.start + 1, tomorrow);
    expect(evening.steps.map(({ id }) => id)).toEqual(['seat-14a', 'booking', 'in-process']);
  });

  test('stays ticked off if the work of its day ended it, without a press of its last button', async () => {
    const user = await newLearner();
    await beginEvening(user, today, [{ kind: 'cards', cards: ['seat-14a-race'], minutes: 1 }], now);
    const finished = async () => finishedEvenings(user, (await findSettings(user))!, tomorrow.date);
    expect(await finished()).toEqual([]);
    await appendEvent(
      user,
      { id: randomUUID(), cardId: 'seat-14a-race', kind: 'grade', grade: 4, seenVersion: 'any' },
      now + 1,
    );
    expect(await finished()).toMatchObject([{ date: today.date }]);
  });

  test('refuses a released page’s index for unknown steps and dates, and for other users', async () => {
    const user = await newLearner();
    const begun = await startTonight(user, now, today);
    const stranger = await site.newUser();
    const first = { date: today.date, at: 0, outcome: 'done' } as const;
    expect(await endStep(user, { ...first, at: begun.steps.length }, now)).toEqual({ kind: 'no-such-step' });
    expect(await endStep(user, { ...first, date: tomorrow.date }, now)).toEqual({ kind: 'no-such-step' });
    expect(await endStep(stranger, first, now)).toEqual({ kind: 'no-such-step' });
    expect(await listEvenings(stranger)).toEqual([]);
  });

  test('continues with more steps when it is over, and tomorrow resumes an interrupted lesson', async () => {
    const user = await site.newUser();
    await storeSettings(user, { interview: null, minutes: 5, level: 'staff', zone, kept: [] }, now);
    const begun = await startTonight(user, now, today);
    const broken = begun.steps.find(({ kind }) => kind === 'lesson');
    for (const at of begun.steps.keys()) await endStepAt(user, today, at, 'done', now + 1);
    const over = await loadTonight(user, now + 2, today);
    expect(currentStep(over.evening)).toBe(-1);
    const rest = over.tomorrow?.tonight.find((step) => step.kind === 'lesson');
    expect(rest.slug).toBe('seat-14a');
    expect(rest.passages.filter((anchor) => broken.passages.includes(anchor))).toEqual([]);
    expect(await startTonight(user, now + 3, today, { mayAdd: false }), 'a stale Continue').toEqual(over.evening);
    const more = await startTonight(user, now + 3, today);
    expect(more, 'what the page offers is what begins').toEqual(over.more);
    expect(more.steps.length).toBeGreaterThan(begun.steps.length);
    expect(more.steps.slice(0, begun.steps.length).map(({ state }) => state)).toEqual(begun.steps.map(() => 'done'));
  });
});

describe('an exercise', () => {
  const exercise = 'ticket-sale';
  const steps = [
    { kind: 'exercise', exercise, minutes: 5 },
    { kind: 'wizard', minutes: 3 },
  ] as const;
  const review = (user: string) => transact(user, (tx) => saveFirstReview(tx, exercise, false, now));
  const states = async (user: string) => (await runningEvening(user, today))?.steps.map(({ state }) => state);
  async function isPlanned(user: string, options = {}): Promise<boolean> {
    const { tonight, later } = (await loadPlan(user, now, today, options)).plan;
    return [...tonight, ...later.flatMap(({ steps }) => steps)].some((step) => step.exercise === exercise);
  }

  test('stays open after its review, and ends with a pass', async () => {
    const user = await newLearner();
    await beginEvening(user, today, steps, now);
    await review(user);
    expect(stepAt((await runningEvening(user, today))!)).toMatchObject({ href: `/practice/code/${exercise}` });
    await transact(user, (tx) => saveFirstPass(tx, exercise, now));
    expect(await states(user)).toEqual(['done', 'open']);
    const finished = await finishedEvenings(user, (await findSettings(user))!, tomorrow.date);
    expect(finished).toEqual([{ date: today.date, steps: [steps[0]] }]);
  });

  test('that was reviewed is done when the learner skips the repair, and is not planned again', async () => {
    const user = await newLearner();
    await beginEvening(user, today, steps, now);
    await endStepAt(user, today, 0, 'moved', now);
    expect([await states(user), await isPlanned(user)]).toEqual([['moved', 'open'], true]);
    await review(user);
    expect([await states(user), await isPlanned(user)]).toEqual([['done', 'open'], false]);
  });

  test('that was put off twice is not planned again', async () => {
    const user = await newLearner();
    for (const day of [today, tomorrow]) {
      await beginEvening(user, day, steps, now);
      await endStepAt(user, day, 0, 'moved', now);
    }
    expect(await isPlanned(user)).toBe(false);
  });

  test('waits for its lesson, and is not planned twice while tonight has it', async () => {
    const user = await newLearner();
    expect(await isPlanned(user, { moved: [{ kind: 'lesson', slug: 'redis', passages: [], minutes: 1 }] })).toBe(false);
    expect(await isPlanned(user, { open: steps })).toBe(false);
    expect(await isPlanned(user, { open: [{ ...steps[0], exercise: 'payout-batch' }] })).toBe(true);
  });
});
