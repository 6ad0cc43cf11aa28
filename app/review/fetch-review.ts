// Fetches the cards of a review in the browser.
import { browserUser } from '#components/sync/browser-user.ts';
import { changesOf } from '#components/sync/operation-store.ts';
import { outboxOf } from '#components/sync/page-outbox.ts';
import { TIMEOUT_MS, takeEarlyRequest } from './early-request.ts';
import type { ReviewData } from './review-data.ts';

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
