// Estimates the width of a label in the site's font, since the server cannot measure text.
import { makeMemo } from '#lib/memo.ts';
import { fontPx } from './story.ts';

function letterWidth(letter: string): number {
  if (/[ilj.,:;|!'’()]/.test(letter)) return 0.3;
  if (/[mwMWOQ@]/.test(letter)) return 0.84;
  if (/[A-Z]/.test(letter)) return 0.68;
  return letter === ' ' ? 0.28 : 0.57;
}

const widths = makeMemo<number>(2000);

/** In pixels at the least width. The letters' widths are those of regular text, and labels are bolder. */
export function widthOf(text: string, isBold = false): number {
  const em = widths(text, () => [...text].reduce((sum, letter) => sum + letterWidth(letter), 0));
  return Math.ceil((isBold ? 1.12 : 1.05) * em * fontPx);
}
