// What Progress, the last morning and the cheat sheet say about a flawed answer once its mistake is closed.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { cardsLeft, startSession } from '#lib/cards/review/session-state.ts';
import { dayAt } from '#lib/day.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { findAttempt } from '#lib/node/store/attempts.ts';
import { finish, hearing, rubric, textOn } from '#lib/practice/interview/interview.fixture.ts';
import { blanksIn } from '#lib/practice/template/whole-answer.ts';
import { loadOpenMistakes } from '../cards/mistakes.ts';
import { appendEvent } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { loadDeck } from '../plan/due-cards.ts';
import { storeSettings } from '../plan/plan.ts';
import { storeAttempt } from '../practice/attempts.ts';
import { replaceInterview, startInterview } from '../practice/interviews.ts';
import { loadMarks } from './chapters.ts';
import { all, timeOn } from './history.fixture.ts';
import { loadLastMorning } from './last-morning.ts';
import { loadOverview } from './overview.ts';
import { loadSheetAnswers } from './sheet-answers.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const dayOf = (day: number) => dayAt(timeOn(day), 'UTC');
const today = dayOf(5);
const [point] = rubric.points;

async function answer(user: string, result: string, time: number): Promise<void> {
  const words = { text: textOn(...all), hearing: hearing(...all) };
  const id = await startInterview(user, { id: randomUUID(), questionId: 'booking', seconds: 60, ...words }, time);
  const attempt = await findAttempt(user, 'booking', id);
  await replaceInterview(user, attempt, finish(rubric, attempt.interview, { [point.id]: result }), time);
}

/** The history begins with a wrong pick. The other events are about the card that this has brought. */
async function screensAfter(history: string) {
  const user = await site.newUser();
  await storeLessonRead(user, 'seat-14a', timeOn(-1));
  let cardId = '';
  for (const [day, events] of history.split(' | ').entries())
    for (const [at, event] of events.split(' ').entries()) {
      const time = timeOn(day, at);
      const what = event === 'aside' ? { kind: event } : { kind: 'grade', grade: event === 'right' ? 3 : 1 };
      if (event === 'flawed' || event === 'missing') await answer(user, event, time);
      else await appendEvent(user, { id: randomUUID(), cardId, seenVersion: 'any', ...what }, time);
      cardId ||= (await loadOpenMistakes(user, dayOf(day)))[0].card.id;
    }
  await storeSettings(user, { interview: today.date, minutes: 25, level: 'senior', zone: 'UTC', kept: [] }, timeOn(0));
  const overview = await loadOverview(user, [], timeOn(5), today);
  const { looks, abilities } = await loadLastMorning(user, overview, today);
  const [{ marked, alsoMissed }] = await loadSheetAnswers(user, today);
  return {
    ...overview.answers[0],
    abilities,
    mark: (await loadMarks(user, overview, today)).chapters[0].marks.at(-1),
    isAskedFor: {
      inProgress: overview.answers[0].last.gap !== null,
      inMorning: looks.some(({ source }) => source.startsWith('From your answer')),
      onSheet: marked.length + alsoMissed.length > 0,
    },
  };
}

test.each([
  ['flawed', true],
  ['flawed right', true],
  ['flawed | right', false],
  ['flawed | wrong right', true],
  ['flawed | wrong | right', false],
  ['flawed | right | wrong', true],
  ['flawed | right | flawed', true],
  ['flawed | aside', true],
  ['missing', true],
  ['missing | right', false],
])('after “%s”, the point is still to be put right: %s', async (history, isOpen) => {
  expect((await screensAfter(history)).isAskedFor).toEqual({ inProgress: isOpen, inMorning: isOpen, onSheet: isOpen });
});

test('a closed mistake earns the flawed answer no praise, no mark and no step towards “Ready”', async () => {
  const { state, last, mark, abilities } = await screensAfter('flawed | right');
  expect(state).toBe('once');
  expect(last).toMatchObject({ shows: null, hasFlaw: true, correction: null, need: 'put-right' });
  expect(mark).toMatchObject({ fill: 0, words: 'had a flaw' });
  expect(abilities.map(({ claim }) => claim).join()).not.toMatch(/can say|sound way/);
});

test('missed blanks return in the order of their answer, and the sheet marks them until they are closed', async () => {
  const user = await site.newUser();
  const missed = ['lock', 'because', 'ttl', 'heartbeat'];
  const picks = blanksIn(questionById('leader').answers[0]).map(({ name, right, wrong }) => [
    name,
    missed.includes(name) ? `${wrong[0].id},${right.id}` : right.id,
  ]);
  const choices = Object.fromEntries(picks);
  await storeAttempt(user, { id: randomUUID(), questionId: 'leader', level: 'senior', choices, seconds: 1 }, timeOn(0));
  const { cards } = await loadDeck(user, dayOf(1));
  const ids = cardsLeft(startSession(cards, timeOn(1), dayOf(1)), timeOn(1)).map(({ id }) => id);
  expect(ids).toEqual(['lock', 'etcd-because', 'etcd-ttl', 'etcd-heartbeat'].map((id) => `missed-blank-leader-${id}`));
  const marked = async (): Promise<readonly string[]> => (await loadSheetAnswers(user, today))[0].marked;
  expect(await marked()).toEqual(missed);
  for (const cardId of ids) {
    expect(await marked()).toContain('heartbeat');
    await appendEvent(user, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'grade', grade: 3 }, timeOn(1));
  }
  expect(await marked()).toEqual([]);
});
