// Reads cards from CSV, TSV, notes, and the plain text of Anki and Quizlet.
import { createHash } from 'node:crypto';
import {
  type ColumnRole,
  type FoundFormat,
  maxChosenColumns,
  separators,
  shortened,
  type TextFormat,
} from '#lib/cards/import.ts';
import { maxOwnCards } from '#lib/cards/own-card.ts';
import { uncounted } from '#lib/node/reading/cpu-budget.ts';
import { decoded, encodingOf } from '#lib/node/reading/encoding.ts';
import { notCards, Refusal, tooManyCards } from '#lib/node/reading/refusal.ts';
import { type FileNote, type FileReading, guidFor, longAgo, numberedGuid, textCounter } from '../file-note.ts';
import { noteOrSkip } from '../note-or-skip.ts';
import { importedTags } from '../tags.ts';
import { cardOf, hasGap } from './cell.ts';
import { columnNamed, optionLetters } from './column-names.ts';
import { type SheetLayout, tableOf } from './columns.ts';
import type { TextRow } from './rows.ts';
import { type Sheet, sheetOf } from './sheet.ts';

type Sides = readonly [question: readonly string[], answer: readonly string[]];

/** Returns the cells of a row that have a role. The column that is named after the role comes first. */
function cellReader({ roles, names }: SheetLayout): (row: TextRow, role: ColumnRole) => readonly string[] {
  const letters = optionLetters(names);
  const columnsOf = (role: ColumnRole): readonly number[] => {
    const all = [...roles.keys()].filter((at) => roles[at] === role);
    const named = columnNamed(names, role);
    return all.includes(named) ? [...new Set([named, ...all])] : all;
  };
  const columns = new Map([...new Set(roles)].map((role) => [role, columnsOf(role)]));
  return ({ cells }, role) => {
    const cellAt = (at: number): string =>
      letters[at] && cells[at] ? `${letters[at]}) ${cells[at]}` : (cells[at] ?? '');
    // The answer to a multiple choice is the letter of an option.
    const optionAt = (at: number): number =>
      letters.findIndex((letter) => letter && letter.toLowerCase() === cells[at]?.toLowerCase());
    return (columns.get(role) ?? []).map((at) => (role === 'answer' && cellAt(optionAt(at))) || cellAt(at));
  };
}

/** Anki's two reversed note types are known by their names. Gaps work only in a question, so their cell moves there. */
function cardsIn([question, answer]: Sides, type: string): readonly Sides[] {
  if (!question.some(hasGap) && answer.some(hasGap)) {
    return [[[...question, ...answer.filter(hasGap)], answer.filter((cell) => !hasGap(cell))]];
  }
  const [back = '', ...others] = answer;
  const isReversed = /optional reversed/i.test(type) ? Boolean(others.shift()) : /reversed/i.test(type);
  const reverse: Sides = [[back], [...question, ...others]];
  return [[question, [back, ...others]], ...(isReversed ? [reverse] : [])];
}

const hashed = (question: string, at: number): string =>
  createHash('sha256').update(`${at} ${question}`).digest('base64url').slice(0, 20);

/**
 * A row without a guid is known by its question, so a corrected answer updates the card. The same question with another
 * answer is another card. Earlier releases took the first cell for the question, even a row's number.
 */
function* notesIn(
  table: SheetLayout,
  { headers, cellFormat }: Sheet,
  { find, losses, fileTag }: FileReading,
): Generator<FileNote> {
  const cellsOf = cellReader(table);
  const count = textCounter();
  const countFormer = textCounter();
  for (const row of table.rows) {
    const stated = (role: ColumnRole): string => cellsOf(row, role).join(' ') || (headers.get(role) ?? '');
    const question = cellsOf(row, 'question');
    const answer = cellsOf(row, 'answer');
    const ownGuid = stated('guid');
    const key = ownGuid || (table.roles[0] === 'question' && row.source?.trim()) || (question[0] ?? '');
    const [first = '', second = ''] = row.cells;
    const at = count(key, [...question, answer[0]].join('\n'));
    const guid = ownGuid ? numberedGuid(ownGuid, at) : hashed(key, at);
    const formerGuid = table.roles[0] === 'skip' ? hashed(first, countFormer(first, second)) : null;
    const tags = importedTags([...cellsOf(row, 'tags'), headers.get('tags')].join(' '), stated('deck'), fileTag);
    const cards = cardsIn([question, answer], row.isReversed ? 'reversed' : stated('notetype'));
    for (const [template, [front, back]] of cards.entries()) {
      yield* noteOrSkip(losses, { name: `line ${row.line}`, length: row.cells.join().length }, () => ({
        guid: guidFor(guid, template),
        byQuestion: ownGuid ? undefined : { formerGuid },
        ...cardOf(front, back, cellFormat, find),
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
  chosen: Partial<TextFormat> & { readonly name?: string },
  reading: FileReading,
): { readonly notes: Iterable<FileNote>; readonly format: FoundFormat } {
  const encoding = chosen.encoding ?? encodingOf(bytes);
  const text = uncounted(() => decoded(bytes, encoding));
  checkIsText(text.slice(0, 2000));
  const sheet = sheetOf(text.replaceAll('\ufeff', '').normalize(), chosen, reading.losses);
  const table = tableOf(sheet, chosen);
  if (table.rows.length > maxOwnCards) throw new Refusal(tooManyCards);
  const columns = table.roles.slice(0, maxChosenColumns);
  const examples = columns.map((_, at) => ({
    name: shortened(table.names[at] ?? ''),
    value: shortened(table.rows.find(({ cells }) => cells[at])?.cells[at] ?? '', 100),
  }));
  const separator = Object.entries(separators).find(([, sign]) => sign === sheet.delimiter)?.[0] ?? sheet.delimiter;
  const { separatorLooksWrong } = sheet;
  return {
    notes: notesIn(table, sheet, reading),
    format: { encoding, separator, firstRow: table.firstRow, columns, examples, separatorLooksWrong },
  };
}
