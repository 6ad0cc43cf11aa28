// The cards that a text makes, one at a time, as the review will show them.
import { type ReactNode, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { cardGaps, maxSide } from '#lib/cards/own-card.ts';
import { OwnText } from '../own-text.tsx';

export function CardPreview({ front, back }: { front: string; back: string }): ReactNode {
  const [turns, setTurns] = useState(0);
  const question = front.slice(0, maxSide);
  const answer = back.slice(0, maxSide);
  const gaps = cardGaps(question);
  const at = turns % gaps.length;
  const card = { question, answer, own: { gap: gaps[at] ?? 0 } };
  return (
    <section aria-label="Preview">
      <div className="flex min-h-9 items-center justify-between pointer-coarse:min-h-11">
        <h2 className="text-sm text-muted">Preview{gaps.length > 1 && `: card ${at + 1} of ${gaps.length}`}</h2>
        {gaps.length > 1 && (
          <Button variant="plain" size="small" className="px-0!" onClick={() => setTurns(at + 1)}>
            Next card
          </Button>
        )}
      </div>
      <div className="raised-sheet min-h-40 [--paper:var(--sheet)]">
        <div className="question-title">
          <OwnText card={card} side="question" />
        </div>
        <div className="card-answer not-has-[.own-text>*]:hidden">
          <OwnText card={card} side="answer" />
        </div>
      </div>
    </section>
  );
}
