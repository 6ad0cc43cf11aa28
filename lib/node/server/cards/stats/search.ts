// Looks for weights that predict a learner's reviews better than the ones in use. Stores nothing.
import 'server-only';
import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import * as z from 'zod';
import type { Weights } from '#lib/cards/schedule/schedule.ts';
import { clippedWeights } from '#lib/cards/schedule/scheduler.ts';
import {
  type Comparison,
  compare,
  cutoffOf,
  type FitRefusal,
  minReviews,
  type RecallTrial,
  type TrainingSet,
  trainingSet,
  trialsOf,
} from '#lib/cards/stats/fit.ts';
import { reviewCount, type Series } from '#lib/cards/stats/series.ts';
import { giveWay, givingWay } from '#lib/node/give-way.ts';

type Trained = { readonly kind: 'trained'; readonly weights: readonly number[] };
type InUse = { readonly weights: Weights; readonly at: number } | null;

const maxTrainingMs = 60_000;
const trainerOutput = z.array(z.number()).length(21).nullable();

/** The weights are clamped as the scheduler clamps them. */
export async function train(set: TrainingSet): Promise<Trained | FitRefusal> {
  const script = path.join(/* turbopackIgnore: true */ process.cwd(), 'dist', 'trainer.js');
  try {
    const run = promisify(execFile)(process.execPath, [script], { timeout: maxTrainingMs });
    // The pipe breaks if the trainer dies early, which `run` reports.
    run.child.stdin?.on('error', () => {}).end(JSON.stringify(set));
    const weights = trainerOutput.parse(JSON.parse((await run).stdout));
    return weights ? { kind: 'trained', weights: clippedWeights(weights) } : { kind: 'unavailable' };
  } catch {
    return { kind: 'failed' };
  }
}

/** Lets other requests run in between. */
async function replay(all: readonly Series[], weights: Weights): Promise<readonly (readonly RecallTrial[])[]> {
  const trials: (readonly RecallTrial[])[] = [];
  for await (const series of givingWay(all)) trials.push(trialsOf(series, weights));
  return trials;
}

export async function betterWeights(
  all: readonly Series[],
  inUse: InUse,
): Promise<(Trained & Comparison) | FitRefusal> {
  if (reviewCount(all) < minReviews) return { kind: 'too-few' };
  const before = await replay(all, inUse?.weights ?? null);
  await giveWay();
  const cutoff = cutoffOf(before, inUse?.at ?? null);
  if (cutoff === null) return { kind: 'too-few-spaced' };
  await giveWay();
  const set = trainingSet(before, cutoff);
  await giveWay();
  const trained = await train(set);
  if (trained.kind !== 'trained') return trained;
  const after = await replay(all, trained.weights);
  await giveWay();
  const comparison = compare(before, after, cutoff);
  return comparison.isBetter ? { ...trained, ...comparison } : { kind: 'no-better' };
}
