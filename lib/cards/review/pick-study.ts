// The cards of one review: those that the plan asks for tonight, else the due ones, or those that the address chooses
// from the learner's own deck, due or not. The drill of a lesson also has cards that join the deck when graded.

import type { Day, LocalDay } from '#lib/day.ts';
import { type Card, comesWithReading } from '../card.ts';
import { type CardChoice, chosenCards, type DeckCard, matching } from '../deck/choice.ts';
import { type ChoiceInAddress, listAddress, studyAddress } from '../deck/choice-address.ts';
import { choiceWords } from '../deck/choice-words.ts';
import { isBeyond } from '../depth.ts';
import { isWaitingMistake, placeAsMistake } from '../schedule/mistake.ts';
import type { Priorities } from '../schedule/priority.ts';
import { isDue } from '../schedule/queue.ts';
import { isFreshQuestion, type Review } from '../schedule/review.ts';
import type { StudyCard } from './session-state.ts';

export type DueCard = Pick<StudyCard, 'card' | 'memory' | 'version' | 'missedAt'>;
/** `inDeck` counts the cards that are set aside too. */
export type Deck = Review<DueCard> & { readonly inDeck: number };

export type Study = Deck & {
  /** Each choice has its own session. The key does not depend on the cards, because grading must not change it. */
  readonly key: string;
  readonly chosen: ChosenStudy | null;
  /** Why the choice in the address could not be used. */
  readonly trouble: string | null;
  readonly hasEssentials?: boolean;
};

export function dueStudy(due: Deck, asked: ChoiceInAddress, more: readonly string[]): Study {
  if (asked.kind === 'bad') return { ...due, key: `trouble: ${asked.why}`, chosen: null, trouble: asked.why };
  return { ...due, key: more.join() || 'due', chosen: null, trouble: null };
}

/** The cards of the `course` that a drill deals even if they are not in the deck: those that reading would bring. */
export function drilledIds(
  asked: ChoiceInAddress,
  course: readonly Card[],
  { path, level }: Priorities,
): readonly string[] {
  if (asked.kind !== 'choice' || !asked.isDrill) return [];
  const cards = course.filter((card) => card.lesson === asked.choice.lesson && comesWithReading(card, path));
  const atLevel = cards.filter(({ depth }) => !isBeyond(depth, level));
  return (atLevel.length > 0 ? atLevel : cards).map(({ id }) => id);
}

/** Like today's cards, a drill leaves out the questions that were missed today, and unseen cards beyond the level. */
export function fitsDrill(entry: DueCard, drilled: readonly string[], today: Day): boolean {
  if (drilled.length === 0) return true;
  const { card, memory } = entry;
  return !isFreshQuestion(entry, today) && (memory !== null || card.own !== undefined || drilled.includes(card.id));
}

/** What a choice takes from a deck. */
export type Selection = {
  readonly picked: readonly (DueCard & { readonly ahead: boolean })[];
  /** How many cards match and can be asked. */
  readonly total: number;
  /** By id: at least the cards of the deck that are due next. */
  readonly upcoming: ReadonlyMap<string, Pick<DeckCard, 'memory' | 'aside'>>;
};

/** From a whole deck, as the browser has it. */
export function chosenStudy(
  due: Deck,
  deck: readonly DeckCard[],
  choice: CardChoice,
  today: LocalDay,
  lessonTitle: string | undefined,
): Study {
  const found = matching(deck, choice, today).filter(({ aside }) => !aside);
  const upcoming = new Map(deck.map((item) => [item.card.id, item]));
  const selection = { picked: chosenCards(found, today), total: found.length, upcoming };
  return selectedStudy(due, selection, choice, today, lessonTitle);
}

export function selectedStudy(
  due: Deck,
  { picked, total, upcoming }: Selection,
  choice: CardChoice,
  today: LocalDay,
  lessonTitle: string | undefined,
): Study {
  const key = studyAddress(choice);
  if (picked.length === 0) {
    const isMistakes = key === studyAddress({ state: 'missed' });
    const trouble = isMistakes ? 'You have no mistakes to fix.' : 'None of your cards match this link.';
    return { ...due, key, chosen: null, trouble };
  }
  const ids = new Set(picked.map(({ card }) => card.id));
  const later = [...upcoming].flatMap(([id, { memory, aside }]) =>
    memory && !aside && !ids.has(id) && !isDue(memory, today) ? [memory.due] : [],
  );
  return {
    cards: picked.map(({ card, memory, version, ahead, missedAt }) => ({
      card,
      memory,
      version,
      ...(ahead ? { ahead } : {}),
      ...(missedAt === undefined ? {} : { missedAt }),
      ...placeAsMistake({ memory, missedAt }, today),
    })),
    nextDue: later.length > 0 ? Math.max(Math.min(...later), today.end) : null,
    sharedOver: 0,
    inDeck: due.inDeck,
    key,
    trouble: null,
    chosen: {
      words: choiceWords(choice, lessonTitle),
      back: listAddress(choice),
      lesson: key === studyAddress({ lesson: choice.lesson }) ? choice.lesson : undefined,
      total,
      ahead: picked.filter((card) => card.ahead && !isWaitingMistake(card, today)).length,
      othersDue: due.cards.filter(({ card }) => !ids.has(card.id)).length,
    },
  };
}

export type ChosenStudy = {
  readonly words: string;
  /** The address of the list that they were chosen from. */
  readonly back: string;
  /** Its slug, if only a lesson was chosen. Its cards may not be in that list yet. */
  readonly lesson?: string | undefined;
  /** How many cards match. A session has at most fifty of them. */
  readonly total: number;
  /** How many cards of this session are not due yet. */
  readonly ahead: number;
  /** How many other cards are due. */
  readonly othersDue: number;
};
