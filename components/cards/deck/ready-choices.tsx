// Ready selections of cards, such as open mistakes or cards due soon. A selection without cards is left out.

import Link from 'next/link';
import type { ReactNode } from 'react';
import { cardsOf } from '#lib/cards/card.ts';

type ReadyChoice = { readonly href: string; readonly title: string; readonly cards: number };

export function ReadyChoices({
  choices,
  children,
}: {
  choices: readonly ReadyChoice[];
  children: ReactNode;
}): ReactNode {
  return (
    <nav aria-labelledby="ready" className="mb-12">
      <h2 id="ready" className="border-b border-ink pb-1.5 font-medium">
        Study now
      </h2>
      <Choices choices={choices.filter(({ cards }) => cards > 0)} />
      {children}
    </nav>
  );
}

function Choices({ choices }: { choices: readonly ReadyChoice[] }) {
  return (
    <ul>
      {choices.map(({ href, title, cards }) => (
        <li key={href} className="border-b border-line">
          <Link
            href={href}
            prefetch={false}
            className="group flex min-h-11 items-center justify-between gap-x-6 py-2 no-underline"
          >
            <span className="underline-offset-4 group-hover:underline">{title}</span>
            <span className="shrink-0 text-right text-sm text-muted tabular-nums">{cardsOf(cards)}</span>
          </Link>
        </li>
      ))}
    </ul>
  );
}
