// The cards that are due on each of the next seven days. It is the site's only chart of the future.
import type { ReactNode } from 'react';
import { DayBars } from '#components/cards/stats/day-bars.tsx';
import { addDays, dayName } from '#lib/day.ts';

const daysShown = 7;

/** `counts` begins today. */
export function WeekChart({
  counts,
  today,
}: {
  readonly counts: readonly number[];
  readonly today: string;
}): ReactNode {
  const days = counts.slice(0, daysShown).map((count, ahead) => ({ count, date: addDays(today, ahead) }));
  if (days.every(({ count }) => count === 0)) return null;
  const words = days.map(({ count, date }) => `${date === today ? 'today' : dayName(date, today)}: ${count}`);
  return (
    <figure className="mt-5">
      <figcaption className="text-sm text-muted">Cards due this week</figcaption>
      <DayBars days={days} today={today} label={`Cards due ${words.join(', ')}`} />
    </figure>
  );
}
