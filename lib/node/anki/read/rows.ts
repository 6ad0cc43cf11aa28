// Splits a text file into Anki's `#key:value` headers and rows of cells.
import Papa from 'papaparse';
import { type Separator, separators } from '#lib/cards/import.ts';
import { maxOwnCards } from '#lib/cards/own-card.ts';
import { allow } from './allowance.ts';
import { Refusal, tooManyCards } from './refusal.ts';
import { maxHtml } from './template.ts';

export type Headers = ReadonlyMap<string, string>;
export type TextRow = { readonly line: number; readonly cells: readonly string[] };
export type Sheet = { readonly headers: Headers; readonly separator: Separator; readonly rows: readonly TextRow[] };

const header = /^"?# ?(separator|html|tags|columns|notetype|deck|if matches|match scope|\w+ column) ?:(.*)/i;
/** A row such as `#include,what it does` is a card. */
const commentOrBlank = /^(#[^\t,;|]*|# [^\t]*|[\s,;]*)$/;
const maxLines = 500_000;
const maxColumns = 1000;

/** A spreadsheet pads each header with separators, and may put it in quotes. */
const unpadded = (value: string): string => value.slice(0, 1000).replace(/(?<=.)[\s,;"]+$/, '');

function headersOf(lines: readonly string[]): { readonly headers: Headers; readonly length: number } {
  const headers = new Map<string, string>();
  let length = 0;
  for (const line of lines) {
    const [, key, value = ''] = line.replace(/^"?sep=/i, '#separator:').match(header) ?? [];
    if (key) headers.set(key.toLowerCase(), unpadded(value).trim() || value.charAt(0));
    else if (!commentOrBlank.test(line)) break;
    length += 1;
  }
  return { headers, length };
}

/** Text copied from a chat often comes in a code fence. Its lines stay, empty, so that line numbers are right. */
function withoutFence(lines: readonly string[]): readonly string[] {
  const [first, last] = [lines.findIndex(Boolean), lines.findLastIndex(Boolean)];
  return /^```\w*$/.test(lines[first] ?? '') && lines[last] === '```' ? lines.with(first, '').with(last, '') : lines;
}

function separatorNamed(value = ''): Separator | undefined {
  const names = Object.keys(separators) as Separator[];
  return names.find((name) => name === value.toLowerCase() || separators[name] === value);
}

/** The cells of the row that starts at this line, and its number of lines. Null if its quotes break CSV's rules. */
function quotedRow(lines: readonly string[], start: number, delimiter: string): readonly [string[], number] | null {
  let text = '';
  for (let at = start; at < lines.length && text.length < maxHtml; at += 1) {
    text += `${lines[at]}\n`;
    if (!lines[at]?.includes('"')) continue;
    // People type a space between the separator and an opening quote.
    const tight = text.replace(/"[^"]*"|(?<=^|[,;\t|]) +(?=")/g, (part, at: number) =>
      part[0] === ' ' && (at === 0 || text[at - 1] === delimiter) ? '' : part,
    );
    const { data, errors } = Papa.parse<string[]>(tight, { delimiter, newline: '\n' });
    if (errors.length === 0) return [data[0] ?? [], at - start + 1];
    if (errors.some(({ code }) => code === 'InvalidQuotes')) break;
  }
  return null;
}

/** Reads row by row, so that a stray quote stays text and cannot swallow the rows after it. */
function rowsOf(lines: readonly string[], start: number, delimiter: string): readonly TextRow[] {
  const rows: TextRow[] = [];
  for (let at = start; at < lines.length; ) {
    const line = lines[at] ?? '';
    const quoted = line.includes('"') ? quotedRow(lines, at, delimiter) : null;
    const [parts, length] = quoted ?? [line.split(delimiter, maxColumns + 1), 1];
    const cells = parts.map((cell) => cell.trim());
    if (cells.some(Boolean) && rows.push({ line: at + 1, cells }) > 2 * maxOwnCards) throw new Refusal(tooManyCards);
    at += length;
    allow('row');
  }
  return rows;
}

/** The separator that splits the most rows, most evenly. Sentences have commas, so a tab or semicolon wins a tie. */
function guessSeparator(lines: readonly string[]): Separator {
  const score = (name: Separator): number => {
    const data = rowsOf(lines, 0, separators[name]).map(({ cells }) => cells);
    const widths = data.map((cells) => cells.length).filter((width) => width > 1);
    const alike = widths.filter((width) => name === 'tab' || width === widths[widths.length >> 1]).length;
    const cutQuotes = data.filter((cells) => cells.some((cell) => /[,;\t]"[^"]*$/.test(cell))).length;
    return widths.length + (alike - cutQuotes) / 4;
  };
  const likely: readonly Separator[] = ['tab', 'semicolon', 'comma', 'pipe'];
  return likely.reduce((best, name) => (score(name) > score(best) ? name : best));
}

/**
 * A spreadsheet saves with its own separator, and keeps the header that names the old one. Only a text with gaps needs
 * no second cell.
 */
function separatorOf(lines: readonly string[], stated: Separator | undefined): Separator {
  const fits = stated && lines.some((line) => line.includes(separators[stated]) || line.includes('{{c'));
  return fits ? stated : guessSeparator(lines);
}

export function sheetOf(text: string, chosen?: Separator): Sheet {
  const lines = withoutFence(text.split(/\r{0,2}\n|\r/, maxLines + 1));
  if (lines.length > maxLines)
    throw new Refusal(`This file has more than ${maxLines.toLocaleString('en')} lines. Split it.`);
  const endless = lines.findIndex((line) => line.length > maxHtml);
  if (endless >= 0) throw new Refusal(`Line ${endless + 1} is too long. Put one card on each line.`);
  const { headers, length } = headersOf(lines);
  const start = lines.slice(length, length + 200).map((line) => line.slice(0, 5000));
  const separator = chosen ?? separatorOf(start, separatorNamed(headers.get('separator')));
  const rows = rowsOf(lines, length, separators[separator]);
  const wide = rows.find(({ cells }) => cells.findLastIndex(Boolean) >= maxColumns);
  if (wide) throw new Refusal(`Line ${wide.line} has too many columns. Put one card on each line.`);
  return { headers, separator, rows };
}
