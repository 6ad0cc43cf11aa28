// Finds the separator of a text file. Papa Parse's detection looks at ten rows and only counts cells, so it takes the
// commas of sentences for separators. Its choice stands unless another separator makes cards of more lines.
import Papa from 'papaparse';
import { areNames } from './column-names.ts';
import { labelled, lineOf, sidesInLine } from './note-lines.ts';
import { isTableRule, rowsOf, type TextRow, typedSigns } from './rows.ts';
import { maskInLinks } from './wiki-links.ts';

const sheetSigns = ['\t', ';', ',', '|'];

/** What a file's name, or else a Markdown heading, says about commas that could be a sentence's. */
export type FileHint = 'sheet' | 'note' | 'none';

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

/** Words in quotes, after which the sentence goes on. A cell in quotes would end there. */
const quotedWords = /(?<= )"[^",;][^"]*"(?= [^\s,;])/g;

/** Whether each of these signs in the line is followed by a space, as in a sentence, or is a decimal comma. */
export const isPunctuation = (line: string, sign: string): boolean =>
  /^[,;]$/.test(sign) &&
  !maskInLinks(line, sign)
    .replace(quotedWords, '_')
    .replace(/(?<![? ])[,;] +(?![ "])|\d,(?=\d)/g, '')
    .includes(sign);

const joiningWord = /^(and|but|or|so|as|which|although|because|especially|however|since|unless|while) /;

const isOneSentence = ([first = '', second = '']: readonly string[]): boolean =>
  /^\S+ .*[^?]$/.test(first) && joiningWord.test(second);

/** `lease, a lock that ends` is a card. Not so a question, a list item, or a line that another sign divides first. */
function isSentence(line: string, [first = '', ...rest]: readonly string[], hint: FileHint): boolean {
  if (/\?\s*$|^\s*([-*+>#]+|\d+\.) /.test(line) || /:\s|>>|=|[.!] \p{Lu}/u.test(first)) return true;
  if (hint === 'sheet') return false;
  if (hint === 'note' || /^\p{Lu}[^;]*[.!…]\s*$/u.test(line) || /\s\d+,\d{3} /.test(line)) return true;
  const words = first.split(' ').length;
  if (isOneSentence([first, ...rest])) return true;
  const goesOn = /^\p{Ll}/u.test(rest[0] ?? '');
  const after = rest.join(' ');
  return goesOn && (/[.!:]( |$)/.test(after) ? words > 1 || rest.length > 1 : words > 3 && after.includes(' '));
}

function surenessOf({ cells, line }: TextRow, lines: readonly string[], sign: string, hint: FileHint): number {
  if (cells.filter(Boolean).length < 2) {
    if (!cells.some((cell) => cell.includes('{{c'))) return 0;
    return sign === '\t' ? sureness.gapWithoutSign : sureness.gap;
  }
  const text = lines[line - 1] ?? '';
  const isTyped = typedSigns.includes(sign);
  const cutsQuote = cells.some((cell) => /[,;\t]"[^"]*$|^[^"]*"[,;\t]\S/.test(cell) && text.includes(cell));
  if (cutsQuote && sign !== '\t') return sureness.cutQuote;
  if (isTyped) return sign !== '::' && isOneSentence(cells) ? sureness.cutSentence : sureness.typedSign;
  if (!text.includes(sign) || !isPunctuation(text, sign)) return sureness.sheetSign;
  return isSentence(text, cells, hint) ? sureness.cutSentence : sureness.punctuation;
}

/** From 0 to 1. It counts lines, so that the lines of code in a quoted cell do not outnumber the rows. */
function fitOf(rows: readonly TextRow[], lines: readonly string[], sign: string, hint: FileHint): number {
  const sum = (weight: (row: TextRow) => number): number =>
    rows.reduce((total, row) => total + row.lineCount * weight(row), 0);
  return sum((row) => surenessOf(row, lines, sign, hint)) / (sum(() => 1) || 1);
}

/** `Q: Why? A: So`, but not the options `A: one B: two`. */
const holdsAnswer = (cell: string, line: string): boolean =>
  sidesInLine(cell.trim(), line)[1]?.includes(' B:') === false;

/**
 * Whether labels rather than this sign divide the cards, because the lines are questions and answers in turn, or most
 * questions have a labelled answer. In a sheet, that label would begin a later cell, or stand inside a quoted one.
 */
export function isLabelled(lines: readonly string[], sign: string): boolean {
  const labels = lines.filter((line) => line.trim()).map((line) => lineOf(line).label);
  if (/^(question,answer,)+$/.test(`${labels.join()},`)) return true;
  const rows = rowsOf(lines, 0, sign).map(({ line, cells }) => ({
    label: lineOf(lines[line - 1]!).label,
    isSplit: cells.filter(Boolean).length > 1,
    hasAnswer:
      cells.some((cell) => holdsAnswer(cell, lines[line - 1]!)) &&
      !cells.slice(1).some((cell) => labelled(cell)?.words),
  }));
  const marked = rows.filter(({ label }) => label);
  const questions = marked.filter(({ label }) => label === 'question');
  const cards = marked.filter(
    (row, at) => row.label === 'question' && (row.hasAnswer || marked[at + 1]?.label === 'answer'),
  );
  if (cards.length <= questions.length / 2) return false;
  // Long answers outnumber the labels, but so do the rows of a sheet in which a few happen to begin with one.
  const above = rows.slice(0, rows.indexOf(cards[0]!)).filter(({ isSplit }) => isSplit);
  return marked.length > rows.length / 2 || (above.length <= 1 && (cards.length > 1 || !cards[0]!.isSplit));
}

const minFit = 0.55;

/**
 * Whether these lines are rows of cards. It is only `likely` if a note could look the same, or if many rows lack their
 * answer but nothing in them is prose or Markdown.
 */
export function oddsOfSheet(lines: readonly string[], sign: string, hint: FileHint): 'sure' | 'likely' | 'unlikely' {
  const rows = rowsOf(lines, 0, sign);
  const surenesses = rows.map((row) => surenessOf(row, lines, sign, hint));
  const sureShare = surenesses.filter((one) => one === sureness.sheetSign).length / rows.length;
  const hasTable =
    sign === '|' && lines.some((line) => /^\|[ :]*---/.test(line) || (line[0] === '|' && isTableRule(line)));
  const hasProse = rows.some(({ cells: [first, second] }) => second === undefined && first?.[0] !== '#');
  // Among prose, a table holds cards only if its head says so.
  if (hasTable && hasProse && !areNames(rows.find(({ cells }) => cells[1])?.cells ?? [])) return 'unlikely';
  // A tab may follow a label such as `Q:`.
  const labels = rows.filter(({ cells: [first = ''] }) => /^\p{L}+ ?\d*[:.]$/u.test(first));
  const isSure = sign === '::' || (sureShare > 0.5 && sign !== '|' && labels.length <= rows.length / 2);
  if (fitOf(rows, lines, sign, hint) >= minFit) return isSure ? 'sure' : 'likely';
  const isPlain = !surenesses.includes(sureness.cutSentence) && !lines.some((line) => /^(#+|[-*]) |^```/.test(line));
  return isPlain && sureShare >= 0.2 ? 'likely' : 'unlikely';
}

/** Many rows have no answer, or a few lines hold all the cards. */
export function looksWrong(rows: readonly TextRow[], lines: readonly string[], sign: string, hint: FileHint): boolean {
  const cells = rows.length === 1 ? rows[0]!.cells.filter(Boolean) : [];
  const isOneLine = cells.length > 10 || cells.filter((cell) => /\w[,;]\w/.test(cell)).length > 1;
  return isOneLine || fitOf(rows, lines, sign, hint) < minFit;
}

/** `lines` are the start of the file. Sentences have no tabs, so a tab wins a tie. */
export function guessSeparator(lines: readonly string[], hint: FileHint): string {
  const options = { delimitersToGuess: sheetSigns, skipEmptyLines: 'greedy', preview: 1 } as const;
  const { delimiter } = Papa.parse(lines.join('\n'), options).meta;
  const signs = [...new Set(['\t', delimiter, ...sheetSigns, ...typedSigns])];
  const fits = signs.map((sign) => fitOf(rowsOf(lines, 0, sign), lines, sign, hint));
  return signs[fits.indexOf(Math.max(...fits))]!;
}
