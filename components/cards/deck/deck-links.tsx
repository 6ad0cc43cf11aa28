// Links from the deck to the pages around it, and back.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import type { ListPage } from '#lib/cards/deck/listing.ts';

export function DeckLinks(): ReactNode {
  return (
    <nav aria-label="Deck" className="-mt-3 mb-8 flex flex-wrap items-center gap-x-5">
      <Anchor href="/review/cards/new" className={buttonClass('quiet')}>
        New card
      </Anchor>
      <Anchor href="/review/import" className="py-2.5">
        Import
      </Anchor>
      <Anchor href="/review/export" className="py-2.5">
        Export
      </Anchor>
      <Anchor href="/review/stats" className="py-2.5">
        Statistics
      </Anchor>
    </nav>
  );
}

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

export function BackToDeck(): ReactNode {
  return (
    <Anchor
      href="/review/deck"
      className="pointer-coarse:inline-flex pointer-coarse:min-h-11 pointer-coarse:items-center"
    >
      Your deck
    </Anchor>
  );
}
