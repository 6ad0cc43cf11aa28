// Links between the pages of the deck, and back to Cards.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import type { ListPage } from '#lib/cards/deck/listing.ts';
import { deckTools } from './deck-tools.ts';

export function PageLinks({
  page: { number, last },
  addressOf,
}: {
  page: ListPage;
  addressOf: (number: number) => string;
}): ReactNode {
  if (last === 1) return null;
  return (
    <nav aria-label="Pages" className="mt-6 flex flex-wrap items-center gap-3">
      <span className="mr-auto text-muted tabular-nums">
        Page {number} of {last}
      </span>
      {number > 1 && (
        <a href={addressOf(number - 1)} className={buttonClass('quiet')}>
          Previous
        </a>
      )}
      {number < last && (
        <a href={addressOf(number + 1)} className={buttonClass('quiet')}>
          Next
        </a>
      )}
    </nav>
  );
}

const tool = 'inline-flex min-h-11 items-center text-sm sm:text-[0.9375rem]';

/** The line above the title of every deck tool. An evening hides the site's tabs, so it gets the way back instead. */
export function DeckTools({ current }: { readonly current?: (typeof deckTools)[number][0] }): ReactNode {
  return (
    <div className="-mt-3">
      <Anchor href="/review" className={`${tool} not-in-data-tonight:hidden`}>
        Cards
      </Anchor>
      <nav
        aria-label="Your cards"
        data-leads-away=""
        className="mb-4 flex flex-wrap gap-x-2 border-b border-line max-sm:justify-between sm:mb-6 sm:gap-x-7"
      >
        {deckTools.map(([href, name]) => (
          <Anchor
            key={href}
            href={href}
            aria-current={href === current ? 'page' : undefined}
            className={`${tool} -mb-px border-b-2 border-transparent text-muted no-underline hover:text-ink aria-[current]:border-ink aria-[current]:font-[600] aria-[current]:text-ink`}
          >
            {name}
          </Anchor>
        ))}
      </nav>
    </div>
  );
}
