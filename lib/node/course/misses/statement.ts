// The statement that corrects a missed card, for the cheat sheet. It makes sense without the question and its options.
import { targetOf } from '#content/attacks.ts';
import { drillById } from '#content/drills.ts';
import { attackAnswers } from '#content/misses/attacks.ts';
import { puzzleStatements } from '#content/misses/statements.ts';
import type { Card } from '#lib/cards/card.ts';
import { type Miss, missOfGuid } from '#lib/cards/miss.ts';
import { statementOf } from '#lib/cards/statement.ts';
import { threatsTo } from '#lib/practice/attack/target.ts';
import { isQuestionCard } from '#lib/quiz/question-card.ts';
import { questionById } from '../practice/questions.ts';
import { cardOfMiss } from './course-card.ts';
import { courseCardById } from './question-cards.ts';

function statementOfAttack(questionId: string, id: string): string | undefined {
  const question = questionById(questionId);
  const threat = question && threatsTo(targetOf(questionId)).find((one) => one === id);
  return threat && `${question.title}: ${attackAnswers[threat] ?? targetOf(questionId).remedy}`;
}

function statementOfMiss(miss: Miss): string | undefined {
  const card = courseCardById(cardOfMiss(miss) ?? '');
  if (card) return statementOfMissed(card);
  if (miss.kind === 'attack') return statementOfAttack(miss.of, miss.id);
  if (miss.kind === 'drill') return drillById(miss.id)?.remember;
  return miss.kind === 'level' ? puzzleStatements[miss.id] : undefined;
}

/** The miss for which the site wrote this own card. An own card's `siblingKey` is its guid. */
const missBehind = ({ own, siblingKey = '' }: Card): Miss | undefined => own && missOfGuid(siblingKey);

/** Undefined for a card that was written for a question that the course no longer has. */
export function statementOfMissed(card: Card): string | undefined {
  if (isQuestionCard(card)) return card.asks.remember;
  const miss = missBehind(card);
  return miss ? statementOfMiss(miss) : statementOf(card);
}
