// Chooses the mistakes for the cheat sheet's first page. A statement is shown whole or not at all, since half of one
// can be wrong.
import { widthOf } from '#lib/diagram/wrap.ts';

export type MissedStatement = {
  /** Plain text, with code in backticks. Undefined if the card has nothing that makes sense alone. */
  readonly text: string | undefined;
  /** The number of recent days on which it was missed. */
  readonly days: number;
  readonly isOpen: boolean;
};

export type Correction = { readonly text: string; readonly note: string };
/** `openLeft` counts the open mistakes that are not shown. */
export type SheetMistakes = { readonly shown: readonly Correction[]; readonly openLeft: number };

/** What is left of a page of Letter, the shorter paper. A browser test prints it. */
const maxLines = 12;
const linesBetween = 0.1;
/** A line of A4, the narrower paper, in the units of `widthOf`. It leaves a margin for the estimate's errors. */
const lineWidth = 660;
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
function printedLinesOf(text: string): number {
  let lines = 1;
  let used = 0;
  let isCode = false;
  for (const word of text.split(/(?<= )/)) {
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

/** Takes each statement that still fits, in the given order, and only once. */
export function sheetMistakesOf(mistakes: readonly MissedStatement[]): SheetMistakes {
  const shown = new Map<string | undefined, Correction>();
  let free = maxLines;
  for (const { text, days } of mistakes) {
    if (free < 1) break;
    if (!text || text.length > maxLetters || shown.has(text)) continue;
    const note = days > 1 ? `Missed on ${days} days.` : '';
    const lines = printedLinesOf(`${text} ${note}`);
    if (lines > free) continue;
    shown.set(text, { text, note });
    free -= lines + linesBetween;
  }
  return {
    shown: [...shown.values()],
    openLeft: mistakes.filter(({ text, isOpen }) => isOpen && !shown.has(text)).length,
  };
}
