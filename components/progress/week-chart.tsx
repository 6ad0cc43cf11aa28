// The cards that are due on each of the next seven days. It is the site's only chart of the future.
import type { ReactNode } from 'react';
import { addDays, dayName } from '#lib/day.ts';

const weekdays = new Intl.DateTimeFormat('en-GB', { weekday: 'short', timeZone: 'UTC' });
const days = 7;
const tallestRem = 7.5;

/** `counts` begins today. */
export function WeekChart({
  counts,
  today,
}: {
  readonly counts: readonly number[];
  readonly today: string;
}): ReactNode {
  const week = counts.slice(0, days).map((count, ahead) => ({ count, date: addDays(today, ahead) }));
  const most = Math.max(...week.map(({ count }) => count));
  if (most === 0) return null;
  const words = week.map(({ count, date }) => `${date === today ? 'today' : dayName(date, today)}: ${count}`);
  return (
    <figure className="mt-5">
      <figcaption className="text-sm text-muted">Cards due this week</figcaption>
      <div
        role="img"
        aria-label={`Cards due ${words.join(', ')}`}
        className="mt-2 grid grid-cols-7 items-end text-center text-[0.8125rem] tabular-nums"
      >
        {week.map(({ count, date }) => (
          <div key={date} className={date === today ? 'font-[600]' : undefined}>
            {count}
            <div
              className={`mx-1 mt-0.5 rounded-t-[3px] forced-color-adjust-none ${date === today ? 'bg-ink' : 'bg-read'}`}
              style={{ height: `${(count / most) * tallestRem}rem` }}
            />
            <div className="border-t border-read pt-1 text-xs font-normal text-muted">
              {date === today ? 'Today' : weekdays.format(Date.parse(date))}
            </div>
          </div>
        ))}
      </div>
    </figure>
  );
}
