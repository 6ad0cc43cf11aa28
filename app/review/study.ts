// The cards of one review: those that the plan asks for tonight, else the due ones, or those that the address chooses from the learner's
// own deck, due or not. An address cannot add a card to the deck.
import { choiceWords } from '#components/deck/choice-words.ts';
import type { Chosen } from '#components/deck/study-head.tsx';
import { lessonBySlug } from '#lib/node/content/lessons.ts';
import { deckCards } from '#lib/node/server/deck.ts';
import { type Deck, deckOf } from '#lib/node/server/due-cards.ts';
import { chosenCards, withoutAside } from '#lib/study/choice.ts';
import type { LocalDay } from '#lib/study/day.ts';
import { isDue } from '#lib/study/queue.ts';
import { upToIn } from '#lib/study/review.ts';
import type { Query } from '../query.ts';
import { fromAddress, listAddress, studyAddress } from './address.ts';

export type Study = Deck & {
  /** Differs for each choice, because each has its own session. Does not depend on the cards found, because grading must not change it. */
  readonly key: string;
  readonly chosen: Chosen | null;
  /** Why the choice in the address could not be used. */
  readonly trouble: string | null;
};

export async function studyOf(userId: string, query: Query, today: LocalDay): Promise<Study> {
  const asked = fromAddress(query);
  const upTo = upToIn(query.more);
  const due = await deckOf(userId, today, upTo);
  const ordinary = { ...due, key: upTo > 0 ? `up to ${upTo}` : 'due', chosen: null, trouble: null };
  if (asked.kind === 'nothing') return ordinary;
  if (asked.kind === 'bad') return { ...ordinary, key: `trouble: ${asked.why}`, trouble: asked.why };
  const { choice } = asked;
  const deck = await deckCards(userId, today, { lesson: choice.lesson });
  const picked = chosenCards(deck, choice, today);
  const key = studyAddress(choice);
  if (picked.length === 0) return { ...ordinary, key, trouble: 'No cards in your deck match this link.' };
  const ids = new Set(picked.map(({ card }) => card.id));
  const others = deck.filter(({ card, aside }) => !aside && !ids.has(card.id));
  const later = others.flatMap(({ memory }) => (memory && !isDue(memory, today) ? [memory.due] : []));
  const isFront = new Set(due.cards.flatMap(({ card, front }) => (front ? [card.id] : [])));
  return {
    cards: picked.map(({ card, memory, version, ahead }) => ({
      ...{ card, memory, version },
      ...(ahead ? { ahead } : {}),
      ...(isFront.has(card.id) ? { front: true } : {}),
    })),
    nextDue: later.length > 0 ? Math.max(Math.min(...later), today.end) : null,
    sharedOver: 0,
    more: null,
    inDeck: due.inDeck,
    key,
    trouble: null,
    chosen: {
      words: choiceWords(choice, lessonBySlug(choice.lesson ?? '')?.title),
      back: listAddress(choice),
      total: withoutAside(deck, choice, today).length,
      ahead: picked.filter((card) => card.ahead).length,
      othersDue: due.cards.filter(({ card }) => !ids.has(card.id)).length,
    },
  };
}
