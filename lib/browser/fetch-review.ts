// Fetches the cards of a review in the browser.
import type { ReviewData } from '#lib/node/server/cards/review/review-data.ts';
import { TIMEOUT_MS, takeEarlyRequest } from './early-request.ts';
import { changesOf } from './outbox/operation-store.ts';
import { outboxOf } from './outbox/page-outbox.ts';
import { browserUser } from './storage/browser-user.ts';

/** Null if the server does not answer. */
export async function fetchReview(query: string): Promise<ReviewData | null> {
  const [early, { id }] = [takeEarlyRequest(), browserUser()];
  // The server leaves a graded card out until it has heard of the undo.
  if (changesOf(id).some(({ kind, answer }) => kind === 'undo' && !answer)) await outboxOf(id).flush();
  else if (early && query === '') return early;
  return fetch(`/api/study?${query}`, { signal: AbortSignal.timeout(TIMEOUT_MS) })
    .then((response) => (response.ok ? response.json() : null))
    .catch(() => null);
}
