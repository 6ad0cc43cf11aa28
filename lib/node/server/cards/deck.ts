// A learner's whole deck: their own cards, the cards of points they missed, then in the order of the course every card they have kept or
// graded, and every card of a lesson they have read. due-cards.ts says which cards are asked today.
import 'server-only';
import type { Card } from '#lib/cards/card.ts';
import { type DeckCard, forgottenDays } from '#lib/cards/deck/choice.ts';
import type { Day } from '#lib/day.ts';
import { cardsFor } from '#lib/node/course/cards.ts';
import { type Read, reader, storedTime } from '../reader.ts';
import { courseStates, type State, standingSince, statesOf, unstarted } from './card-states.ts';
import { ownCards } from './cards.ts';

export const lessonsRead = (read: Read, userId: string): ReadonlySet<string> =>
  new Set(read<[string]>('SELECT slug FROM LessonRead WHERE userId = :userId', { userId }).map(([slug]) => slug));

/** A card that the course no longer has keeps its log but is not asked. */
export function courseDeck(
  read: Read,
  userId: string,
  planned: readonly string[],
): readonly (State & { readonly card: Card })[] {
  const [states, lessons] = [courseStates(read, userId), lessonsRead(read, userId)];
  return cardsFor([...states.keys()])
    .filter(({ id, lesson }) => states.has(id) || lessons.has(lesson) || planned.includes(id))
    .map((card) => {
      const { memory, version, aside } = states.get(card.id) ?? unstarted;
      return { card, memory, version, aside };
    });
}

export const ownCardsWithIds = (read: Read, userId: string, ids: readonly string[]): readonly Card[] =>
  ownCards(read, 'id IN (SELECT value FROM json_each(:ids))', { userId, ids: JSON.stringify(ids) });

type Part = {
  /** Leaves out the own cards of other lessons, which may be thousands. */
  readonly lesson?: string | undefined;
  /** Adds these cards of unread lessons. */
  readonly planned?: readonly string[] | undefined;
};

export async function deckCards(
  userId: string,
  today: Day,
  { lesson = '', planned = [] }: Part = {},
): Promise<readonly DeckCard[]> {
  const read = await reader();
  const since = storedTime(today.end - forgottenDays * 86_400_000);
  const again = new Set(read<[string]>(`SELECT cardId ${standingSince} AND grade = 1`, { userId, since }).flat());
  const cards = ownCards(read, `:lesson IN ('', lesson) ORDER BY createdAt, id`, { userId, lesson });
  const states = statesOf(
    read,
    userId,
    cards.map(({ id }) => id),
  );
  const own = cards.map((card) => ({ card, ...(states.get(card.id) ?? unstarted) }));
  return [...own, ...courseDeck(read, userId, planned)].map((item) => ({
    ...item,
    forgotten: again.has(item.card.id),
  }));
}
