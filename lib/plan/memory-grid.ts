// A lookup table for what a review does to a memory. Planning many evenings asks this several hundred thousand times,
// too often for the scheduler. The scheduler fills the table once.
import { graded, type Memory, newMemory, retrievability } from '#lib/cards/schedule/schedule.ts';

const dayMs = 86_400_000;

// A memory is a grid point: stability in logarithmic steps, difficulty in even ones.
const stabilities = 14;
const weakest = Math.log(0.08);
const stabilityStep = (Math.log(400) - weakest) / (stabilities - 1);
const difficulties = 4;
const difficultyStep = 9 / (difficulties - 1);
export const gridSize = stabilities * difficulties;

/** Days between two reviews: 1, 2, 4 and so on up to 512. */
const gaps = Array.from({ length: 10 }, (_, index) => 2 ** index);

const inside = (value: number, size: number) => Math.max(0, Math.min(size - 1.000001, value));
const columnOf = (stability: number) =>
  inside((Math.log(Math.max(stability, 1e-3)) - weakest) / stabilityStep, stabilities);
const rowOf = (difficulty: number) => inside((difficulty - 1) / difficultyStep, difficulties);

/** The memory at a grid point, last reviewed at time 0. */
export function memoryAt(point: number): Memory {
  const stability = Math.exp(weakest + Math.floor(point / difficulties) * stabilityStep);
  const difficulty = 1 + (point % difficulties) * difficultyStep;
  return { ...newMemory(0), stability, difficulty, reps: 3, state: 2, lastReview: 0 };
}

/** Interpolates between four neighbouring values: `at` is the first, the shares say how far to go right and down. */
function between(values: Float64Array, at: number, right: number, down: number): number {
  const one = values[at]! + down * (values[at + 1]! - values[at]!);
  const two = values[at + difficulties]! + down * (values[at + difficulties + 1]! - values[at + difficulties]!);
  return one + right * (two - one);
}

/** The grid column and row after Good and after Again, for each gap and point. */
type Table = readonly [Float64Array, Float64Array, Float64Array, Float64Array];
let table: Table | undefined;

function filled(): Table {
  const empty = () => new Float64Array(gaps.length * gridSize);
  const parts: Table = [empty(), empty(), empty(), empty()];
  for (const [index, days] of gaps.entries()) {
    for (let point = 0; point < gridSize; point += 1) {
      const memory = memoryAt(point);
      const good = graded('', memory, 3, days * dayMs);
      const again = graded('', memory, 1, days * dayMs);
      const places = [
        columnOf(good.stability),
        rowOf(good.difficulty),
        columnOf(again.stability),
        rowOf(again.difficulty),
      ];
      for (const [part, place] of places.entries()) parts[part]![index * gridSize + point] = place;
    }
  }
  return parts;
}

/**
 * Reviews as plain numbers, seven for each: the chance of a right answer, and the places after Good and after Again. A
 * place is a grid point and the shares to interpolate to the right and down.
 */
export type Reviews = Float64Array;
const fields = 7;
export const emptyReviews = (count: number): Reviews => new Float64Array(count * fields);
export const recallOf = (reviews: Reviews, index: number) => reviews[index * fields]!;

function writePlace(reviews: Reviews, at: number, column: number, row: number): void {
  reviews[at] = Math.floor(column) * difficulties + Math.floor(row);
  reviews[at + 1] = column % 1;
  reviews[at + 2] = row % 1;
}

/** A second review within this part of a day hardly strengthens a memory. */
const sameDay = 0.5;

function writeReviewNow(reviews: Reviews, at: number, memory: Memory, days: number): void {
  const now = (memory.lastReview ?? 0) + days * dayMs;
  const [good, again] = [graded('', memory, 3, now), graded('', memory, 1, now)];
  writePlace(reviews, at + 1, columnOf(good.stability), rowOf(good.difficulty));
  writePlace(reviews, at + 4, columnOf(again.stability), rowOf(again.difficulty));
}

/** Writes the review of a memory this many days after its last one. */
export function writeReview(reviews: Reviews, index: number, memory: Memory, days: number): void {
  const at = index * fields;
  reviews[at] = recallAfter(memory, days);
  if (days < sameDay) {
    writeReviewNow(reviews, at, memory, days);
    return;
  }
  table ??= filled();
  const gap = inside(Math.log2(Math.max(days, 1)), gaps.length);
  const start = Math.floor(gap) * gridSize;
  const [column, row] = [columnOf(memory.stability), rowOf(memory.difficulty)];
  const point = start + Math.floor(column) * difficulties + Math.floor(row);
  const read = (list: Float64Array) => {
    const short = between(list, point, column % 1, row % 1);
    return short + (gap % 1) * (between(list, point + gridSize, column % 1, row % 1) - short);
  };
  writePlace(reviews, at + 1, read(table[0]), read(table[1]));
  writePlace(reviews, at + 4, read(table[2]), read(table[3]));
}

/** The share of new cards that learners know at the first review. */
export const rightAtFirst = 0.75;

/** Writes the first review of a card. */
export function writeFirstReview(reviews: Reviews, index: number): void {
  const good = graded('', newMemory(0), 3, 0);
  const again = graded('', newMemory(0), 1, 0);
  reviews[index * fields] = rightAtFirst;
  writePlace(reviews, index * fields + 1, columnOf(good.stability), rowOf(good.difficulty));
  writePlace(reviews, index * fields + 4, columnOf(again.stability), rowOf(again.difficulty));
}

/** The expected value after a review. `values` has one value for each grid point, from index `start`. */
export function expectedAfter(reviews: Reviews, index: number, values: Float64Array, start: number): number {
  const at = index * fields;
  const good = between(values, start + reviews[at + 1]!, reviews[at + 2]!, reviews[at + 3]!);
  const again = between(values, start + reviews[at + 4]!, reviews[at + 5]!, reviews[at + 6]!);
  return again + reviews[at]! * (good - again);
}

export function recallAfter(memory: Memory, days: number): number {
  return retrievability(memory, (memory.lastReview ?? 0) + days * dayMs);
}
