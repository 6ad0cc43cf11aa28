// Tonight's evening on a real database: planned, begun, left and continued, and visible only to its learner.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { addDays, dayAt } from '#lib/day.ts';
import { pathLessons } from '#lib/node/course/path.ts';
import { listEvenings } from '#lib/node/store/evenings.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { currentStep, minutesLeft, type ShownEvening } from '#lib/plan/shown.ts';
import { emptyBlanks } from '#lib/practice/template/template.ts';
import { mergeGuest } from '../account/merge-guest.ts';
import { appendEvent } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { storeAttempt, storeTicks } from '../practice/attempts.ts';
import { readSlugs } from '../progress/progress.ts';
import { endStep } from './evenings.ts';
import { loadPlan, storeSettings } from './plan.ts';
import { eveningToPlan, loadTonight, replanTonight, runningEvening, startTonight } from './tonight.ts';

const zone = 'Europe/Berlin';
const now = Date.UTC(2026, 2, 2, 19);
const today = dayAt(now, zone);
const tomorrow = dayAt(now + 86_400_000, zone);
const levels = [{ id: 'unlocked-seat', title: 'The unlocked seat', minutes: 4 }];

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

describe('the settings', () => {
  test('are saved as the learner chose them, and replaced by the next choice', async () => {
    const user = await newLearner();
    await storeSettings(
      user,
      { interview: null, minutes: 40, level: 'mid', zone: 'Asia/Tokyo', kept: ['redlock'] },
      now,
    );
    expect(await findSettings(user)).toEqual({
      interview: null,
      minutes: 40,
      level: 'mid',
      zone: 'Asia/Tokyo',
      kept: ['redlock'],
    });
    expect(await findSettings(await site.newUser())).toBeNull();
  });

  test('a lesson that the learner keeps comes first', async () => {
    const user = await newLearner();
    const settings = (await findSettings(user))!;
    await storeSettings(user, { ...settings, kept: ['redlock'] }, now);
    const { plan } = await loadPlan(user, now, today);
    expect(plan.tonight.find((step) => step.kind === 'lesson')).toMatchObject({ slug: 'redlock' });
  });
});

