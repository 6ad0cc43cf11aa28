// A seeded learner who studies every evening on the standard schedule, while their real memory follows weights of its
// own.
import { FSRS6_DEFAULT_WEIGHTS } from 'ts-fsrs/models/fsrs-6';
import { chance } from '#lib/seeded-random.ts';
import { dayMs } from '#lib/time.ts';
import {
  type GradeNumber,
  graded,
  type Memory,
  newMemory,
  retrievability,
  type Weights,
} from '../schedule/schedule.ts';
import type { DatedGrade, Series } from './series.ts';

const minute = 60_000;

/** First memories last a quarter as long, grow more slowly and fade more steeply. */
export const forgetful: Weights = FSRS6_DEFAULT_WEIGHTS.map((weight, at) => (at < 4 ? weight / 4 : weight))
  .with(8, 1.4)
  .with(20, 0.3);

type Learner = {
  readonly seed: number;
  readonly reviews: number;
  readonly truth: Weights;
  readonly cards?: number;
  readonly newPerDay?: number;
};
type Studied = { planned: Memory; real: Memory; readonly reviews: DatedGrade[] };

function gradeFor(real: Memory, at: number, draw: (below: number) => number): GradeNumber {
  const recall = real.lastReview === null ? 0.7 : retrievability(real, at);
  if (draw(10_000) >= recall * 10_000) return 1;
  return ([2, 4] as const)[draw(10)] ?? 3;
}

/** The last review is at `end`. */
export function simulate(
  { seed, reviews, truth, cards = 380, newPerDay = 20 }: Learner,
  end: number,
): readonly Series[] {
  const draw = chance(seed);
  const deck: Studied[] = Array.from({ length: cards }, (_, at) => {
    const memory = newMemory(Math.floor(at / newPerDay) * dayMs);
    return { planned: memory, real: memory, reviews: [] };
  });
  let done = 0;
  let at = 0;
  for (let evening = 0; done < reviews; evening += dayMs) {
    at = evening;
    for (const [id, card] of deck.entries()) {
      while (card.planned.due < evening + dayMs / 2 && done < reviews) {
        at += minute / 3;
        const grade = gradeFor(card.real, at, draw);
        card.planned = graded(`${id}`, card.planned, grade, at);
        card.real = graded(`${id}`, card.real, grade, at, truth);
        card.reviews.push({ at, grade });
        done += 1;
      }
    }
  }
  const moved = (review: DatedGrade): DatedGrade => ({ ...review, at: review.at + end - at });
  return deck.flatMap((card) =>
    card.reviews.length > 0 ? [{ reviews: card.reviews.map(moved), reviewedBefore: null }] : [],
  );
}
