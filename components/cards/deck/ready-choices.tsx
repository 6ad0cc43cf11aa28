// Ready selections of cards, such as open mistakes or cards due soon. A selection without cards is left out.

import type { ReactNode } from 'react';
import { LinkRow } from '#components/ui/list/rows.tsx';
import { cardsOf } from '#lib/cards/card.ts';

type ReadyChoice = { readonly href: string; readonly title: string; readonly cards: number };

type Props = { readonly choices: readonly ReadyChoice[]; readonly children: ReactNode };

export function ReadyChoices({ choices, children }: Props): ReactNode {
  return (
    <nav aria-label="Study now" className="mb-8 border-t border-line">
      {choices
        .filter(({ cards }) => cards > 0)
        .map(({ href, title, cards }) => (
          <LinkRow key={href} href={href} note={cardsOf(cards)}>
            {title}
          </LinkRow>
        ))}
      {children}
    </nav>
  );
}
