// Fits personal parameters to a learner's log, and goes back to the standard ones.
import 'server-only';
import type { FitResult } from '#lib/cards/stats/fit.ts';
import { reviewCount } from '#lib/cards/stats/series.ts';
import { findFit } from '#lib/node/store/fits.ts';
import { allSeries } from './history.ts';
import { betterWeights } from './search.ts';
import { storeFit } from './store.ts';

const maxAtOnce = 2;
/** The learners whose parameters are being changed. One process serves the site. */
const running = new Set<string>();

/** Refuses instead of queueing, so that presses cannot pile up. */
async function unlessBusy(userId: string, work: () => Promise<FitResult>): Promise<FitResult> {
  if (running.has(userId) || running.size >= maxAtOnce) return { kind: 'busy' };
  running.add(userId);
  return work().finally(() => running.delete(userId));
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
