'use client';
// The outbox as a review uses it.
import { createContext, useContext, useEffect, useEffectEvent, useRef } from 'react';
import { useOutboxState } from '#components/sync/use-save.ts';
import { askAgain, showDue } from '#lib/browser/me.ts';
import { changesOf } from '#lib/browser/outbox/operation-store.ts';
import { type Answered, type OutboxState, outbox } from '#lib/browser/outbox/outbox.ts';
import { askWithNextSave } from '#lib/browser/outbox/post.ts';
import { userOfPage } from '#lib/browser/storage/browser-user.ts';
import { serverTime } from '#lib/browser/storage/server-time.ts';
import type { Weights } from '#lib/cards/schedule/schedule.ts';
import { type ChangeableCard, withChanges } from '#lib/sync/changes.ts';
import type { CardOperation, Receipt } from '#lib/sync/operation.ts';

/** True around a review of the stored deck, whose versions may be days old. */
export const FromCopy = createContext(false);

type ReviewOutbox = { readonly push: (operation: CardOperation) => void; readonly sending: OutboxState };

/** `cardsLeft` is for the header, or 0 if only the server knows it. Asking costs the server more than a grade. */
export function useOutbox(
  viewerId: string,
  onAnswer: (operation: CardOperation, answer: Receipt) => void,
  cardsLeft: () => number,
): ReviewOutbox {
  const isFromCopy = useContext(FromCopy);
  const counted = useRef(0);
  const isCountInReply = useRef(false);
  const onReceipts = useEffectEvent((answered: readonly Answered[]) => {
    for (const one of answered) if ('cardId' in one) onAnswer(one, one.answer);
    const { waiting, trouble } = outbox.state;
    // The header is counted again once for each offline grade, and not for each retry.
    // The reply to any other work brings the count.
    if (waiting === 0 && !answered.some((one) => 'cardId' in one && !one.waited)) return;
    if (waiting > 0 && (trouble !== 'offline' || waiting === counted.current)) return;
    counted.current = waiting;
    const isPlain = waiting === 0 && answered.every(({ waited, answer }) => !waited && answer.kind === 'saved');
    const left = isPlain ? cardsLeft() : 0;
    if (left > 0) showDue(left);
    else if (!isPlain || !isCountInReply.current) void askAgain();
  });
  useEffect(() => {
    const unsubscribe = outbox.subscribe((answered) => onReceipts(answered));
    void outbox.flush();
    return unsubscribe;
  }, []);
  function push(operation: CardOperation): void {
    isCountInReply.current = cardsLeft() === 0;
    if (isCountInReply.current) askWithNextSave();
    outbox.push(operation, { owner: userOfPage(viewerId), isFromCopy });
  }
  return { push, sending: useOutboxState() };
}

/** A page's cards, with this browser's reviews that the page does not know of. Applying it twice changes nothing. */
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
