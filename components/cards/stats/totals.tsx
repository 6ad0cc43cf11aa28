// Three large numbers, each with what it counts.
import type { ReactNode } from 'react';
import { numberText } from '#lib/in-words.ts';

/** A zero would only discourage, so `none` stands in its place. */
export type LargeNumber = readonly [count: number, noun: string, rest: string, none: string];

export function Totals({ totals, className }: { totals: readonly LargeNumber[]; className: string }): ReactNode {
  if (totals.every(([count]) => count === 0)) return null;
  return (
    <div className={`grid grid-cols-3 items-baseline gap-x-2 ${className}`}>
      {totals.map(([count, noun, rest, none]) => (
        <p
          key={none}
          className={`text-[0.8125rem] text-muted lg:font-serif lg:text-xl ${count ? '' : 'max-lg:hidden'}`}
        >
          {count > 0 && (
            <span className="font-serif text-[2.75rem]/none font-[620] tracking-tight text-ink max-lg:block lg:mr-1.5 lg:text-[4rem]/none">
              {numberText(count)}
            </span>
          )}{' '}
          {count > 0 ? `${noun}${count === 1 ? '' : 's'} ${rest}` : none}
        </p>
      ))}
    </div>
  );
}
