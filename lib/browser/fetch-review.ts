// Tells whether the cards that came with a page are outdated, and fetches them again.
import type { ReviewData } from '#lib/cards/review/session-props.ts';
import type { SessionCard } from '#lib/cards/review/session-state.ts';
import type { CardStatesReply, ChangedCard } from '#lib/sync/card-states.ts';
import { addsCards, cardIdOf, type Operation } from '#lib/sync/operation.ts';
import { fetchJson } from './offline/fetch-json.ts';
import { changesOf } from './outbox/operation-store.ts';
import { outbox } from './outbox/outbox.ts';
import { browserUser } from './storage/browser-user.ts';
import { serverTime } from './storage/server-time.ts';

const timeoutMs = 10_000;
const maxFlushWaitMs = 3_000;

/** The server chooses the cards without this work until it has heard of it. A session applies waiting grades itself. */
const changesChoice = (operation: Operation): boolean => operation.kind === 'undo' || addsCards(operation);
const isServerBehind = (): boolean => outbox.waiting().some(changesChoice);

/** After Back, the router shows a page again with the cards that it had then. */
const shown = new WeakSet<ReviewData>();
export const noteShown = (rendered: ReviewData): void => void shown.add(rendered);

/** `isFromRouter`: the outbox kept sending while the page loaded, so recent work may have been saved too late. */
export function isOutdated(rendered: ReviewData, isFromRouter: boolean): boolean {
  if (shown.has(rendered) || isServerBehind()) return true;
  const isRecent = ({ at = 0 }: Operation): boolean => at > serverTime() - timeoutMs;
  return isFromRouter && changesOf(browserUser().id).filter(changesChoice).some(isRecent);
}

/** Sends what waits, but gives up waiting on a network that hangs. */
export const sendSoon = (): Promise<unknown> =>
  Promise.race([outbox.flush(), new Promise((resolve) => setTimeout(resolve, maxFlushWaitMs))]);

/** Null if the server does not answer. */
export async function fetchReview(query: string): Promise<ReviewData | null> {
  if (isServerBehind()) await sendSoon();
  return fetchJson(`/api/study?${query}`, { signal: AbortSignal.timeout(timeoutMs) });
}

/**
 * The cards that have a newer version on the server, or null if it does not answer. One with an operation that waits
 * gets that in its receipt.
 */
export async function fetchChangedCards(cards: readonly SessionCard[]): Promise<readonly ChangedCard[] | null> {
  const query = new URLSearchParams(cards.map(({ id, version }) => [id, String(version)]));
  const reply = await fetchJson<CardStatesReply>(`/api/card-states?${query}`, {
    signal: AbortSignal.timeout(timeoutMs),
  });
  const waiting = new Set(outbox.waiting().map(cardIdOf));
  return reply?.viewerId === browserUser().id ? reply.changed.filter(({ cardId }) => !waiting.has(cardId)) : null;
}
