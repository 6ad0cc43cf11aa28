'use client';
// Three cards on what the runs have shown. Each hides its answer until the reader asks for it. Keeping them leads to
// the interview date.
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { useSave } from '#components/sync/use-save.ts';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { keeping } from '#lib/browser/save.ts';
import type { Card } from '#lib/cards/card.ts';

export function StarterCards({ cards, again }: { cards: readonly Card[]; again: () => void }) {
  const router = useRouter();
  const { state, save } = useSave();
  async function keep(): Promise<void> {
    if (await save(...cards.map(({ id }) => keeping(id)))) router.push('/plan');
  }
  return (
    <div className="mt-1.5 max-w-[42rem]" {...pressOnce}>
      <p>They come back tonight.</p>
      <ol className="mt-4 border-t border-line">
        {cards.map((card) => (
          <Recall key={card.id} card={card} />
        ))}
      </ol>
      <div className="mt-5 flex flex-wrap items-center gap-x-4 gap-y-3">
        {state !== 'saved' && (
          <Button variant="primary" onClick={keep} disabled={state === 'saving'}>
            Keep them, and plan tonight
          </Button>
        )}
        <p role="status" className={state === 'saved' ? '' : 'sr-only'}>
          {state === 'saved' && 'Kept.'}
        </p>
        {state !== 'saved' && (
          <Button variant="plain" className="px-0!" onClick={again}>
            From the start
          </Button>
        )}
      </div>
    </div>
  );
}

function Recall({ card }: { card: Card }) {
  const [open, setOpen] = useState(false);
  return (
    <li className="border-b border-line py-3">
      <p className="font-[560]">
        <InlineCode text={card.question} />
      </p>
      {open ? (
        <p role="status" className="min-h-11 py-2.5 text-muted">
          <InlineCode text={card.answer} />
        </p>
      ) : (
        <Button variant="plain" className="px-0!" onClick={() => setOpen(true)}>
          Show answer
        </Button>
      )}
    </li>
  );
}
