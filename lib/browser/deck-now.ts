// The learner's deck and marks as far as this browser knows them.

import { type Returns, returnsInLesson } from '#lib/cards/review/returns.ts';
import { reviewOf } from '#lib/cards/schedule/review.ts';
import { dayAt, type LocalDay, zoneNamed } from '#lib/day.ts';
import type { Me } from '#lib/sync/me.ts';
import { caughtUp, lessonsRead } from '#lib/sync/stored-deck.ts';
import { type DeckCopy, storedCopy } from './deck-copy.ts';
import { changesOf } from './outbox/operation-store.ts';
import { browserUser, visitor } from './storage/browser-user.ts';
import { catchUpTo, serverTime } from './storage/server-time.ts';

export type DeckNow = DeckCopy & { readonly now: number; readonly today: LocalDay };

/** Null if the browser has no copy. */
export async function deckNow(): Promise<DeckNow | null> {
  const copy = await storedCopy();
  if (!copy) return null;
  const viewerId = browserUser().id;
  const changes = changesOf(viewerId);
  catchUpTo(changes.at(-1)?.at ?? 0);
  const now = serverTime();
  const today = dayAt(now, zoneNamed(Intl.DateTimeFormat().resolvedOptions().timeZone) ?? 'UTC');
  return {
    ...copy,
    viewerId,
    now,
    today,
    ...caughtUp(copy, changes, now, today),
    read: [...new Set([...copy.read, ...lessonsRead(changes)])],
  };
}

/** Stands in for /api/me. `last` is its last answer on this page. */
export async function storedMe(last: Me | null): Promise<Me | null> {
  const stored = await deckNow();
  if (!stored) return null;
  const { deck, learner, today, read } = stored;
  const { id, guest } = browserUser();
  const user = id === visitor.id ? { who: null } : { who: { name: null, guest }, viewerId: id };
  const kept = deck.flatMap(({ card, aside }) => (aside || card.own ? [] : [card.id]));
  return {
    changed: {},
    answers: [],
    levels: [],
    exercises: [],
    ...last,
    ...user,
    read,
    kept,
    due: reviewOf(deck, learner, today).cards.length,
  };
}

/** Stands in for /api/returns. */
export async function storedReturns(cardId: string): Promise<Returns | null> {
  const stored = await deckNow();
  if (!stored) return null;
  const unseen = stored.others.map((card) => ({ card, memory: null, version: 0 }));
  const entry = [...stored.deck, ...unseen].find(({ card }) => card.id === cardId);
  return entry ? returnsInLesson(entry, stored) : null;
}
