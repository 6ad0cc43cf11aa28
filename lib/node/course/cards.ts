// Every card of the course, by permanent id.
import { type Card, isEssentialId } from '#lib/cards/card.ts';
import { allLessons, perCourse } from './lessons.ts';
import { placeNow } from './moved.ts';
import { pointCardsAmong } from './practice/point-cards.ts';
import { allRetired } from './retired.ts';

/** Some pages look up a card for every row. */
const index = perCourse(
  (): ReadonlyMap<string, Card> => new Map(allLessons().flatMap(({ cards }) => cards.map((card) => [card.id, card]))),
);

const retiredIndex = perCourse(
  (): ReadonlyMap<string, Card> =>
    new Map(
      allRetired().flatMap(({ id, slug, card }) => {
        if (!card) return [];
        const { slug: lesson, anchor } = placeNow(slug, id);
        return [[id, { ...card, lesson, heading: anchor === 'intro' ? null : anchor }]];
      }),
    ),
);

/** The cards that have left the lessons. Each has the lesson and heading that now teach its subject. */
export const retiredCards = (): readonly Card[] => [...retiredIndex().values()];

export const isRetiredCard = (id: string): boolean => retiredIndex().has(id);

/** The cards of the lessons, in the order of the course. */
export function allCards(): readonly Card[] {
  return [...index().values()];
}

/** The cards that a learner with these ids can be asked. Their missed points come first, and are learnt first. */
export function cardsFor(ids: readonly string[]): readonly Card[] {
  return [...pointCardsAmong(ids), ...allCards()];
}

/** The recall table as cards. A newcomer's deck may begin with them. */
export function recallTable(): readonly Card[] {
  return allCards().filter(({ id }) => isEssentialId(id));
}

/** Also finds a retired card. */
export function cardById(id: string): Card | undefined {
  return index().get(id) ?? retiredIndex().get(id) ?? pointCardsAmong([id])[0];
}
