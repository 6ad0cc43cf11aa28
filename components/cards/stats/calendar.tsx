// The study days since the first, for a year at most: one column a week, with more ink for more reviews. A phone has
// room for the newest weeks only.
import type { ReactNode } from 'react';
import { shortDate } from '#components/ui/figures.ts';
import { type StudyDays, streakOf } from '#lib/cards/stats/days.ts';
import { addDays } from '#lib/day.ts';
import { counted, numberText } from '#lib/in-words.ts';
import { DayBars } from './day-bars.tsx';
import { Section } from './section.tsx';
import { Folded, Table } from './table.tsx';

type Cell = { readonly date: string; readonly reviews: number };

const maxWeeks = 53;
/** A shorter history makes no pattern, so it gets a row of its last days. */
const minWeeksForGrid = 6;
const recentDays = 7;
const weeksOnPhone = 20;
const shades = ['bg-line/50', 'bg-ink/45', 'bg-ink/70', 'bg-ink'];
const months = new Intl.DateTimeFormat('en', { month: 'short', timeZone: 'UTC' });

/** Weeks start on Monday, and the last one ends today. */
function weeksOf(days: StudyDays, today: string): readonly (readonly Cell[])[] {
  const sinceMonday = (new Date(today).getUTCDay() + 6) % 7;
  const weeksShown = Math.min(maxWeeks, 1 + Math.ceil((Math.max(0, ...days.keys()) - sinceMonday) / 7));
  const oldest = (weeksShown - 1) * 7 + sinceMonday;
  const cells = Array.from({ length: oldest + 1 }, (_, at) => ({
    date: addDays(today, at - oldest),
    reviews: days.get(oldest - at)?.reviews ?? 0,
  }));
  return Array.from({ length: weeksShown }, (_, week) => cells.slice(week * 7, week * 7 + 7));
}

function Week({ cells, maxReviews, isOld }: { cells: readonly Cell[]; maxReviews: number; isOld: boolean }): ReactNode {
  const first = cells.find(({ date }) => date.endsWith('-01'));
  return (
    <div className={`flex max-w-6 min-w-0 flex-1 flex-col gap-0.5 ${isOld ? 'max-sm:hidden' : ''}`}>
      <span className="h-4 whitespace-nowrap">{first && months.format(Date.parse(first.date))}</span>
      {cells.map(({ date, reviews }) => (
        <div
          key={date}
          title={reviews > 0 ? `${shortDate(date)}: ${counted(reviews, 'answer')}` : undefined}
          className={`aspect-square ${shades[Math.ceil((reviews / maxReviews) * (shades.length - 1))]}`}
        />
      ))}
    </div>
  );
}

function RecentDays({ days, today }: { days: StudyDays; today: string }): ReactNode {
  const recent = Array.from({ length: recentDays }, (_, at) => {
    const ago = recentDays - 1 - at;
    return { date: addDays(today, -ago), count: days.get(ago)?.reviews ?? 0 };
  });
  const label = `Answers in the last ${recentDays} days, up to today: ${recent.map(({ count }) => count).join(', ')}`;
  return (
    <figure className="raised-sheet sm:py-5">
      <figcaption className="text-sm text-muted">Answers on each day</figcaption>
      <DayBars days={recent} today={today} label={label} />
    </figure>
  );
}

function findingOf(days: StudyDays, reviews: number): string {
  const streak = streakOf(days);
  const inARow = streak > 1 ? ` You have reviewed ${streak} days in a row.` : '';
  return `You gave ${counted(reviews, 'answer')} on ${counted(days.size, 'day')}.${inARow}`;
}

export function Calendar({ days, reviews, today }: { days: StudyDays; reviews: number; today: string }): ReactNode {
  const weeks = weeksOf(days, today);
  const studied = weeks.flat().filter((cell) => cell.reviews > 0);
  const maxReviews = Math.max(1, ...studied.map((cell) => cell.reviews));
  const rows = studied.map((cell) => [shortDate(cell.date, today), numberText(cell.reviews)]).reverse();
  return (
    <Section id="calendar" title="Your days" finding={findingOf(days, reviews)}>
      {weeks.length < minWeeksForGrid ? (
        <RecentDays days={days} today={today} />
      ) : (
        <div
          role="img"
          aria-label={`${counted(studied.length, 'day')} with cards in the last year`}
          className="text-xs text-muted forced-color-adjust-none"
        >
          <div className="flex gap-0.5">
            <div className="grid grid-rows-7 items-center pt-4.5 pr-1 leading-none">
              <span>Mon</span>
              <span className="row-start-4">Thu</span>
              <span className="row-start-7">Sun</span>
            </div>
            {weeks.map((cells, week) => (
              <Week key={week} cells={cells} maxReviews={maxReviews} isOld={week < weeks.length - weeksOnPhone} />
            ))}
          </div>
          <div className="mt-2 flex items-center gap-1">
            0
            {shades.map((shade) => (
              <span key={shade} className={`size-2.5 ${shade}`} />
            ))}
            {counted(maxReviews, 'answer')}
          </div>
        </div>
      )}
      {rows.length > 0 && (
        <Folded summary="All days as a table">
          <Table caption="Answers by day" head={['Day', 'Answers']} rows={rows} />
        </Folded>
      )}
    </Section>
  );
}
