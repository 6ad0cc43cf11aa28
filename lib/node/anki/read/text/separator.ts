// Finds the separator of a text file. Papa Parse's detection looks at ten rows and only counts cells, so it takes the
// commas of sentences for separators. Its choice stands unless another separator makes cards of more lines.
import Papa from 'papaparse';
import { rowsOf, type TextRow, typedSigns } from './rows.ts';

const sheetSigns = ['\t', ';', ',', '|'];

/** How surely a row is a card, by what splits it. */
const sureness = {
  sheetSign: 1,
  typedSign: 0.9,
  punctuation: 0.8,
  gapWithoutSign: 0.7,
  gap: 0.6,
  cutQuote: 0.4,
  cutSentence: 0.2,
};

/** Whether each of these signs in the line is followed by a space, as in a sentence, or is a decimal comma. */
export const isPunctuation = (line: string, sign: string): boolean =>
  /^[,;]$/.test(sign) && !line.replace(/(?<!\?)[,;] +(?![ "])|\d,(?=\d)/g, '').includes(sign);

function surenessOf({ cells, line }: TextRow, lines: readonly string[], sign: string): number {
  if (cells.filter(Boolean).length < 2) {
    if (!cells.some((cell) => cell.includes('{{c'))) return 0;
    return sign === '\t' ? sureness.gapWithoutSign : sureness.gap;
  }
  const [text, isTyped] = [lines[line - 1] ?? '', typedSigns.includes(sign)];
  const cutsQuote = cells.some((cell) => /[,;\t]"[^"]*$|^[^"]*"[,;\t]\S/.test(cell) && text.includes(cell));
  if (cutsQuote && sign !== '\t') return sureness.cutQuote;
  if (isTyped) return sureness.typedSign;
  if (!text.includes(sign) || !isPunctuation(text, sign)) return sureness.sheetSign;
  // The line is one question, or another sign has divided it before the comma.
  return text.trimEnd().endsWith('?') || /:\s|>>|=/.test(cells[0]!) ? sureness.cutSentence : sureness.punctuation;
}

/** From 0 to 1. It counts lines, so that the lines of code in a quoted cell do not outnumber the rows. */
function fitOf(rows: readonly TextRow[], lines: readonly string[], sign: string): number {
  const sum = (weight: (row: TextRow) => number): number =>
    rows.reduce((total, row) => total + row.lineCount * weight(row), 0);
  return sum((row) => surenessOf(row, lines, sign)) / (sum(() => 1) || 1);
}

/** Many rows have no answer, or a few lines hold all the cards. */
export function looksWrong(rows: readonly TextRow[], lines: readonly string[], sign: string): boolean {
  const cells = rows.length === 1 ? rows[0]!.cells.filter(Boolean) : [];
  const isOneLine = cells.length > 10 || cells.filter((cell) => /\w[,;]\w/.test(cell)).length > 1;
  return isOneLine || fitOf(rows, lines, sign) < 0.55;
}

/** `lines` are the start of the file. Sentences have no tabs, so a tab wins a tie. */
export function guessSeparator(lines: readonly string[]): string {
  const options = { delimitersToGuess: sheetSigns, skipEmptyLines: 'greedy', preview: 1 } as const;
  const { delimiter } = Papa.parse(lines.join('\n'), options).meta;
  const signs = [...new Set(['\t', delimiter, ...sheetSigns, ...typedSigns])];
  const fits = signs.map((sign) => fitOf(rowsOf(lines, 0, sign), lines, sign));
  const best = Math.max(...fits);
  // In Obsidian, cards stand among prose.
  const isNote = best <= sureness.punctuation && lines.some((line) => /\? ?::|^\?\??$/.test(line));
  return isNote ? '::' : signs[fits.indexOf(best)]!;
}
