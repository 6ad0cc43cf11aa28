// Reads cards from CSV, TSV and Anki's plain text.
import { createHash } from 'node:crypto';
import type { TextFormat } from '#lib/cards/import.ts';
import { maxOwnCards } from '#lib/cards/own-card.ts';
import { uncounted } from './allowance.ts';
import { type Columns, columnsOf, namesRow } from './columns.ts';
import { decoded, encodingOf } from './encoding.ts';
import { type FileNote, guidFor, type Losses, longAgo, noteOrSkip, tagsOf } from './file-note.ts';
import { markdownOf } from './html.ts';
import type { FindMedia } from './media.ts';
import { notCards, Refusal, tooManyCards } from './refusal.ts';
import { type Headers, type Sheet, sheetOf, type TextRow } from './rows.ts';

const looksLikeHtml =
  /<\/(b|i|u|a|p|em|strong|div|span|font|code|pre|li|td|su[bp])>|\S<br ?\/?>|<img [^<>]*src=|&(nbsp|amp|lt|gt);/i;

function htmlIn(cell: string, headers: Headers): string {
  const stated = headers.get('html')?.toLowerCase();
  if (stated ? stated === 'true' : looksLikeHtml.test(cell)) return cell;
  return cell
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replace(/\n([ \t]*)/g, (_, indent: string) => `<br>${'&nbsp;'.repeat(indent.length)}`);
}

/**
 * A row is known by its question, so a corrected answer updates the card. The same question with another answer is
 * another card.
 */
function guidMaker(): (front: string, back: string) => string {
  const answers = new Map<string, Map<string, number>>();
  return (front, back) => {
    const known = answers.get(front) ?? new Map<string, number>();
    answers.set(front, known.set(back, known.get(back) ?? known.size));
    return createHash('sha256')
      .update(`${known.get(back)} ${front}`)
      .digest('base64url')
      .slice(0, 20);
  };
}

/** The cells of each card of a row, the question first. Anki's two reversed note types are known by their names. */
function cardsIn({ cells }: TextRow, columns: Columns, headers: Headers): readonly (readonly string[])[] {
  const [front = '', back = '', ...others] = [columns.front, columns.back, ...columns.others].map(
    (at) => cells[at] ?? '',
  );
  const type = cells[columns.notetype] || headers.get('notetype') || '';
  const isReversed = /optional reversed/i.test(type) ? Boolean(others.shift()) : /reversed/i.test(type);
  return [[front, back, ...others], ...(isReversed ? [[back, front, ...others]] : [])];
}

function* notesIn(sheet: Sheet, namesAt: number, find: FindMedia, losses: Losses): Generator<FileNote> {
  const [{ headers, rows }, columns, guidOf] = [sheet, columnsOf(sheet, namesAt), guidMaker()];
  for (const row of rows.slice(namesAt + 1)) {
    const cell = (role: Exclude<keyof Columns, 'others'>): string => row.cells[columns[role]] ?? '';
    const guid = cell('guid') || guidOf(cell('front'), cell('back'));
    const tags = tagsOf(`${cell('tags')} ${headers.get('tags') ?? ''}`, cell('deck') || headers.get('deck') || '');
    for (const [template, cells] of cardsIn(row, columns, headers).entries()) {
      const [front = '', ...back] = cells.map((text) => htmlIn(text, headers));
      yield* noteOrSkip(losses, { name: `line ${row.line}`, length: cells.join().length }, () => ({
        guid: guidFor(guid, template),
        front: markdownOf(front, 'question', find),
        back: markdownOf(back.join('<hr>'), 'answer', find),
        tags,
        // A row has no date, so it never replaces a text that was edited here.
        changedAt: longAgo,
        schedules: {},
      }));
    }
  }
}

function checkIsText(start: string): void {
  const controls = start.match(/[^\P{Cc}\s\x80-\x9f]/gu)?.length ?? 0;
  if (controls > 1 + start.length / 50) throw new Refusal(notCards('not a file of cards'));
  if (/^\s*(\[\s*)?\{\s*"[^"]*"\s*:/.test(start)) throw new Refusal(notCards('JSON'));
  if (/^\s*<(!doctype html>\s*<|html[^<>]*>\s*<|\?xml)/i.test(start)) throw new Refusal(notCards('a web page or XML'));
}

export function readText(
  bytes: Buffer,
  chosen: Partial<TextFormat>,
  find: FindMedia,
  losses: Losses,
): { readonly notes: Iterable<FileNote>; readonly format: TextFormat } {
  const encoding = chosen.encoding ?? encodingOf(bytes);
  const text = uncounted(() => decoded(bytes, encoding));
  checkIsText(text.slice(0, 2000));
  const sheet = sheetOf(text.replaceAll('\ufeff', '').normalize(), chosen.separator);
  const namesAt = namesRow(sheet, chosen.firstRow);
  if (sheet.rows.length - namesAt - 1 > maxOwnCards) throw new Refusal(tooManyCards);
  return {
    notes: notesIn(sheet, namesAt, find, losses),
    format: { encoding, separator: sheet.separator, firstRow: namesAt < 0 ? 'card' : 'names' },
  };
}
