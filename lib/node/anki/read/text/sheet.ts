// Splits a text file into Anki's `#key:value` headers and rows of cells. Each card of a note becomes such a row.
import { delimiterOf, type Losses, leaveOut, separators } from '#lib/cards/import.ts';
import { Refusal } from '#lib/node/reading/refusal.ts';
import { maxHtml } from '../template.ts';
import type { CellFormat } from './cell.ts';
import { labelled } from './note-lines.ts';
import { isMostlyCards, noteRows } from './notes.ts';
import { maxColumns, rowsOf, type TextRow } from './rows.ts';
import { type FileHint, guessSeparator, isLabelled, isPunctuation, looksWrong, oddsOfSheet } from './separator.ts';

export type Headers = ReadonlyMap<string, string>;
export type Sheet = {
  readonly headers: Headers;
  readonly delimiter: string;
  readonly cellFormat: CellFormat;
  readonly separatorLooksWrong: boolean;
  readonly rows: readonly TextRow[];
};

const header = /^"?# ?(separator|html|tags|columns|notetype|deck|if matches|match scope|\w+ column) ?:(.*)/i;
/** Such lines may stand between the headers. */
const commentOrBlank = /^(#[^\t,;|]*|# [^\t]*|[\s,;]*)$/;
const maxLines = 500_000;

/** A spreadsheet pads each header with separators, and may put it in quotes. */
const unpadded = (value: string): string => value.slice(0, 1000).replace(/(?<=.)[\s,;"]+$/, '');

/** `length` is the number of lines up to the last header. */
function headersOf(lines: readonly string[]): { readonly headers: Headers; readonly length: number } {
  const headers = new Map<string, string>();
  let length = 0;
  for (const [at, line] of lines.entries()) {
    const [, key, value = ''] = line.replace(/^"?sep=/i, '#separator:').match(header) ?? [];
    if (!key && !commentOrBlank.test(line)) break;
    if (!key) continue;
    headers.set(key.toLowerCase(), unpadded(value).trim() || value.charAt(0));
    length = at + 1;
  }
  return { headers, length };
}

/** Text copied from a chat often comes in a code fence. Its lines stay, empty, so that line numbers are right. */
function withoutFence(lines: readonly string[]): readonly string[] {
  const first = lines.findIndex(Boolean);
  const last = lines.findLastIndex(Boolean);
  return /^```\w*$/.test(lines[first] ?? '') && lines[last] === '```' ? lines.with(first, '').with(last, '') : lines;
}

/** The properties at the top of a note. Their lines stay too, and so does the tag by which Obsidian knows a deck. */
function withoutFrontMatter(lines: readonly string[]): readonly string[] {
  const [rule = '', next = ''] = lines;
  const isProperty = /^[\w-]+( [\w-]+)?:( |$)/.test(next) && labelled(next)?.label !== 'question';
  const end = rule.trim() === '---' && isProperty ? lines.findIndex((line, at) => at > 0 && line.trim() === '---') : -1;
  if (end < 0) return lines;
  const isDeck = lines.slice(0, end).some((line) => /^(tags:|\s*- ).*\bflashcards\b/.test(line));
  return lines.map((line, at) => (at > end ? line : at === 0 && isDeck ? '#flashcards' : ''));
}

/** Enough lines to tell the form of a file. */
function startOf(lines: readonly string[], from: number): readonly string[] {
  let length = 0;
  return lines.slice(from, from + 500).filter((line) => {
    length += line.length;
    return length - line.length < 100_000;
  });
}

/**
 * A spreadsheet saves with its own separator, and keeps the header that names the old one. Only a text with gaps needs
 * no second cell.
 */
function delimiterIn(lines: readonly string[], headers: Headers, length: number, hint: FileHint): string {
  const firstRow = lines.findIndex((line, at) => at >= length && !commentOrBlank.test(line));
  const start = startOf(lines, Math.max(length, firstRow));
  const stated = delimiterOf(headers.get('separator')?.toLowerCase() ?? '');
  const isKnown = Object.values<string>(separators).includes(stated);
  if (isKnown && start.some((line) => line.includes(stated) || line.includes('{{c'))) return stated;
  const sign = guessSeparator(start, hint);
  if (isLabelled(start, sign)) return separators.notes;
  const odds = headers.size > 0 ? 'sure' : oddsOfSheet(start, sign, hint);
  return odds === 'sure' || (odds === 'likely' && !isMostlyCards(startOf(lines, 0))) ? sign : separators.notes;
}

/** `# of nodes?,3` is a card. `# Locks, part 1` is a comment, but it is listed because that is not certain. */
function withoutComments(
  rows: readonly TextRow[],
  lines: readonly string[],
  sign: string,
  losses: Losses,
): readonly TextRow[] {
  for (const [at, { cells, line }] of rows.entries()) {
    const text = lines[line - 1] ?? '';
    const isSplit = cells.filter(Boolean).length > 1;
    if (text[0] !== '#' || text.includes('{{c') || (isSplit && !isPunctuation(text, sign))) return rows.slice(at);
    if (isSplit) leaveOut(losses.skipped, 'Read as a comment', text);
  }
  return [];
}

const isMarkdownFile = (name: string): boolean => /\.(md|markdown)$/i.test(name);

function hintOf(name: string, lines: readonly string[]): FileHint {
  if (/\.[ct]sv$/i.test(name)) return 'sheet';
  return isMarkdownFile(name) || startOf(lines, 0).some((line) => /^#+ [^,;]+$/.test(line)) ? 'note' : 'none';
}

export function sheetOf(
  text: string,
  { separator, name = '' }: { separator?: string; name?: string },
  losses: Losses,
): Sheet {
  const lines = withoutFrontMatter(withoutFence(text.split(/\r{0,2}\n|\r/, maxLines + 1)));
  if (lines.length > maxLines)
    throw new Refusal(`This file has more than ${maxLines.toLocaleString('en')} lines. Split it.`);
  const endless = lines.findIndex((line) => line.length > maxHtml);
  if (endless >= 0) throw new Refusal(`Line ${endless + 1} is too long. Put one card on each line.`);
  const { headers, length } = headersOf(lines);
  const hint = headers.size > 0 ? 'sheet' : hintOf(name, lines);
  const delimiter = separator ? delimiterOf(separator) : delimiterIn(lines, headers, length, hint);
  const namedFormat = isMarkdownFile(name) ? 'markdown' : undefined;
  if (delimiter === separators.notes || delimiter === '::') {
    const cellFormat = namedFormat ?? 'note';
    const rows = noteRows(
      lines.map((line, at) => (at < length ? '' : line)),
      delimiter === '::',
      cellFormat,
      losses,
    );
    return { headers, delimiter, rows, cellFormat, separatorLooksWrong: false };
  }
  const rows = withoutComments(rowsOf(lines, length, delimiter), lines, delimiter, losses);
  const wide = rows.find(({ cells }) => cells.findLastIndex(Boolean) >= maxColumns);
  if (wide) throw new Refusal(`Line ${wide.line} has too many columns. Put one card on each line.`);
  const html = headers.get('html')?.toLowerCase();
  const cellFormat = html ? (html === 'true' ? 'html' : 'text') : (namedFormat ?? 'unknown');
  return { headers, delimiter, rows, cellFormat, separatorLooksWrong: looksWrong(rows, lines, delimiter, hint) };
}
