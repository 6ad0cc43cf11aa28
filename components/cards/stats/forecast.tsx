// The cards to review on each coming day, as bars and as a table.
import type { ReactNode } from 'react';
import { shortDate } from '#components/ui/figures.ts';
import { addDays } from '#lib/day.ts';
import { counted, numberText } from '#lib/in-words.ts';
import { Bars } from './bars.tsx';
import { Section } from './section.tsx';
import { Folded, Table } from './table.tsx';

type Props = { readonly counts: readonly number[]; readonly today: string };

function Weeks({ counts, today }: Props): ReactNode {
  const maxCount = Math.max(...counts);
  return (
    <div
      role="img"
      aria-label={`At most ${counted(maxCount, 'card')} a day in the next ${counts.length} days`}
      className="text-xs text-muted tabular-nums"
    >
      <Bars counts={counts} tallestRem={7} className="gap-0.5 sm:gap-1.5" />
      <div className="flex gap-0.5 sm:gap-1.5">
        {counts.map(
          (_, ahead) =>
            ahead % 7 === 0 && (
              <span key={ahead} className="flex-1 border-l border-line pt-1 pl-1">
                {ahead === 0 ? 'Today' : shortDate(addDays(today, ahead))}
              </span>
            ),
        )}
      </div>
    </div>
  );
}

/** `counts` starts today and covers whole weeks. */
export function Forecast({ counts, today, isSharedOut }: Props & { isSharedOut: boolean }): ReactNode {
  const [first = 0, second = 0] = counts;
  const hasAny = counts.some((count) => count > 0);
  const finding = hasAny
    ? `${first > 0 ? counted(first, 'card') : 'No cards'} to review today, ${second > 0 ? numberText(second) : 'none'} tomorrow.`
    : `No cards to review in the next ${counts.length} days.`;
  const rows = counts.map((count, ahead) => [shortDate(addDays(today, ahead)), numberText(count)]);
  return (
    <Section id="forecast" title="Forecast" finding={finding}>
      {hasAny && (
        <>
          <Weeks counts={counts} today={today} />
          <p className="mt-3 text-sm text-muted">
            Later days show each card’s next review, without new cards.
            {isSharedOut && ' Cards that do not fit an evening move to the next.'}
          </p>
          <Folded summary="Forecast as a table">
            <Table caption="Cards to review" head={['Day', 'Cards']} rows={rows} />
          </Folded>
        </>
      )}
    </Section>
  );
}
