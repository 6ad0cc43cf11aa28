// Chooses the mistakes for the cheat sheet's first page. A statement is shown whole or not at all, since half of one
// can be wrong.
import { widthOf } from '#lib/diagram/wrap.ts';

export type MissedStatement = {
  /** Plain text, with code in backticks. Undefined if the card has nothing that makes sense alone. */
  readonly text: string | undefined;
  /** The number of recent days on which it was missed. */
  readonly days: number;
  readonly isOpen: boolean;
  readonly isOfToday: boolean;
};

export type Correction = { readonly text: string; readonly note: string };
export type SheetMistakes = {
  readonly shown: readonly Correction[];
  /** Today's mistakes that do not fit. Only a screen has them. */
  readonly folded: readonly Correction[];
  /** Whether some open mistake is in neither list. */
  readonly hasMore: boolean;
};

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
  const shown: Correction[] = [];
  const folded: Correction[] = [];
  const taken = new Set<string | undefined>();
  let free = maxLines;
  for (const { text, days, isOfToday } of mistakes) {
    if (!text || text.length > maxLetters || taken.has(text)) continue;
    const note = days > 1 ? `Missed on ${days} days.` : '';
    const lines = printedLinesOf(`${text} ${note}`);
    const fits = lines <= free;
    if (!fits && !isOfToday) continue;
    (fits ? shown : folded).push({ text, note });
    taken.add(text);
    if (fits) free -= lines + linesBetween;
  }
  return { shown, folded, hasMore: mistakes.some(({ text, isOpen }) => isOpen && !taken.has(text)) };
}