describe('a guest’s plan and evenings', () => {
  test('move to the account that they sign in to, if it has none of its own', async () => {
    const [guest, account, busy] = [await newLearner(), await site.newUser(), await newLearner(null)];
    await startTonight(guest, now, today, levels);
    const [settings, evenings] = [await findSettings(guest), await listEvenings(guest)];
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
    const planned = await loadTonight(user, now, today, levels);
    expect(planned.begun).toBe(false);
    expect(stepAt(planned.evening)).toMatchObject({ kind: 'lesson', id: 'seat-14a', href: '/lessons/seat-14a' });
    const begun = await startTonight(user, now, today, levels);
    expect(begun).toEqual(planned.evening);
    expect(await startTonight(user, now + 1, today, levels)).toEqual(begun);
    expect((await loadTonight(user, now, today, levels)).begun).toBe(true);
    expect(await runningEvening(user, tomorrow, levels)).toBeNull();
  });

  test('includes work outside the plan: a lesson read, a card graded, an answer saved', async () => {
    const user = await newLearner();
    const cards = pathLessons()[0]!.cards.slice(0, 2);
    for (const card of cards) {
      const event = { id: randomUUID(), cardId: card.id, kind: 'bring', seenVersion: 'any' } as const;
      await appendEvent(user, event, now - 1);
    }
    const begun = await startTonight(user, now, today, levels);
    expect(begun.steps.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['cards', 'lesson', 'answer']));
    const [evening] = await listEvenings(user);
    const asked = evening!.steps.flatMap((step) => (step.kind === 'cards' ? step.cards : []));
    const first = cards.map(({ id }) => id).find((id) => asked.includes(id))!;
    const easy = { kind: 'grade', grade: 4, seenVersion: 'any' } as const;
    await appendEvent(user, { ...easy, id: randomUUID(), cardId: first }, now + 10_000);
    const half = await runningEvening(user, today, levels);
    const step = half?.steps.find(({ kind }) => kind === 'cards');
    expect(step?.state).toBe('open');
    expect(step?.done).toBeCloseTo(1 / asked.length);
    expect(minutesLeft(half!)).toBeLessThanOrEqual(minutesLeft(begun));
    for (const id of asked)
      if (id !== first) await appendEvent(user, { ...easy, id: randomUUID(), cardId: id }, now + 20_000);
    for (const step of begun.steps) {
      if (step.kind === 'lesson') await storeLessonRead(user, step.id, now + 30_000);
      const attempt = { id: randomUUID(), questionId: step.id, blanks: { ...emptyBlanks, reason: 'So.' }, seconds: 60 };
      if (step.kind === 'answer') await storeAttempt(user, attempt, now + 40_000);
    }
    const { evening: over } = await loadTonight(user, now + 50_000, today, levels);
    expect(over.steps.filter(({ kind, state }) => kind !== 'level' && state !== 'done')).toEqual([]);
  });

  test('ends a step once: repeating that, even with another outcome, changes nothing', async () => {
    const user = await newLearner();
    const begun = await startTonight(user, now, today, levels);
    const at = begun.steps.findIndex(({ kind }) => kind === 'lesson');
    const end = (outcome: 'done' | 'moved') => endStep(user, { date: today.date, at, outcome }, now + 1);
    expect(await end('done')).toEqual({ kind: 'saved' });
    const after = await runningEvening(user, today, levels);
    expect(await end('moved')).toEqual({ kind: 'saved' });
    expect(await runningEvening(user, today, levels)).toEqual(after);
    expect(after?.steps[at]).toMatchObject({ state: 'done' });
    expect(await readSlugs(user)).toEqual(['seat-14a']);
  });

  test('gets shorter when the learner chooses fewer minutes, and counts what is already done', async () => {
    const user = await newLearner();
    const settings = (await findSettings(user))!;
    await storeSettings(user, { ...settings, minutes: 60 }, now);
    const begun = await startTonight(user, now, today, levels);
    const choose = async (minutes: number) => {
      await storeSettings(user, { ...settings, minutes }, now + 2);
      await replanTonight(user, now + 2, today, levels);
      return loadTonight(user, now + 3, today, levels);
    };
    expect((await choose(40)).begun, 'nothing was done, so it is planned again').toBe(false);
    await startTonight(user, now, today, levels);
    const at = begun.steps.findIndex(({ kind }) => kind === 'lesson');
    await endStep(user, { date: today.date, at, outcome: 'done' }, now + 1);
    const { evening } = await choose(25);
    const done = evening.steps.filter(({ state }) => state === 'done');
    expect(done.map(({ id }) => id)).toEqual([begun.steps[at]!.id]);
    expect(minutesLeft(evening) + done[0]!.minutes).toBeLessThanOrEqual(29);
    expect(minutesLeft(evening)).toBeGreaterThan(5);
    expect(currentStep((await choose(10)).evening), 'ten minutes were spent').toBe(-1);
    expect(await eveningToPlan(user, now + 4, today)).toEqual({ now: today.end, day: tomorrow });
    expect(currentStep((await choose(10)).evening), 'what is over stays over').toBe(-1);
    await storeSettings(user, { ...settings, minutes: 25 }, now + 5);
    await replanTonight(user, now + 5, today, levels, { hasMoreMinutes: true });
    const { evening: longer } = await loadTonight(user, now + 6, today, levels);
    expect(minutesLeft(longer), 'until more minutes are asked for').toBeGreaterThan(5);
    expect(await eveningToPlan(user, now + 6, today)).toEqual({ now: now + 6, day: today });
  });

  test('does not bring back a step that is postponed while the plan is saved', async () => {
    const user = await newLearner();
    const { steps } = await startTonight(user, now, today, levels);
    const at = steps.findIndex(({ kind }) => kind === 'lesson');
    await Promise.all([
      replanTonight(user, now, today, levels),
      endStep(user, { date: today.date, at, outcome: 'moved' }, now),
    ]);
    const { evening } = await loadTonight(user, now, today, levels);
    expect(evening.steps.filter(({ id }) => id === steps[at].id).map(({ state }) => state)).toEqual(['moved']);
  });

  test('keeps postponed steps postponed, and counts the cards that were asked, when the plan is saved again', async () => {
    const user = await newLearner();
    const settings = (await findSettings(user))!;
    for (const { id } of pathLessons()[0]!.cards.slice(0, 4)) {
      await appendEvent(user, { id: randomUUID(), cardId: id, kind: 'bring', seenVersion: 'any' }, now - 1);
    }
    await storeLessonRead(user, 'seat-14a', now - 1);
    const begun = await startTonight(user, now, today, levels);
    const answer = begun.steps.findIndex(({ kind }) => kind === 'answer');
    await endStep(user, { date: today.date, at: answer, outcome: 'moved' }, now + 1);
    const [evening] = await listEvenings(user);
    const asked = evening!.steps.flatMap((step) => (step.kind === 'cards' ? step.cards : [])).slice(0, 4);
    for (const cardId of asked) {
      await appendEvent(user, { id: randomUUID(), cardId, kind: 'grade', grade: 4, seenVersion: 'any' }, now + 2);
    }
    const save = async (minutes: number) => {
      await storeSettings(user, { ...settings, minutes }, now + 3);
      await replanTonight(user, now + 3, today, levels);
      return (await loadTonight(user, now + 3, today, levels)).evening;
    };
    const once = await save(40);
    const same = once.steps.filter(({ id }) => id === begun.steps[answer]!.id);
    expect(same.map(({ state }) => state)).toEqual(['moved']);
    expect(minutesLeft(await save(40))).toBeLessThanOrEqual(minutesLeft(once) + 1);
  });

  test('says that the learner can answer a question only if their answer had most of its points', async () => {
    const user = await newLearner();
    const begun = await startTonight(user, now, today, levels);
    const { id, about } = begun.steps.find(({ kind }) => kind === 'answer')!;
    const answer = async (ticked: number[]) => {
      const attempt = { id: randomUUID(), questionId: id, blanks: { ...emptyBlanks, reason: 'So.' }, seconds: 60 };
      await storeAttempt(user, attempt, now + 1 + ticked.length);
      await storeTicks(user, { id: attempt.id, questionId: attempt.questionId, ticked: ticked }, Date.now());
      return (await runningEvening(user, today, levels))?.steps.find((step) => step.id === id);
    };
    expect(await answer([])).toMatchObject({ state: 'done', isLearnt: false });
    expect(await answer([0, 1, 2, 3])).toMatchObject({ about, isLearnt: true });
  });

  test('refuses unknown steps and dates, and other users', async () => {
    const user = await newLearner();
    const begun = await startTonight(user, now, today, levels);
    const stranger = await site.newUser();
    const first = { date: today.date, at: 0, outcome: 'done' } as const;
    expect(await endStep(user, { ...first, at: begun.steps.length }, now)).toEqual({ kind: 'no-such-step' });
    expect(await endStep(user, { ...first, date: tomorrow.date }, now)).toEqual({ kind: 'no-such-step' });
    expect(await endStep(stranger, first, now)).toEqual({ kind: 'no-such-step' });
    expect(await listEvenings(stranger)).toEqual([]);
  });

  test('continues with more steps when it is over, and tomorrow resumes an interrupted lesson', async () => {
    const user = await site.newUser();
    await storeSettings(user, { interview: null, minutes: 10, level: 'staff', zone, kept: [] }, now);
    const begun = await startTonight(user, now, today, levels);
    const broken = begun.steps.find(({ kind }) => kind === 'lesson');
    expect(broken?.until, 'ten minutes are too few for a whole lesson').not.toBeNull();
    for (const at of begun.steps.keys()) await endStep(user, { date: today.date, at, outcome: 'done' }, now + 1);
    const over = await loadTonight(user, now + 2, today, levels);
    expect(currentStep(over.evening)).toBe(-1);
    expect(over.tomorrow?.tonight.find((step) => step.kind === 'lesson')).toMatchObject({
      slug: 'seat-14a',
      from: broken?.until,
    });
    const more = await startTonight(user, now + 3, today, levels);
    expect(more, 'what the page offers is what begins').toEqual(over.more);
    expect(more.steps.length).toBeGreaterThan(begun.steps.length);
    expect(more.steps.slice(0, begun.steps.length).map(({ state }) => state)).toEqual(begun.steps.map(() => 'done'));
  });
});
