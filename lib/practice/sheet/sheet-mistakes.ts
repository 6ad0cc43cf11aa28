// Chooses the open mistakes for the cheat sheet's first page. A card is shown whole or not at all, since half an answer
// can be a wrong one.
import type { Card } from '#lib/cards/card.ts';
import { plainAnswer, plainQuestion } from '#lib/cards/gaps.ts';
import { widthOf } from '#lib/diagram/wrap.ts';

/** Plain text, with code in backticks. */
export type Correction = { readonly id: string; readonly question: string; readonly answer: string };
export type SheetMistakes = { readonly shown: readonly Correction[]; readonly total: number };

/** What is left of a page of Letter, the shorter paper. A browser test prints it. */
const maxLines = 12;
const linesBetween = 0.2;
/** A line of A4, the narrower paper, in the units of `widthOf`. It leaves a margin for the estimate's errors. */
const lineWidth = 670;
const codeLetterWidth = 8;
/** For signs that the site's font may lack, such as Chinese ones and emoji. */
const wideLetterWidth = 17;
/** More than any page holds, so a long card is not measured. */
const maxLetters = 2000;

function letterWidthOf(letter: string, isCode: boolean): number {
  if (!/[ -ÿ‘-”]/.test(letter)) return wideLetterWidth;
  return isCode ? codeLetterWidth : widthOf(letter);
}

/** The server has no fonts, so this is an estimate. */
function printedLinesOf({ question, answer }: Correction): number {
  let lines = 1;
  let used = 0;
  let isCode = false;
  for (const word of `${question} ${answer}`.split(/(?<= )/)) {
    let width = 0;
    for (const letter of word) {
      if (letter === '`') isCode = !isCode;
      else width += letterWidthOf(letter, isCode);
    }
    if (used + width > lineWidth) {
      lines += Number(used > 0) + Math.floor(width / lineWidth);
      used = width % lineWidth;
    } else used += width;
  }
  return lines;
}

/** The card of a quiz question lists its options, most of which are wrong, and may end on a link to its run. */
const withoutOptions = ({ question, answer }: Card): Pick<Card, 'question' | 'answer'> => ({
  question: question.replace(/\n(?:\n- .*)+$/, ''),
  answer: answer.replace(/\n\n\[See it run\].*$/, ''),
});

function correctionOf(card: Card): Correction {
  const { question, answer } = card.own && card.tags.includes('missed') ? withoutOptions(card) : card;
  // No gap has the number 0, so all are filled in.
  const sides = { question, answer, own: card.own && { gap: 0 } };
  return { id: card.id, question: plainQuestion(sides), answer: plainAnswer(sides) };
}

/** Takes each card that still fits, in the given order. */
export function sheetMistakesOf(cards: readonly Card[]): SheetMistakes {
  const shown: Correction[] = [];
  let free = maxLines;
  for (const card of cards) {
    if (free < 1) break;
    if (card.question.length + card.answer.length > maxLetters) continue;
    const correction = correctionOf(card);
    const lines = printedLinesOf(correction);
    if (lines > free) continue;
    shown.push(correction);
    free -= lines + linesBetween;
  }
  return { shown, total: cards.length };
}
