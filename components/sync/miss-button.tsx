'use client';
// Offered after any miss: makes a card of it for today.
import { type ReactNode, useEffect, useState } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { outbox } from '#lib/browser/outbox/outbox.ts';
import { save } from '#lib/browser/save.ts';
import type { Miss } from '#lib/cards/miss.ts';
import type { Receipt } from '#lib/sync/operation.ts';

/** `label` tells several buttons apart for a screen reader. */
type Props = { readonly miss: Miss; readonly label?: string };

const words = {
  idle: 'Make it a card',
  saving: 'Adding…',
  saved: 'In your cards',
  waiting: 'Will be added when you are online',
  failed: 'Not saved. Try again',
} as const;
type State = keyof typeof words | 'full';

function stateOf(receipt: Receipt | null): State {
  if (!receipt) return 'waiting';
  return receipt.kind === 'saved' || receipt.kind === 'full' ? receipt.kind : 'failed';
}

export function MissButton({ miss, label }: Props): ReactNode {
  const body = JSON.stringify(miss);
  const [pressed, setPressed] = useState<{ body: string; state: State } | null>(null);
  const state = pressed?.body === body ? pressed.state : 'idle';
  const isDone = state !== 'idle' && state !== 'failed';

  useEffect(() => {
    if (state !== 'waiting') return;
    return outbox.subscribe((done) => {
      const sent = done.find((one) => one.kind === 'miss' && JSON.stringify(one.input) === body);
      if (sent) setPressed({ body, state: stateOf(sent.answer) });
    });
  }, [state, body]);

  async function press(): Promise<void> {
    if (isDone) return;
    setPressed({ body, state: 'saving' });
    setPressed({ body, state: stateOf(await save({ kind: 'miss', input: miss })) });
  }

  if (state === 'full')
    return (
      <Anchor href="/review/deck?of=own" className="text-sm">
        You have too many cards. Delete some
      </Anchor>
    );
  // The button stays, so it keeps the focus and a double tap hits nothing else.
  return (
    <button
      type="button"
      aria-live="polite"
      aria-disabled={isDone}
      aria-label={label && `${words[state]}: ${label}`}
      onClick={press}
      className={`min-h-7 text-left font-sans text-sm pointer-coarse:min-h-11 ${isDone ? 'cursor-default text-muted' : 'text-accent underline underline-offset-4 hover:decoration-2'}`}
    >
      {words[state]}
    </button>
  );
}
