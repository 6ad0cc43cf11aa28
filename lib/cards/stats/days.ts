// Counts reviews by the learner's days.
import { dayAt, daysBetween, type LocalDay } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import type { Series } from './series.ts';

export type PassCount = { passed: number; of: number };
/** `young` and `mature` count only the first review of a card on the day, and no card that was new. */
export type StudyDay = { reviews: number; readonly young: PassCount; readonly mature: PassCount };
/** By the number of days before today. Days without a review are left out. */
export type StudyDays = ReadonlyMap<number, StudyDay>;

/** Anki's limit. We apply it to the days that really passed, because the log does not store the planned interval. */
export const matureDays = 21;

/** Tells how many days before today a moment was. Time zones are slow, so it looks each day up only once. */
export function dayCounter(today: LocalDay): (at: number) => number {
  const known = new Map<number, LocalDay>();
  return (at) => {
    const guess = Math.ceil((today.start - at) / dayMs);
    for (let near = guess - 1; near <= guess + 1; near += 1) {
      const day = known.get(near);
      if (day && at >= day.start && at < day.end) return near;
    }
    const day = dayAt(at, today.zone);
    const ago = daysBetween(day.date, today.date);
    known.set(ago, day);
    return ago;
  };
}

export function studyDays(all: readonly Series[], today: LocalDay): StudyDays {
  const daysAgo = dayCounter(today);
  const days = new Map<number, StudyDay>();
  for (const { reviews, reviewedBefore } of all) {
    let previous = reviewedBefore === null ? null : daysAgo(reviewedBefore);
    for (const { at, grade, isBeforeStudy } of reviews) {
      const ago = Math.max(0, daysAgo(at));
      // Counting it would change a day that is over.
      if (isBeforeStudy) {
        previous = ago;
        continue;
      }
      const day = days.get(ago) ?? { reviews: 0, young: { passed: 0, of: 0 }, mature: { passed: 0, of: 0 } };
      days.set(ago, day);
      day.reviews += 1;
      if (previous !== null && previous > ago) {
        const tally = previous - ago >= matureDays ? day.mature : day.young;
        tally.of += 1;
        if (grade > 1) tally.passed += 1;
      }
      previous = ago;
    }
  }
  return days;
}

/** Days in a row. Today is not over, so it does not end a streak. */
export function streakOf(days: StudyDays): number {
  const first = days.has(0) ? 0 : 1;
  let length = 0;
  while (days.has(first + length)) length += 1;
  return length;
}
