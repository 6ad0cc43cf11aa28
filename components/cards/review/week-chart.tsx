// The cards that are due on each of the next seven days.
import type { ReactNode } from 'react';
import type { DueForecast } from '#lib/cards/stats/forecast.ts';
import { addDays, dayName } from '#lib/day.ts';
import { Bars } from '../stats/bars.tsx';

const weekdays = new Intl.DateTimeFormat('en-GB', { weekday: 'short', timeZone: 'UTC' });

/** `counts` begins tomorrow. */
export function WeekChart({ counts, isSharedOut, today }: DueForecast & { readonly today: string }): ReactNode {
  if (counts.every((count) => count === 0)) return null;
  const dates = counts.map((_, at) => addDays(today, at + 1));
  const words = dates.flatMap((date, at) => (counts[at] ? `${dayName(date, today)}: ${counts[at]}` : []));
  return (
    <div className="raised-sheet mt-3 py-3 sm:mt-5 sm:p-5">
      <h3 className="text-sm font-[600]">Due in the next seven days</h3>
      <div role="img" aria-label={`Cards due ${words.join(', ')}`} className="mt-2 text-sm tabular-nums">
        <Bars counts={counts} tallestRem={3} className="gap-2" />
        <div className="mt-1 flex gap-2 text-xs text-muted">
          {dates.map((date) => (
            <span key={date} className="flex min-w-0 flex-1 justify-center whitespace-nowrap">
              {weekdays.format(Date.parse(date))}
            </span>
          ))}
        </div>
      </div>
      {isSharedOut && <p className="mt-2 text-sm text-muted">Cards that do not fit an evening move to the next.</p>}
    </div>
  );
}
