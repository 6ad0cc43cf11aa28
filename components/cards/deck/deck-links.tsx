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

function DeckMenu(): ReactNode {
  return (
    <details data-leads-away="" className="relative ml-auto text-[0.9375rem]">
      <summary className="py-[0.6875rem] text-accent">Deck</summary>
      <nav aria-label="Deck" className="absolute right-0 z-3 w-44 rounded-[3px] border border-muted bg-paper py-1">
        {deckTools.map(([href, name]) => (
          <Anchor
            key={href}
            href={href}
            className="flex min-h-11 items-center px-4 text-ink no-underline hover:bg-raised"
          >
            {name}
          </Anchor>
        ))}
      </nav>
    </details>
  );
}

/** The line above the title of every deck tool. */
export function DeckTools(): ReactNode {
  return (
    <div className="-mt-3 flex items-center text-[0.9375rem]">
      <Anchor href="/review" className="inline-flex min-h-11 items-center">
        Cards
      </Anchor>
      <DeckMenu />
    </div>
  );
}
