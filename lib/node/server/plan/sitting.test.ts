// A newcomer's hour, on a real database.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { depths } from '#lib/cards/card.ts';
import { addDays, dayAt } from '#lib/day.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { keysReadIn } from '#lib/plan/types.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { endStepAt } from './end-step.fixture.ts';
import { loadEnding } from './ending.ts';
import { findOpenAnswer } from './evenings.ts';
import { loadPlan, storeSettings } from './plan.ts';
import { untaughtPoints } from './taught.ts';
import { loadTonight, morningLessonsOf, runningEvening, startTonight } from './tonight.ts';

const now = Date.UTC(2027, 2, 2, 19);
const today = dayAt(now, 'UTC');
const tomorrow = dayAt(today.end, 'UTC');

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

test.each(depths)(
  'at the level %s, the last task is “Which lock?” with every point taught, the evening ends on it, and the morning has no reading',
  { tags: 'slow' },
  async (level) => {
    const user = await site.newUser();
    await storeSettings(user, { interview: addDays(today.date, 1), minutes: 60, level, zone: 'UTC', kept: [] }, now);
    await startTonight(user, now, today);
    expect(morningLessonsOf(await loadTonight(user, now, today))).toEqual([]);
    const { steps } = await runningEvening(user, today);
    expect(steps.slice(-3).map(({ kind }) => kind)).toEqual(['answer', 'cards', 'sheet']);
    expect((await untaughtPoints(user)).get('which-lock')).not.toEqual([]);
    for (const at of steps.slice(0, -3).keys()) await endStepAt(user, today, at, 'done', now);
    expect(await findOpenAnswer(user, 'which-lock', today)).toEqual({
      kind: 'answer',
      question: 'which-lock',
      minutes: 7,
    });
    expect((await untaughtPoints(user)).get('which-lock')).toEqual([]);
    for (const at of [3, 2, 1]) await endStepAt(user, today, steps.length - at, 'done', now);
    expect((await loadEnding(user, today, [])).results[0].question).toBe(questionById('which-lock').asks);
    const { plan } = await loadPlan(user, tomorrow.start + 1, tomorrow);
    expect(keysReadIn(plan.tonight)).toEqual([]);
  },
);

test('a newcomer is not told to continue a chapter', { tags: 'slow' }, async () => {
  const user = await site.newUser();
  const settings = { interview: addDays(today.date, 1), minutes: 60, level: 'senior', zone: 'UTC', kept: [] };
  await storeSettings(user, settings, now);
  const { evening } = await loadTonight(user, now, today);
  const verbs = evening.steps.flatMap(({ kind, title }) => (kind === 'lesson' ? title.split(' ')[0] : []));
  expect(verbs).toEqual(Array(7).fill('Read'));
});
