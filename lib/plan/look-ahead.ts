// What reviewing a card tonight is worth, given all evenings until the interview. A later review makes a memory last
// longer, but time is short on every evening, most of all on the last ones. So a second has a price: the one at which
// all cards together ask for exactly the available time. A card is worth reviewing tonight if that gains more than its
// best other evening would.
import { secondsKnown, secondsNew } from '#lib/cards/schedule/effort.ts';
import type { Memory } from '#lib/cards/schedule/schedule.ts';
import {
  emptyReviews,
  expectedAfter,
  gridSize,
  memoryAt,
  type Reviews,
  recallAfter,
  recallOf,
  rightAtFirst,
  writeFirstReview,
  writeReview,
} from './memory-grid.ts';

export type Ahead = {
  /** Evenings before the interview, tonight included. */
  readonly evenings: number;
  /** From tonight to the interview. */
  readonly days: number;
  /** For cards, on all these evenings together. */
  readonly seconds: number;
};

/** After a wrong answer the card is asked again on the same evening. */
export const secondsFor = (recall: number) => secondsKnown * (2 - recall);
/** A new card is always asked again. */
export const secondsForNew = secondsNew + secondsKnown * (2 - rightAtFirst);

/** On the last evening a second costs over twice as much as on early ones. This fades within a few evenings. */
const lastEveningExtra = 1.3;
const extraFadesIn = 1.8;

/** The highest and lowest price of a second, in cards recalled. */
const prices = { low: 1e-4, high: 3e-2, rounds: 6 };

/** The evenings considered: all near tonight and near the interview, fewer in between. */
function eveningsToLookAt(evenings: number): readonly number[] {
  const found = new Set<number>();
  for (let distance = 0; distance < evenings; distance = Math.max(distance + 1, Math.round(distance * 1.6))) {
    found.add(distance);
    found.add(evenings - 1 - distance);
  }
  return [...found].sort((one, two) => one - two);
}

/** A card, or several cards with similar memories. */
type Candidate = {
  readonly count: number;
  readonly isNew: boolean;
  /** The expected recall without further reviews. */
  readonly unreviewed: number;
  /** One for each evening considered. */
  readonly reviews: Reviews;
};

type Worth = {
  /** For each card: the recall gained by reviewing it tonight instead of on its best other evening or never. */
  readonly known: readonly number[];
  readonly fresh: number;
};

export function worthTonight(known: readonly Memory[], fresh: number, now: number, ahead: Ahead): Worth {
  const evenings = eveningsToLookAt(ahead.evenings);
  const cards = known.map((memory) => candidate(memory, now, evenings, ahead.days));
  const newCards = newCandidates(fresh, evenings);
  const future = new Future(evenings, ahead);
  let [low, high] = [Math.log(prices.low), Math.log(prices.high)];
  for (let round = 0; round < prices.rounds; round += 1) {
    const middle = (low + high) / 2;
    future.setPrice(Math.exp(middle));
    const asked = [newCards, ...cards].reduce((sum, card) => sum + card.count * future.secondsAsked(card), 0);
    if (asked > ahead.seconds) low = middle;
    else high = middle;
  }
  future.setPrice(Math.exp((low + high) / 2));
  return { known: cards.map((card) => future.gainTonight(card)), fresh: future.gainTonight(newCards) };
}

function candidate(memory: Memory, now: number, evenings: readonly number[], days: number): Candidate {
  const since = Math.max(0, (now - (memory.lastReview ?? now)) / 86_400_000);
  const reviews = emptyReviews(evenings.length);
  for (const [index, evening] of evenings.entries()) writeReview(reviews, index, memory, since + evening);
  return { count: 1, isNew: false, unreviewed: recallAfter(memory, since + days), reviews };
}

function newCandidates(count: number, evenings: readonly number[]): Candidate {
  const reviews = emptyReviews(evenings.length);
  for (const index of evenings.keys()) writeFirstReview(reviews, index);
  return { count, isNew: true, unreviewed: 0, reviews };
}

