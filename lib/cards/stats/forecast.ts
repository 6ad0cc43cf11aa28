// How many cards each coming day asks. As in lib/cards/schedule/share.ts, cards that do not fit the learner's minutes
// wait for the next day.
import type { LocalDay } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { secondsPerCard } from '../schedule/effort.ts';
import { dayCounter } from './days.ts';

export type DueForecast = {
  readonly counts: readonly number[];
};

const forecastDays = 28;

/** Four weeks, from today. `asked` cards are in today's review. `dues` are the due times of the other seen cards. */
export function forecastOf(
  asked: number,
  dues: readonly number[],
  minutesOn: (daysAhead: number) => number,
  today: LocalDay,
): DueForecast {
  const daysAgo = dayCounter(today);
  const horizon = today.end + forecastDays * dayMs;
  const daysAhead = dues.filter((due) => due < horizon).map((due) => -daysAgo(Math.max(due, today.end)));
  const counts = [asked];
  let waiting = 0;
  for (let day = 1; day < forecastDays; day += 1) {
    const room = Math.floor((minutesOn(day) * 60) / secondsPerCard);
    waiting += daysAhead.filter((ahead) => ahead === day).length;
    counts.push(Math.min(waiting, room));
    waiting = Math.max(0, waiting - room);
  }
  return { counts };
}
