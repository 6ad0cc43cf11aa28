// Takes into an open review what another device has done with its cards.
import { fetchChangedCards } from '#lib/browser/fetch-review.ts';
import { serverTime } from '#lib/browser/storage/server-time.ts';
import { cardsLeft } from '#lib/cards/review/session-state.ts';
import { maxAskedStates } from '#lib/sync/card-states.ts';
import type { SessionStore } from './resume-session.ts';

/**
 * Asks about the next cards, and about more as long as some have changed. `madeAt` is when the page was rendered.
 * Resolves to whether the server answered.
 */
export async function catchUp(store: SessionStore, madeAt: number): Promise<boolean> {
  const unasked = [...cardsLeft(store.state(), madeAt)];
  while (unasked.length > 0) {
    const changed = await fetchChangedCards(unasked.splice(0, maxAskedStates));
    if (!changed?.length) return changed !== null;
    for (const card of changed) store.dispatch({ ...card, kind: 'fetched', now: serverTime(madeAt) });
  }
  return true;
}
