// Compares the number typed on a card with the right one. Shows nothing if none was typed.
import { Verdict } from '#components/ui/verdict.tsx';
import type { Card } from '#lib/cards/card.ts';

export function TypedVerdict({ card, typed }: { card: Card; typed: number | null }) {
  if (typed === null || card.value === undefined) return null;
  return (
    <p className="mb-2 text-muted">
      <Verdict right={Math.abs(typed - card.value) <= (card.tolerance ?? 0)} /> Your answer: {typed}
      {card.unit ? ` ${card.unit}` : ''}.
    </p>
  );
}
