// Cards for missed points on a real database: which ones enter the deck, and that they then work like any card.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { mainLessons } from '#content/path.ts';
import type { Card, Depth } from '#lib/cards/card.ts';
import { addDays, dayAt } from '#lib/day.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { findAttempt, listAttempts } from '#lib/node/store/attempts.ts';
import { transact } from '#lib/node/store/database.ts';
import { next, nextFollowUpOf, no, pick, yes } from '#lib/practice/interview/interview.fixture.ts';
import { answerIdOf } from '#lib/practice/interview/own-words.ts';
import { dayMs } from '#lib/time.ts';
import { mergeGuest } from '../account/merge-guest.ts';
import { deckCards } from '../cards/deck.ts';
import { loadOpenMistakes } from '../cards/mistakes.ts';
import { appendEvent } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { fileOf, importHere } from '../merge/merge.fixture.ts';
import { loadDeck } from '../plan/due-cards.ts';
import { eveningNow } from '../plan/evenings.ts';
import { storeSettings } from '../plan/plan.ts';
import { startTonight } from '../plan/tonight.ts';
import { loadReadiness } from '../progress/readiness.ts';
import { addMissedPointCards, replaceInterview, startInterview } from './interviews.ts';
import { storeMove } from './moves.ts';
import { openInterview } from './open-attempt.ts';
import { bringPointCards } from './point-cards.ts';

const now = Date.UTC(2026, 2, 2, 19);
const today = dayAt(now, 'UTC');
const resume = 'missed-point-cron-resume';
const whichWorse = 'missed-point-cron-which-worse';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

async function newLearner(level: Depth = 'senior'): Promise<string> {
  const user = await site.newUser();
  await storeSettings(user, { interview: addDays(today.date, 21), minutes: 25, level, zone: 'UTC', kept: [] }, now);
  return user;
}

const miss = (user: string, points: readonly string[], attempt: string = randomUUID()) =>
  transact(user, (tx) => bringPointCards(tx, 'cron', points, attempt, now));
const idsOf = (deck: readonly { readonly card: Card }[] | null) => (deck ?? []).map(({ card }) => card.id);
const due = async (user: string, day = today) =>
  idsOf((await loadDeck(user, day)).cards.filter(({ memory }) => memory));
const know = (user: string, cardId: string) =>
  appendEvent(user, { id: randomUUID(), cardId, kind: 'grade', grade: 4, seenVersion: 'any' }, now);

const mistakesOf = async (user: string) => idsOf(await loadOpenMistakes(user, today)).toSorted();

function answerPoorly(user: string): Promise<string> {
  const hearing = { score: 0, points: [], mistakes: [], tooLittle: false, hasLock: true };
  return startInterview(user, { id: randomUUID(), questionId: 'cron', text: 'A lock.', seconds: 1, hearing }, now);
}

test('an abandoned answer brings no card for a point that the grader did not find', { tags: 'slow' }, async () => {
  const user = await newLearner();
  for (const slug of mainLessons) await storeLessonRead(user, slug, now);
  await answerPoorly(user);
  await transact(user, (tx) => addMissedPointCards(tx, now));
  expect(await mistakesOf(user)).toEqual([]);
});

test('each flawed pick opens its mistake at once, and a right pick opens none', { tags: 'slow' }, async () => {
  for (const isFlawed of [true, false]) {
    const user = await newLearner('staff');
    const id = await answerPoorly(user);
    for (const [at, point] of questionById('cron').points.entries()) {
      const attempt = await findAttempt(user, 'cron', id);
      const before = openInterview(attempt, 'staff');
      const way = point.ways.find(({ flaw }) => Boolean(flaw) === isFlawed).id;
      const pick = { id: randomUUID(), at: now, point: point.id, way, answerId: answerIdOf(before) };
      await replaceInterview(user, attempt, { ...before, picks: [...before.picks, pick] }, now);
      expect(await mistakesOf(user)).toHaveLength(isFlawed ? at + 1 : 0);
    }
  }
});

/** Goes through the follow-ups with right picks, and returns a way to reply to the verdict's question on `resume`. */
async function verdictOf(user: string) {
  for (const slug of mainLessons) await storeLessonRead(user, slug, now);
  const attemptId = await answerPoorly(user);
  const rubric = questionById('cron');
  let at = now;
  const send = async (move) => {
    at += 1000;
    const sent = { questionId: 'cron', attemptId, id: randomUUID(), at, move };
    return (await storeMove(user, sent, { now: at, waited: false })).interview;
  };
  let interview = await send({ kind: 'continue' });
  while (interview.stage !== 'end') {
    const { needs, whatIf, finding } = nextFollowUpOf(rubric, interview);
    interview = await send(needs === 'reply' ? { ...next, to: whatIf.gap } : pick(finding.point.id, 'right', rubric));
  }
  return send;
}

