// Trains the weights of FSRS. Reads a TrainingSet as JSON and prints the weights, or null if the trainer has no binary
// for this machine. It runs as a process of its own, because a panic in the native trainer aborts the process and
// cannot be caught.
import 'server-only';
import { json } from 'node:stream/consumers';
import type { TrainingSet } from '#lib/cards/stats/fit.ts';

const { cards, targets } = (await json(process.stdin)) as TrainingSet;
const binding = await import('@open-spaced-repetition/binding').catch(() => null);

function train({
  computeParameters,
  FSRSBindingItem,
  FSRSBindingReview,
}: NonNullable<typeof binding>): Promise<number[]> {
  const reviews = cards.map((card) => card.map(([grade, days]) => new FSRSBindingReview(grade, days)));
  const items = targets.map(([card, review]) => new FSRSBindingItem(reviews[card]!.slice(0, review + 1)));
  // `timeout` is how often the trainer checks whether it has finished, in milliseconds.
  return computeParameters(items, { enableShortTerm: true, numRelearningSteps: 1, timeout: 10 });
}

process.stdout.write(JSON.stringify(binding && (await train(binding))));
