import 'server-only';
import { guidOfMiss, type Miss } from '#lib/cards/miss.ts';
import { cardOfMiss } from '#lib/node/course/misses/course-card.ts';
import { ownCardId } from '../cards/cards.ts';

/** The id of the card that a wrong answer brings: the course's, or the one that is written for this question. */
export function cardOfQuestion(id: string): string {
  const miss: Miss = { kind: 'quiz', id };
  return cardOfMiss(miss) ?? ownCardId(guidOfMiss(miss), 0);
}
