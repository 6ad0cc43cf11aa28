// The filters that a learner wants most often, one press each. A filter without cards is left out.
import type { ReactNode } from 'react';
import type { CardChoice } from '#lib/cards/deck/choice.ts';
import { listAddress } from '#lib/cards/deck/choice-address.ts';
import { stateNames } from '#lib/cards/deck/choice-words.ts';
import type { Tally } from '#lib/cards/deck/tally.ts';

const quickFilters: readonly (readonly [name: string, choice: CardChoice])[] = [
  ['All', {}],
  [stateNames.missed, { state: 'missed' }],
  [stateNames.new, { state: 'new' }],
  ['Your own', { of: 'own' }],
  [stateNames.aside, { state: 'aside' }],
];

export const isQuickFilter = (choice: CardChoice): boolean =>
  quickFilters.some(([, one]) => listAddress(one) === listAddress(choice));

const chip =
  'inline-flex min-h-9 items-center gap-2 rounded-full border border-line px-3.5 text-sm text-ink no-underline ' +
  'hover:border-ink pointer-coarse:min-h-11 aria-[current]:border-ink aria-[current]:bg-raised aria-[current]:font-[600]';

type Props = Pick<Tally, 'all'> & { readonly mistakes: number; readonly choice: CardChoice };

export function QuickFilters({ all, mistakes, choice }: Props): ReactNode {
  function countOf({ state, of }: CardChoice): number | undefined {
    if (state === 'missed') return mistakes;
    return state ? (all.state.get(state) ?? 0) : of && (all.of.get(of) ?? 0);
  }
  // “All” alone would be no choice.
  if (isQuickFilter(choice) && quickFilters.every(([, one]) => !countOf(one)) && !choice.state && !choice.of)
    return null;
  return (
    <nav aria-label="Quick filters" className="flex flex-wrap gap-2">
      {quickFilters.map(([name, one]) => {
        const count = countOf(one);
        const isCurrent = listAddress(one) === listAddress(choice);
        if (count === 0 && !isCurrent) return null;
        // Loads the page again, which empties the fields of the other filters.
        return (
          <a key={name} href={listAddress(one)} aria-current={isCurrent || undefined} className={chip}>
            {name} {count !== undefined && <span className="font-normal text-muted tabular-nums">{count}</span>}
          </a>
        );
      })}
    </nav>
  );
}
