'use client';
// The outbox as a review uses it.
import { createContext, useCallback, useContext, useEffect, useEffectEvent, useRef, useSyncExternalStore } from 'react';
import { askAgain, showDue } from '#lib/browser/me.ts';
import { changesOf } from '#lib/browser/outbox/operation-store.ts';
import { type Answered, idle, type OutboxState } from '#lib/browser/outbox/outbox.ts';
import { outboxOf } from '#lib/browser/outbox/page-outbox.ts';
import { serverTime } from '#lib/browser/storage/server-time.ts';
import type { Weights } from '#lib/cards/schedule/schedule.ts';
import { type ChangeableCard, withChanges } from '#lib/sync/changes.ts';
import type { Answer, CardOperation } from '#lib/sync/operation.ts';

/** True around a review of the stored deck, whose versions may be days old. */
export const FromCopy = createContext(false);

type ReviewOutbox = { readonly push: (operation: CardOperation) => void; readonly sending: OutboxState };

/** `cardsLeft` is the number for the header, or 0 if only the server knows it. Asking costs the server more than a grade does. */
export function useOutbox(
  viewerId: string,
  onAnswer: (operation: CardOperation, answer: Answer) => void,
  cardsLeft: () => number,
): ReviewOutbox {
  const outbox = outboxOf(viewerId);
  const isFromCopy = useContext(FromCopy);
  const counted = useRef(0);
  const hear = useEffectEvent((answered: readonly Answered[]) => {
    for (const one of answered) if ('cardId' in one) onAnswer(one, one.answer);
    const { waiting, failing } = outbox.state;
    // The header is counted again once for each offline grade, and not for each retry.
    if (waiting > 0 && (!failing || waiting === counted.current)) return;
    counted.current = waiting;
    const isPlain = waiting === 0 && answered.every(({ waited, answer }) => !waited && answer.kind === 'saved');
    const left = isPlain ? cardsLeft() : 0;
    if (left > 0) showDue(left);
    else void askAgain();
  });
  useEffect(() => {
    const flush = (): void => void outbox.flush();
    const unsubscribe = outbox.subscribe((answered) => hear(answered));
    window.addEventListener('online', flush);
    flush();
    return () => {
      unsubscribe();
      window.removeEventListener('online', flush);
    };
  }, [outbox]);
  const push = useCallback((operation: CardOperation) => outbox.push(operation, !isFromCopy), [outbox, isFromCopy]);
  return {
    push,
    sending: useSyncExternalStore(
      outbox.subscribe,
      () => outbox.state,
      () => idle,
    ),
  };
}

/** The cards of a page, with the reviews in this browser that the page does not know of. Applying it twice changes nothing. */
export function withWaiting<C extends ChangeableCard>(
  cards: readonly C[],
  viewerId: string,
  weights: Weights,
): readonly C[] {
  return withChanges(
    cards,
    changesOf(viewerId).filter((change) => 'cardId' in change),
    weights,
    serverTime(),
  );
}
