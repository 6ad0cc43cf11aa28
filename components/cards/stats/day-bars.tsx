// One bar for each of a few days, under its number. Today's stands out.
import type { ReactNode } from 'react';

const weekdays = new Intl.DateTimeFormat('en-GB', { weekday: 'short', timeZone: 'UTC' });
const tallestRem = 7.5;

type Props = {
  readonly days: readonly { readonly date: string; readonly count: number }[];
  readonly today: string;
  /** Says in words what the bars show. */
  readonly label: string;
};

export function DayBars({ days, today, label }: Props): ReactNode {
  const most = Math.max(1, ...days.map(({ count }) => count));
  return (
    <div role="img" aria-label={label} className="mt-2 flex items-end text-center text-[0.8125rem] tabular-nums">
      {days.map(({ count, date }) => (
        <div key={date} className={`min-w-0 flex-1 ${date === today ? 'font-[600]' : ''}`}>
          <span className={count > 0 ? undefined : 'text-muted'}>{count}</span>
          <div
            className={`mx-auto mt-0.5 w-[85%] max-w-11 rounded-t-[3px] forced-color-adjust-none ${date === today ? 'bg-accent' : 'bg-read'}`}
            style={{ height: `${(count / most) * tallestRem}rem` }}
          />
          <div className="border-t border-read pt-1 text-xs font-normal text-muted">
            {date === today ? 'Today' : weekdays.format(Date.parse(date))}
          </div>
        </div>
      ))}
    </div>
  );
}
