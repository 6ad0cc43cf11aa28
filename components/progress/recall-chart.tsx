// How many of the studied cards the learner will probably recall on some coming days, if they review none.
import type { ReactNode } from 'react';
import { Bars } from '#components/cards/stats/bars.tsx';
import { shortDate } from '#components/ui/figures.ts';
import type { RecallDay } from '#lib/plan/progress/recall-days.ts';

type Props = { readonly days: readonly RecallDay[]; readonly interview: string | null };

export function RecallChart({ days, interview }: Props): ReactNode {
  if (days.length < 2 || !days[0]?.cards) return null;
  const names = days.map(({ date }, at) => (at === 0 ? 'Today' : date === interview ? 'Interview' : shortDate(date)));
  return (
    <figure className="mt-4 text-sm">
      <div role="img" aria-label={days.map(({ cards }, at) => `${names[at]}: ${cards}`).join(', ')}>
        <Bars counts={days.map(({ cards }) => cards)} tallestRem={6} className="tabular-nums" />
        <div className="flex pt-1 text-center text-xs text-muted *:flex-1">
          {names.map((name) => (
            <span key={name}>{name}</span>
          ))}
        </div>
      </div>
      <figcaption className="mt-2 text-muted">Cards that you would recall if you stopped reviewing today.</figcaption>
    </figure>
  );
}
