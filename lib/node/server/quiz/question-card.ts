// The cards that stand for a quiz question.
import 'server-only';
import { guidOfMiss } from '#lib/cards/miss.ts';
import { questionCardIdOf } from '#lib/node/course/misses/question-cards.ts';
import { ownCardId } from '../cards/cards.ts';

/** Its card, and the own card that earlier releases wrote for some questions. Only a history reads `seed`. */
export function cardsOfQuestion(id: string, seed?: number): readonly string[] {
  const miss = { kind: 'quiz', id, seed } as const;
  return [questionCardIdOf(miss) ?? [], ownCardId(guidOfMiss(miss), 0)].flat();
}
