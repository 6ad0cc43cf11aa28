// Fits personal parameters to a learner's log, and goes back to the standard ones.
import 'server-only';
import type { FitResult } from '#lib/cards/stats/fit.ts';
import { reviewCount } from '#lib/cards/stats/series.ts';
import { findFit } from '#lib/node/store/fits.ts';
import { makeThrottle } from '../../session/throttle.ts';
import { allSeries } from './history.ts';
import { betterWeights } from './search.ts';
import { storeFit } from './store.ts';

/** In each process, since it is for the process's memory and cores. */
const maxAtOnce = 2;
let running = 0;
/**
 * A lease for each learner, in all processes. It only saves work: if a fit outlives it, the transaction that stores the
 * fit still checks every card's version.
 */
const leases = makeThrottle(2 * 60_000);

/** Refuses instead of queueing, so that presses cannot pile up. */
async function unlessBusy(userId: string, work: () => Promise<FitResult>): Promise<FitResult> {
  const key = `fit ${userId}`;
  if (running >= maxAtOnce) return { kind: 'busy' };
  running += 1;
  try {
    if (!(await leases.take(key, 1, Date.now()))) return { kind: 'busy' };
    return await work().finally(() => leases.clear(key));
  } finally {
    running -= 1;
  }
}

export function fitParameters(userId: string, now: number): Promise<FitResult> {
  return unlessBusy(userId, async () => {
    const all = await allSeries(userId);
    const found = await betterWeights(all, await findFit(userId));
    if (found.kind !== 'trained') return found;
    const { weights, lossBefore, lossAfter } = found;
    await storeFit(userId, { weights, lossBefore, lossAfter, reviews: reviewCount(all), at: now });
    return { kind: 'applied' };
  });
}

export function resetParameters(userId: string): Promise<FitResult> {
  return unlessBusy(userId, async () => {
    if (await findFit(userId)) await storeFit(userId, null);
    return { kind: 'standard' };
  });
}
