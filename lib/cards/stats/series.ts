// The grades of a card in order of time, which is all that the statistics and the fit need of its log.
import { type CardEvent, effectiveEvents, historyOf, withLapsesAsAgain } from '../schedule/fold.ts';
import type { GradeNumber, Weights } from '../schedule/schedule.ts';

/** `isBeforeStudy`: a miss outside Cards, before the card's first grade. Only that grade brings it into a series. */
export type DatedGrade = { readonly at: number; readonly grade: GradeNumber; readonly isBeforeStudy?: true };

export type Series = {
  readonly reviews: readonly DatedGrade[];
  /** For a card that was imported without its history: its last review in the other program. */
  readonly reviewedBefore: number | null;
};

/** Folding is slow, and the thousands of cards of an imported deck have no miss. */
function eventsOf(log: readonly CardEvent[], weights: Weights): readonly CardEvent[] {
  if (log.every(({ kind }) => kind !== 'miss')) return effectiveEvents(log);
  return withLapsesAsAgain(historyOf('', log, weights)).map(({ event }) => event);
}

/** One series, and another one each time that an import made the card new again. */
export function seriesOf(log: readonly CardEvent[], weights: Weights = null): readonly Series[] {
  const all: { reviews: DatedGrade[]; reviewedBefore: number | null }[] = [{ reviews: [], reviewedBefore: null }];
  const studiedAt = log.reduce(
    (first, { kind, at }) => (kind === 'miss' || kind === 'bring' ? first : Math.min(first, at)),
    Infinity,
  );
  for (const event of eventsOf(log, weights)) {
    const { reviews } = all.at(-1)!;
    if (event.kind === 'grade')
      reviews.push({ at: event.at, grade: event.grade, ...(event.at < studiedAt && { isBeforeStudy: true }) });
    if (event.kind !== 'set') continue;
    const { lastReview } = event.memory;
    if (lastReview === null || reviews.length === 0) all.push({ reviews: [], reviewedBefore: lastReview });
  }
  return all.filter(({ reviews }) => reviews.length > 0);
}

export const reviewCount = (all: readonly Series[]): number =>
  all.reduce((sum, { reviews }) => sum + reviews.length, 0);
