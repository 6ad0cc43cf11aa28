// The cards that stand for a quiz question.
import 'server-only';
import { guidOfMiss } from '#lib/cards/miss.ts';
import { cardOfMiss } from '#lib/node/course/misses/course-card.ts';
import { ownCardId } from '../cards/cards.ts';

/** The id of the card that is written for this question. Earlier releases wrote one for more questions. */
const ownCardOfQuestion = (id: string): string => ownCardId(guidOfMiss({ kind: 'quiz', id }), 0);

/** The id of the card that a wrong answer brings to a learner who has no own card for it yet. */
export const cardOfQuestion = (id: string): string => cardOfMiss({ kind: 'quiz', id }) ?? ownCardOfQuestion(id);

/** The cards that can hold its mistake, the preferred one first. */
export const cardsOfQuestion = (id: string): readonly string[] => [
  ...new Set([ownCardOfQuestion(id), cardOfQuestion(id)]),
];
