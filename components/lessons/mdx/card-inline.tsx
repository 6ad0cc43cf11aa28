'use client';
// A recall card in a lesson, beside the paragraph that answers it. Reading a lesson puts its cards into the review;
// “Keep” puts one of the extra cards at its end there earlier.
import type { ReactNode } from 'react';
import { useSave } from '#components/sync/use-save.ts';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { useMe } from '#lib/browser/me.ts';
import { keeping } from '#lib/browser/save.ts';
import type { Card } from '#lib/cards/card.ts';

/** `kind` goes above the question and `children` under the answer. The server renders both, so they need no script. */
export function CardInline({ card, kind, children }: { card: Card; kind: string; children: ReactNode }) {
  return (
    <div
      id={card.id}
      role="group"
      {...pressOnce}
      aria-label={`Recall card: ${card.question}`}
      className="recall-card scroll-mt-4 grid grid-cols-[1fr_auto] border-y border-line py-3 font-sans text-base leading-normal"
    >
      <details className="group">
        <summary className="grid cursor-pointer list-none grid-cols-[1.125rem_1fr] [&::-webkit-details-marker]:hidden">
          <span aria-hidden="true" className="self-start justify-self-start leading-6 text-muted group-open:rotate-90">
            ›
          </span>
          <span>
            <span className="block text-[0.8125rem] leading-6 text-muted">{kind}</span>
            <span className="font-[520]">
              <InlineCode text={card.question} />
            </span>
          </span>
        </summary>
        <p tabIndex={-1} className="mt-2 pl-[1.125rem] outline-none">
          <InlineCode text={card.answer} />
          {card.demo && (
            <>
              {' '}
              <a href={`/demos/${card.demo}`}>See it run</a>.
            </>
          )}
        </p>
        <div className="pl-[1.125rem]">{children}</div>
      </details>
      {!card.core && <Keep card={card} />}
    </div>
  );
}

function Keep({ card }: { card: Card }): ReactNode {
  const me = useMe(card.lesson);
  const saving = useSave();
  const inDeck = saving.state === 'saved' || me?.kept.includes(card.id);
  return (
    <p className="pl-4 text-right text-sm leading-6 text-muted" role="status">
      {inDeck ? (
        'In your deck'
      ) : (
        <button
          type="button"
          onClick={() => saving.save(keeping(card.id))}
          disabled={saving.state === 'saving'}
          className="min-h-6 text-accent underline underline-offset-4 hover:decoration-2 pointer-coarse:min-h-11"
        >
          Keep<span className="sr-only"> this card: {card.question}</span>
        </button>
      )}
    </p>
  );
}
