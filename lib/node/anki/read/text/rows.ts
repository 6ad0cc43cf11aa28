// Splits lines into rows of cells at a given separator.
import Papa from 'papaparse';
import { maxOwnCards } from '#lib/cards/own-card.ts';
import { allow } from '#lib/node/reading/cpu-budget.ts';
import { Refusal, tooManyCards } from '#lib/node/reading/refusal.ts';
import { maxHtml } from '../template.ts';
import { maskInLinks, unmask } from './wiki-links.ts';

export type TextRow = {
  /** The number of its first line. */
  readonly line: number;
  readonly lineCount: number;
  readonly cells: readonly string[];
  /** The first cell as it is in the file, before a note's links, highlights and comments are rewritten. */
  readonly source?: string;
  /** Whether the answer is to be asked too. */
  readonly isReversed?: boolean;
  /** Whether the rule of a Markdown table follows it. */
  readonly isHead?: boolean;
};
type Split = Omit<TextRow, 'line'>;

export const maxColumns = 1000;

/** People type these between a question and its answer. There are no quotes, and the answer may have the sign again. */
export const typedSigns: readonly string[] = ['::', ' - ', ' – ', ' — '];

/** Null if its quotes break CSV's rules. */
function quotedRow(lines: readonly string[], start: number, delimiter: string): Split | null {
  let text = '';
  for (let at = start; at < lines.length && text.length < maxHtml; at += 1) {
    text += `${maskInLinks(lines[at]!, delimiter)}\n`;
    if (at > start && !lines[at]?.replaceAll('""', '').includes('"')) continue;
    // People type a space between the separator and an opening quote.
    const tight = text.replace(/"[^"]*"|(?<=^|[,;\t|]) +(?=")/g, (part, at: number) =>
      part[0] === ' ' && (at === 0 || text[at - 1] === delimiter) ? '' : part,
    );
    const { data, errors } = Papa.parse<string[]>(tight, { delimiter, newline: '\n' });
    if (errors.length === 0) return { cells: data[0] ?? [], lineCount: at - start + 1 };
    if (errors.some(({ code }) => code === 'InvalidQuotes')) break;
  }
  return null;
}

/** Reads row by row, so that a stray quote stays text and cannot swallow the rows after it. */
function sheetRow(lines: readonly string[], at: number, delimiter: string): Split {
  const line = lines[at] ?? '';
  const quoted = line.includes('"') ? quotedRow(lines, at, delimiter) : null;
  const cells = quoted?.cells ?? maskInLinks(line, delimiter).split(delimiter, maxColumns + 1);
  return { cells: cells.map((cell) => unmask(cell, delimiter)), lineCount: quoted?.lineCount ?? 1 };
}

/** A gap, code, bold words and C++’s usual namespace. */
const undivided = /\{\{c\d[^{}]*\}\}|\{\{c[\d,]+::|`[^`]*`|\*\*[^*]*\*\*(?!\w)|\bstd::(?=[a-z])/g;

/** Obsidian writes `:::` for a card that is also asked in reverse. */
export function typedRow(lines: readonly string[], start: number, sign: string): Split {
  const line = (lines[start] ?? '').replace(/^\s*[-*•] /, '');
  const at = maskInLinks(line, sign)
    .replace(undivided, (part) => '_'.repeat(part.length))
    .indexOf(sign);
  if (at < 0 && /^#+( |[\w/-]+$)/.test(line)) return { cells: [], lineCount: 1 };
  if (at < 0) return { cells: [line], lineCount: 1 };
  const isReversed = line.startsWith(':::', at);
  return { cells: [line.slice(0, at), line.slice(at + sign.length + Number(isReversed))], lineCount: 1, isReversed };
}

/** Empty, or the rule below the head of a Markdown table. */
const isEmpty = (cell: string): boolean => /^(:?-{3,}:?)?$/.test(cell);

/** Between pipes, one dash is enough for a rule. */
export const isTableRule = (line: string): boolean => /^[\s|:-]+$/.test(line) && /-[ :]*\|[ :]*-/.test(line);

/** Leaves room for rows that turn out to be no cards. */
export function addRow(rows: TextRow[], row: TextRow): void {
  if (rows.push(row) > 2 * maxOwnCards) throw new Refusal(tooManyCards);
}

export function rowsOf(lines: readonly string[], start: number, delimiter: string): readonly TextRow[] {
  const rows: TextRow[] = [];
  const split = typedSigns.includes(delimiter) ? typedRow : sheetRow;
  const isRule = (at: number): boolean => delimiter === '|' && isTableRule(lines[at] ?? '');
  for (let at = start; at < lines.length;) {
    const row = split(lines, at, delimiter);
    const cells = row.cells.map((cell) => cell.trim());
    if (!cells.every(isEmpty) && !isRule(at)) addRow(rows, { ...row, cells, line: at + 1, isHead: isRule(at + 1) });
    at += row.lineCount;
    allow('row', row.lineCount);
  }
  return rows;
}
