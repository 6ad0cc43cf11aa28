'use client';
// Deletes own cards after asking once. The first button stays in place, so a double click cannot confirm.
import { type ReactNode, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { noAnswer } from '#lib/browser/outbox/watch-posts.ts';
import { cardsOf } from '#lib/cards/card.ts';

type Props = {
  readonly count: number;
  readonly remove: () => Promise<{ readonly kind: string }>;
  readonly children: ReactNode;
};

export function DeleteButton({ count, remove, children }: Props): ReactNode {
  const [isAsking, setAsking] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [trouble, setTrouble] = useState('');

  async function confirm(): Promise<void> {
    if (isBusy) return;
    setBusy(true);
    const result = await remove().catch(() => null);
    // A full load, so that the router forgets the pages that showed these cards.
    if (result?.kind === 'saved') return window.location.replace(`/review/deck?deleted=${count}`);
    setBusy(false);
    setTrouble(result ? 'Not deleted: your cards have changed. Reload the page.' : noAnswer());
  }

  return (
    <div className="mt-6">
      <Button
        variant="plain"
        size="small"
        className="px-0!"
        aria-expanded={isAsking}
        onClick={() => setAsking(!isAsking)}
      >
        {isAsking ? 'Cancel' : children}
      </Button>
      {isAsking && (
        <div className="border-l-2 border-ink pl-3">
          <p role="alert" className="mb-2">
            {trouble || 'History and notes are deleted too. You cannot undo this.'}
          </p>
          <Button aria-disabled={isBusy} onClick={confirm}>
            Yes, delete {cardsOf(count)}
          </Button>
        </div>
      )}
    </div>
  );
}
