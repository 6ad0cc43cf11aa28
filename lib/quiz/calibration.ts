// How well a learner's certainty matches their results: the share of right answers among guesses, fairly sure and
// certain ones. Only the first prediction for each question counts, in a demo or a quiz, because afterwards the learner
// knows the answer.

import { uniqueBy } from '#lib/lists.ts';
import { type StatedSureness, type Sureness, statedSurenesses } from './sureness.ts';

export type Predicted = {
  /** The same for every prediction of one question about one demo. */
  readonly key: string;
  readonly sureness: Sureness;
  readonly correct: boolean;
  readonly at: number;
};

export type Calibrated = {
  readonly sureness: StatedSureness;
  /** Whether each counted prediction came true, oldest first. */
  readonly came: readonly boolean[];
};

/** The same, said afterwards. */
export const surenessThen: Readonly<Record<StatedSureness, string>> = {
  1: 'You guessed',
  2: 'You were fairly sure',
  3: 'You were certain',
};

/** With fewer predictions a share means nothing. */
export const minPredictions = 3;

/** The first prediction for each question, oldest first. */
export function firstOfEach<P extends Predicted>(predictions: readonly P[]): readonly P[] {
  const oldestFirst = predictions.toSorted((one, two) => one.at - two.at);
  return uniqueBy(oldestFirst, ({ key }) => key);
}

/** One row for each sureness, also for those without predictions. */
export function calibrationOf(predictions: readonly Predicted[]): readonly Calibrated[] {
  const counted = firstOfEach(predictions);
  return statedSurenesses.map((sureness) => ({
    sureness,
    came: counted.filter((one) => one.sureness === sureness).map(({ correct }) => correct),
  }));
}

const rightOf = ({ came }: Calibrated) => came.filter(Boolean).length;
const shareOf = (row: Calibrated) => rightOf(row) / row.came.length;

export function rowWords({ came }: Calibrated): string {
  if (came.length === 0) return 'none yet';
  return `${came.filter(Boolean).length} of ${came.length} right`;
}

/** One or two sentences about the rows, which claim no more than so few predictions allow. */
export function advice(rows: readonly Calibrated[]): string {
  const [guess, fairly, certain] = statedSurenesses.map((sureness) => rows.find((row) => row.sureness === sureness));
  if (certain && certain.came.length >= minPredictions) {
    const words = `When you were certain, you were right ${rightOf(certain)} of ${certain.came.length} times.`;
    if (shareOf(certain) < 0.75)
      return `${words} Before you commit to an answer, ask yourself what would prove it wrong.`;
    if (fairly && fairly.came.length >= minPredictions && shareOf(fairly) >= shareOf(certain)) {
      return `${words} You did just as well when you were fairly sure, so give those answers with more confidence.`;
    }
    return `${words} You can trust your confidence.`;
  }
  if (guess && guess.came.length >= minPredictions && shareOf(guess) >= 0.75) {
    return `Your guesses were right ${rightOf(guess)} of ${guess.came.length} times. You know more than you think.`;
  }
  return 'Not enough answers yet.';
}
