// The learner's deck and marks as far as this browser knows them.

import { askedIn } from '#lib/cards/deck/choice-address.ts';
import { withEssentials } from '#lib/cards/review/essentials.ts';
import { moreIn, reviewOfMore } from '#lib/cards/review/more.ts';
import { nextCardsOf } from '#lib/cards/review/next-cards.ts';
import { chosenStudy, drilledIds, dueStudy, fitsDrill, type Study } from '#lib/cards/review/pick-study.ts';
import { type Returns, returnsInLesson } from '#lib/cards/review/returns.ts';
import { reviewOf } from '#lib/cards/schedule/review.ts';
import { dayAt, type LocalDay, zoneNamed } from '#lib/day.ts';
import type { Query } from '#lib/query.ts';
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

/** Stands in for /api/study. */
export function storedStudy({ deck, others, learner, today, lessonTitles, read }: DeckNow, query: Query): Study {
  const asked = askedIn(query, (slug) => Object.hasOwn(lessonTitles, slug));
  const more = moreIn(query.more);
  const inDeck = new Set(deck.map(({ card }) => card.id));
  const course = [...deck.flatMap(({ card }) => (card.own ? [] : card)), ...others.filter(({ id }) => !inDeck.has(id))];
  const drilled = drilledIds(asked, course, learner);
  const unseen = others
    .filter(({ id }) => (more.includes(id) || drilled.includes(id)) && !inDeck.has(id))
    .map((card) => ({ card, memory: null, version: 0, aside: false, forgotten: false }));
  const all = [...deck, ...unseen];
  const review = more.length > 0 ? reviewOfMore(all, learner, today, more) : reviewOf(deck, learner, today);
  const due = { ...review, inDeck: deck.length };
  const fitting = all.filter((item) => fitsDrill(item, drilled, today));
  const study =
    asked.kind === 'choice'
      ? chosenStudy(due, fitting, asked.choice, today, lessonTitles[asked.choice.lesson ?? ''])
      : dueStudy(due, asked, more);
  return withEssentials(study, course, { deck, learner, today, hasRead: read.length > 0 });
}

/** Stands in for /api/me. `last` is its last answer on this page. */
export async function storedMe(last: Me | null): Promise<Me | null> {
  const stored = await deckNow();
  if (!stored) return null;
  const { deck, now, today, read } = stored;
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
    due: nextCardsOf(storedStudy(stored, {}), now, today).left,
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
