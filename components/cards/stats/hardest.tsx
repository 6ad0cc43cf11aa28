// The cards that the learner forgot most often, each leading to its history.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { Card } from '#lib/cards/card.ts';
import { cardAddress } from '#lib/cards/card-address.ts';
import { plainQuestion } from '#lib/cards/gaps.ts';
import { counted } from '#lib/in-words.ts';
import { Section } from './section.tsx';

export function Hardest({ cards }: { cards: readonly { card: Card; lapses: number }[] }): ReactNode {
  if (cards.length === 0) return null;
  return (
    <Section id="hardest" title="Hardest cards">
      <ul>
        {cards.map(({ card, lapses }) => (
          <li key={card.id} className="border-b border-line">
            <Link href={`${cardAddress(card.id)}#history`} prefetch={false} className="group block py-2.5 no-underline">
              <span className="line-clamp-3 font-serif text-[1.0625rem]/snug wrap-anywhere text-ink group-hover:underline">
                <InlineCode text={plainQuestion(card)} />
              </span>{' '}
              <span className="text-sm text-muted">Forgotten {counted(lapses, 'time')}</span>
            </Link>
          </li>
        ))}
      </ul>
    </Section>
  );
}
