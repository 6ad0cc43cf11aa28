// Quiet links under a review. Hidden during an evening's session.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';

const newCard = ['/review/cards/new', 'New card'];
const withCards = [['/review/deck', 'Your deck'], newCard, ['/review/stats', 'Statistics']];
const withoutCards = [newCard, ['/review/import', 'Import from Anki']];

export function DeckLinks({ isEmpty = false }: { isEmpty?: boolean }): ReactNode {
  return (
    <p className="mt-6 flex flex-wrap gap-x-5 border-t border-line pt-2 text-sm" data-leads-away="">
      {(isEmpty ? withoutCards : withCards).map(([href, name]) => (
        <Anchor key={href} href={href} className="inline-flex min-h-11 items-center text-muted hover:text-ink">
          {name}
        </Anchor>
      ))}
    </p>
  );
}