test('a No opens a mistake, which goes with its card when the No is taken back', { tags: 'slow' }, async () => {
  const user = await newLearner();
  const send = await verdictOf(user);
  const before = idsOf(await deckCards(user, today));
  for (let round = 0; round < 2; round++) {
    expect(await send(no('resume'))).toMatchObject({ cards: ['resume'] });
    expect([await mistakesOf(user), await due(user)]).toEqual([[resume], [resume]]);
    expect(await send(yes('resume', ''))).toMatchObject({ cards: [] });
    expect([await mistakesOf(user), await due(user), idsOf(await deckCards(user, today))]).toEqual([[], [], before]);
  }
});

test('a No can also be taken back after a move by data file', { tags: 'slow' }, async () => {
  const before = await newLearner();
  await (await verdictOf(before))(no('resume'));
  const user = await site.newUser();
  await importHere(user, await fileOf(before));
  expect(await mistakesOf(user)).toEqual([resume]);
  const [{ id: attemptId }] = await listAttempts(user);
  const at = now + 600_000;
  const sent = { questionId: 'cron', attemptId, id: randomUUID(), at, move: yes('resume', '') };
  await storeMove(user, sent, { now: at, waited: false });
  expect([await mistakesOf(user), await due(user), await mistakesOf(before)]).toEqual([[], [], [resume]]);
});

test('an evening that has begun does not wait for the card of a No that is taken back', { tags: 'slow' }, async () => {
  const user = await newLearner();
  const send = await verdictOf(user);
  const cardsLeft = async () => (await eveningNow(user, today)).steps.flatMap((step) => step.cardsLeft);
  await send(no('resume'));
  await startTonight(user, now + 60_000, today, []);
  expect(await cardsLeft()).toContain(resume);
  await send(yes('resume', ''));
  expect(await cardsLeft()).not.toContain(resume);
});

test.each([
  ['“Make it a card”', (user) => miss(user, ['resume'])],
  ['a flawed pick', (_, send) => send(pick('resume', 'flawed', questionById('cron')))],
])('after %s, the mistake stays when the No is taken back', { tags: 'slow' }, async (_, missAgain) => {
  const user = await newLearner();
  const send = await verdictOf(user);
  await send(no('resume'));
  await missAgain(user, send);
  await send(yes('resume', ''));
  expect([await mistakesOf(user), await due(user)]).toEqual([[resume], [resume]]);
});

test('repeating it changes nothing, but missing the point in another attempt makes its card due again', async () => {
  const user = await newLearner();
  const attempt = randomUUID();
  await miss(user, ['resume'], attempt);
  await know(user, resume);
  const before = await site.everything();
  await miss(user, ['resume'], attempt);
  expect(await site.everything()).toEqual(before);
  await appendEvent(user, { id: randomUUID(), cardId: resume, kind: 'grade', grade: 4, seenVersion: 'any' }, today.end);
  const later = dayAt(today.end + dayMs, 'UTC');
  expect(await due(user, later)).toEqual([]);
  await transact(user, (tx) => bringPointCards(tx, 'cron', ['resume'], randomUUID(), today.end + 1));
  expect(await due(user, later)).toEqual([resume]);
});

test('reading brings no such card, and tonight asks a missed point before hundreds of other new cards', {
  tags: 'slow',
}, async () => {
  const user = await newLearner();
  for (const { slug } of allLessons()) await storeLessonRead(user, slug, now);
  expect((await deckCards(user, today)).filter(({ card }) => card.practice)).toEqual([]);
  await miss(user, ['resume']);
  await startTonight(user, now, today, []);
  expect(idsOf((await loadDeck(user, today)).cards)[0]).toBe(resume);
  await know(user, resume);
  expect(await due(user)).not.toContain(resume);
});

test('a guest’s cards move to their account, and one that was set aside stays aside', async () => {
  const guest = await site.newUser();
  const account = await newLearner();
  await miss(guest, ['resume', 'which-worse']);
  await miss(account, ['resume']);
  await appendEvent(guest, { id: randomUUID(), cardId: whichWorse, kind: 'aside', seenVersion: 1 }, now);
  await mergeGuest(guest, account);
  expect(idsOf(await deckCards(account, today))).toEqual([resume, whichWorse]);
  expect(await due(account, dayAt(today.end, 'UTC'))).toEqual([resume]);
});

test('a point’s own card does not change how many cards the chapters have', async () => {
  const user = await newLearner();
  const before = await loadReadiness(user, [], now, today);
  await miss(user, ['resume']);
  await know(user, resume);
  const after = await loadReadiness(user, [], now, today);
  expect(after).toMatchObject({ cards: before.cards, recalled: 0 });
});
