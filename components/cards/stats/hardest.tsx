// The cards that the learner forgot most often, each leading to its history.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { Card } from '#lib/cards/card.ts';
import { cardAddress } from '#lib/cards/card-address.ts';
import { plainQuestion } from '#lib/cards/gaps.ts';
import { Section } from './section.tsx';
import { Table } from './table.tsx';

export function Hardest({ cards }: { cards: readonly { card: Card; lapses: number }[] }): ReactNode {
  if (cards.length === 0) return null;
  const rows = cards.map(({ card, lapses }) => [
    <Link
      key={card.id}
      href={`${cardAddress(card.id)}#history`}
      prefetch={false}
      className="line-clamp-3 font-serif text-[1.0625rem]/snug wrap-anywhere text-ink normal-nums no-underline hover:underline"
    >
      <InlineCode text={plainQuestion(card)} />
    </Link>,
    lapses,
  ]);
  return (
    <Section id="hardest" title="Hardest cards">
      <Table caption="Cards you forgot most often" head={['Card', 'Times forgotten']} rows={rows} />
    </Section>
  );
}
