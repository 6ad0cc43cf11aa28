// Personal parameters, with simulated learners and the real trainer.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { fold } from '#lib/cards/schedule/fold.ts';
import { preview } from '#lib/cards/schedule/preview.fixture.ts';
import { sampleInterval } from '#lib/cards/stats/fit.ts';
import { forgetful, simulate } from '#lib/cards/stats/learner.fixture.ts';
import type { Series } from '#lib/cards/stats/series.ts';
import { database } from '#lib/node/store/database.ts';
import { findFit, findWeights } from '#lib/node/store/fits.ts';
import { findLogsIn } from '#lib/node/store/review-log.ts';
import { cardIds, storeReviews } from '#lib/node/store/reviews.fixture.ts';
import { memoryOf } from '#lib/node/store/rows.fixture.ts';
import { dayMs } from '#lib/time.ts';
import { openSite, type Site } from '../../fresh-site.fixture.ts';
import { appendEvent } from '../reviews.ts';
import { fitParameters, resetParameters } from './fit.ts';
import { betterWeights, train } from './search.ts';
import { storeFit } from './store.ts';

const now = Date.UTC(2027, 5, 20, 20);
const cardId = cardIds[0]!;
const someFit = { weights: forgetful!, reviews: 400, lossBefore: 0.5, lossAfter: 0.4, at: now };
const forgetfulLog = (reviews: number): readonly Series[] => simulate({ seed: 1, reviews, truth: forgetful }, now);

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterEach(() => vi.unstubAllEnvs());
afterAll(() => site.close());

async function learnerWith(log: readonly Series[]): Promise<string> {
  const userId = await site.newUser();
  await storeReviews(site.db, userId, log);
  return userId;
}

async function expectStatesAreFolds(userId: string): Promise<void> {
  const logs = await findLogsIn(userId, { first: '', last: '~' });
  const weights = await findWeights(userId);
  const states = await site.db.cardState.findMany({ where: { userId } });
  expect(states.map(memoryOf)).toEqual(states.map((row) => fold(row.cardId, logs.get(row.cardId)!, weights)));
}

test('a forgetful learner gets shorter intervals from one of two presses, and going back restores every row', async () => {
  const userId = await learnerWith(forgetfulLog(1_000));
  const other = await learnerWith(forgetfulLog(10));
  const before = await site.everything();
  const results = await Promise.all([fitParameters(userId, now), fitParameters(userId, now)]);
  expect(results).toEqual([{ kind: 'applied' }, { kind: 'busy' }]);
  const fit = (await findFit(userId))!;
  expect(fit.lossAfter).toBeLessThan(fit.lossBefore);
  expect(sampleInterval(fit.weights)).toBeLessThan(sampleInterval(null));
  await expectStatesAreFolds(userId);
  await expectStatesAreFolds(other);
  expect(await fitParameters(userId, now + dayMs)).toEqual({ kind: 'too-few-spaced' });
  await resetParameters(userId);
  expect(await site.everything()).toEqual(before);
});

test('400 reviews are enough, and 399 after an undo are not', async () => {
  const userId = await learnerWith(forgetfulLog(400));
  expect((await fitParameters(userId, now)).kind).toMatch(/applied|no-better/);
  await appendEvent(userId, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'undo' }, now);
  expect(await fitParameters(userId, now)).toEqual({ kind: 'too-few' });
});

test('a fit to a bad start is refused when the learner has since stopped forgetting', async () => {
  const log = forgetfulLog(1_000);
  const turn = log.flatMap(({ reviews }) => reviews.map(({ at }) => at)).sort()[750]!;
  const improved = log.map((series) => ({
    ...series,
    reviews: series.reviews.map((review) => (review.at < turn ? review : { ...review, grade: 3 as const })),
  }));
  const userId = await learnerWith(improved);
  const before = await site.everything();
  expect(await fitParameters(userId, now)).toEqual({ kind: 'no-better' });
  expect(await site.everything()).toEqual(before);
});

test('a grade is saved while the cards are folded again, and gets the new weights', async () => {
  const userId = await learnerWith(simulate({ seed: 1, reviews: 2_500, cards: 90, truth: forgetful }, now));
  const opened = await database();
  let saved: unknown;
  // After all cards are folded, and before the transaction that stores them.
  const transact = vi.spyOn(opened, 'transact').mockImplementationOnce(async (...given) => {
    transact.mockRestore();
    saved = await appendEvent(userId, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'grade', grade: 1 }, now);
    return opened.transact(...given);
  });
  await storeFit(userId, someFit);
  expect(saved).toMatchObject({ kind: 'saved' });
  expect(saved).not.toHaveProperty('memory.decay');
  await expectStatesAreFolds(userId);
});

test('with personal weights, the interval on each button is the one that is applied', async () => {
  const userId = await learnerWith(forgetfulLog(10));
  await storeFit(userId, someFit);
  const later = now + 9 * dayMs;
  for (const row of await site.db.cardState.findMany({ where: { userId } })) {
    const event = { cardId: row.cardId, seenVersion: 'any' } as const;
    for (const { grade, after } of preview(row.cardId, memoryOf(row), later, forgetful)) {
      const saved = await appendEvent(userId, { ...event, id: randomUUID(), kind: 'grade', grade }, later);
      expect(saved).toMatchObject({ memory: after });
      await appendEvent(userId, { ...event, id: randomUUID(), kind: 'undo' }, later);
    }
  }
});

test.each([
  ['all in one millisecond', 0, 3, /too-few-spaced/],
  ['always Again', dayMs, 1, /trained|no-better|failed/],
  ['always Easy', 30 * dayMs, 4, /trained|no-better|failed/],
] as const)('400 reviews of a single card, %s, get an answer', async (_, step, grade, expected) => {
  const reviews = Array.from({ length: 400 }, (_, at) => ({ at: now + at * step, grade }));
  expect((await betterWeights([{ reviews, reviewedBefore: null }], null)).kind).toMatch(expected);
});

test('a trainer that panics, or has no binary, gives a refusal', async () => {
  expect(
    await train({
      cards: [
        [
          [3, 0],
          [3, 0],
        ],
      ],
      targets: [[0, 1]],
    }),
  ).toEqual({ kind: 'failed' });
  vi.stubEnv('NAPI_RS_NATIVE_LIBRARY_PATH', './missing.node');
  expect(await betterWeights(forgetfulLog(400), null)).toEqual({ kind: 'unavailable' });
});
