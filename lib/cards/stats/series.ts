// The grades of a card in order of time, which is all that the statistics and the fit need of its log.
import type { GradeNumber } from '../schedule/schedule.ts';

export type Review = { readonly at: number; readonly grade: GradeNumber };

export type Series = {
  readonly reviews: readonly Review[];
  /** For a card that was imported without its history: its last review in the other program. */
  readonly reviewedBefore: number | null;
};

/** A grade, or an imported memory with its last review. */
export type Entry = readonly [at: number, grade: GradeNumber | null, lastReview: number | null];

/** One series, and another one each time that an import made the card new again. */
export function seriesOf(entries: readonly Entry[]): readonly Series[] {
  const all: { reviews: Review[]; reviewedBefore: number | null }[] = [{ reviews: [], reviewedBefore: null }];
  for (const [at, grade, lastReview] of entries) {
    const { reviews } = all.at(-1)!;
    if (grade !== null) reviews.push({ at, grade });
    else if (lastReview === null || reviews.length === 0) all.push({ reviews: [], reviewedBefore: lastReview });
  }
  return all.filter(({ reviews }) => reviews.length > 0);
}

export const reviewCount = (all: readonly Series[]): number =>
  all.reduce((sum, { reviews }) => sum + reviews.length, 0);
