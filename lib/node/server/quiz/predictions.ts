// What learners predicted about demos. Every prediction is stored; the caller gets from the engine whether it was
// right. The page reports a wrong one as a miss too, which brings its card.
import 'server-only';
import { transact } from '#lib/node/store/database.ts';
import { addPrediction } from '#lib/node/store/predictions.ts';
import type { Prediction } from '#lib/quiz/prediction.ts';

/** The client makes the `id`; saving it again changes nothing. */
export type NewPrediction = Prediction & { readonly correct: boolean };

type PredictionResult =
  | {
      readonly kind: 'saved';
      readonly correct: boolean;
      /** The pages of earlier releases read this key. */
      readonly brought: 0;
    }
  | { readonly kind: 'id-taken' };

export async function storePrediction(userId: string, wanted: NewPrediction, now: number): Promise<PredictionResult> {
  const { id, ...prediction } = wanted;
  return transact(userId, async (tx) => {
    const stored = await addPrediction(tx, id, { ...prediction, at: now });
    if (!stored) return { kind: 'id-taken' };
    return { kind: 'saved', correct: stored.correct, brought: 0 };
  });
}
