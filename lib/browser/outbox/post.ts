// The outbox's way to the server.
import type { ChangeMarks } from '#lib/sync/change-marks.ts';
import type { Me } from '#lib/sync/me.ts';
import { type Receipt, visitorId } from '#lib/sync/operation.ts';
import { noteSaved, tabHeaders } from '../offline/on-change.ts';
import { guestKey } from '../storage/browser-user.ts';
import type { OutboxEntry } from './operation-store.ts';

/** The server merges an operation that `waited`. It refuses any other if the card has changed since. */
export type Sent = OutboxEntry & { readonly waited: boolean };

/** One receipt for each operation, all of one owner. `wrong-user`: someone else is signed in. */
export type Send = (owner: string, batch: readonly Sent[]) => Promise<readonly Receipt[] | 'wrong-user'>;

const timeoutMs = 10_000;

type Reply = {
  readonly kind: string;
  readonly answers?: readonly Receipt[];
  readonly changes?: ChangeMarks;
  readonly me?: Me;
};

/** `take` gets the learner's marks, or null if the reply has none. */
export type MeRequest = { readonly query: { readonly lesson: string }; take(value: Me | null): void };

let askForMe: (() => MeRequest) | undefined;

/** From now on, the reply to a save brings the learner's marks if it may have changed them. */
export function askWithSaves(ask: () => MeRequest): void {
  askForMe = ask;
}

let isMeWanted = false;

/** For a grade after which the page cannot count the due cards itself. */
export function askWithNextSave(): void {
  isMeWanted = true;
}

/** A review counts its own cards, an interview asks when it has made some, and typed words change no mark. */
const changesMarks = (one: Sent): boolean =>
  one.owner === visitorId ||
  ('cardId' in one ? one.waited : !['draft', 'first-try'].includes(one.kind) && (one.kind !== 'move' || one.waited));

export const post: Send = async (viewerId, batch) => {
  const marks = isMeWanted || batch.some(changesMarks) ? askForMe?.() : undefined;
  isMeWanted = false;
  const operations = batch.map(({ id: reviewId, owner: _, ...rest }) => ({ ...rest, reviewId }));
  const response = await fetch('/api/reviews', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', ...tabHeaders },
    body: JSON.stringify({
      viewerId,
      operations,
      me: marks?.query,
      ...(viewerId === visitorId && { guestKey: guestKey() }),
    }),
    signal: AbortSignal.timeout(timeoutMs),
  });
  // Only a batch of one can be too long, and it must not block the others.
  if (response.status === 413 && batch.length === 1) return [{ kind: 'too-long' }];
  const { kind, answers = [], changes, me = null } = (await response.json()) as Reply;
  // A new user starts the page's listeners again, so they get the receipts first.
  if (marks && kind === 'answered') setTimeout(marks.take, 0, me);
  noteSaved(changes);
  return kind === 'somebody-else' ? 'wrong-user' : answers;
};