const costOf = ({ isNew, reviews }: Candidate, index: number) =>
  isNew ? secondsForNew : secondsFor(recallOf(reviews, index));

/** The value of a memory after a review on each evening, if later reviews happen whenever they pay. */
class Future {
  private readonly evenings: readonly number[];
  private readonly ahead: Ahead;
  /** For each evening and grid point. */
  private readonly values: Float64Array;
  private readonly seconds: Float64Array;
  private readonly unreviewed: Float64Array;
  private readonly prices: Float64Array;
  /** For each number of days since the last review: one entry for each grid point. */
  private readonly reviews = new Map<number, Reviews>();

  constructor(evenings: readonly number[], ahead: Ahead) {
    this.evenings = evenings;
    this.ahead = ahead;
    this.values = new Float64Array(evenings.length * gridSize);
    this.seconds = new Float64Array(evenings.length * gridSize);
    this.unreviewed = new Float64Array(evenings.length * gridSize);
    this.prices = new Float64Array(evenings.length);
    for (let point = 0; point < gridSize; point += 1) {
      const memory = memoryAt(point);
      for (const [index, evening] of evenings.entries()) {
        this.unreviewed[index * gridSize + point] = recallAfter(memory, ahead.days - evening);
        for (const later of evenings.slice(index + 1)) this.addReviewAfter(later - evening, memory, point);
      }
    }
  }

  private addReviewAfter(gap: number, memory: Memory, point: number): void {
    let reviews = this.reviews.get(gap);
    if (!reviews) {
      reviews = emptyReviews(gridSize);
      this.reviews.set(gap, reviews);
    }
    if (recallOf(reviews, point) === 0) writeReview(reviews, point, memory, gap);
  }

  /** From the last evening back to tonight: the best next review for each grid point, or none. */
  setPrice(price: number): void {
    const { evenings, values, seconds } = this;
    for (const [index, evening] of evenings.entries()) {
      const left = this.ahead.evenings - 1 - evening;
      this.prices[index] = price * (1 + lastEveningExtra * Math.exp(-left / extraFadesIn));
    }
    values.set(this.unreviewed);
    seconds.fill(0);
    for (let index = evenings.length - 1; index >= 0; index -= 1) {
      for (let next = index + 1; next < evenings.length; next += 1) {
        this.improve(index, next, this.reviews.get(evenings[next]! - evenings[index]!)!);
      }
    }
  }

  private improve(index: number, next: number, reviews: Reviews): void {
    const { values, seconds } = this;
    const price = this.prices[next]!;
    for (let point = 0; point < gridSize; point += 1) {
      const cost = secondsFor(recallOf(reviews, point));
      const value = expectedAfter(reviews, point, values, next * gridSize) - price * cost;
      if (value <= values[index * gridSize + point]!) continue;
      values[index * gridSize + point] = value;
      seconds[index * gridSize + point] = cost + expectedAfter(reviews, point, seconds, next * gridSize);
    }
  }

  private valueOf(card: Candidate, index: number): number {
    return (
      expectedAfter(card.reviews, index, this.values, index * gridSize) - this.prices[index]! * costOf(card, index)
    );
  }

  /** The best evening after tonight, or none. */
  private bestLater(card: Candidate): { readonly value: number; readonly index: number | null } {
    let best: { value: number; index: number | null } = { value: card.unreviewed, index: null };
    for (let index = 1; index < this.evenings.length; index += 1) {
      const value = this.valueOf(card, index);
      if (value > best.value) best = { value, index };
    }
    return best;
  }

  /** Until the interview, if the card is reviewed whenever that pays. */
  secondsAsked(card: Candidate): number {
    const later = this.bestLater(card);
    const index = this.valueOf(card, 0) > later.value ? 0 : later.index;
    if (index === null) return 0;
    return costOf(card, index) + expectedAfter(card.reviews, index, this.seconds, index * gridSize);
  }

  /** Tonight's own price is left out: tonight's time is fixed, and the best cards get it. */
  gainTonight(card: Candidate): number {
    return expectedAfter(card.reviews, 0, this.values, 0) - this.bestLater(card).value;
  }
}
