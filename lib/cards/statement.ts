// What a card teaches, as a text that makes sense without the card.
import type { Card } from './card.ts';
import { plainAnswer, plainQuestion } from './gaps.ts';

/** Plain text, with code in backticks. An own or retired card has no sentence, so it gives its question and answer. */
export function statementOf({ remember, kind, question, answer, own }: Card): string {
  if (remember) return remember;
  if (kind === 'cloze' && !own) return question.replace('____', () => answer.replaceAll('`', ''));
  // No gap has the number 0, so all are filled in.
  const sides = { question, answer, own: own && { gap: 0 } };
  return `${plainQuestion(sides)} ${plainAnswer(sides)}`.trim();
}
