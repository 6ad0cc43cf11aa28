// Decides what each column of a text file means: by the learner's choice, by Anki's headers, by a row of names, by
// what the cells hold, or else by position.
import type { ColumnRole, TextFormat } from '#lib/cards/import.ts';
import { hasGap } from './cell.ts';
import { areNames, columnNamed, optionLetters } from './column-names.ts';
import type { TextRow } from './rows.ts';
import type { Sheet } from './sheet.ts';

export type SheetLayout = {
  readonly names: readonly string[];
  readonly firstRow: TextFormat['firstRow'];
  readonly roles: readonly ColumnRole[];
  /** Those that hold cards. */
  readonly rows: readonly TextRow[];
};

/** The position of the row of names, or -1. A title may stand above it. */
function namesRow({ rows, headers }: Sheet, chosen?: TextFormat['firstRow']): number {
  const first = rows.findIndex(({ cells }) => cells.filter(Boolean).length > 1);
  if (chosen) return chosen === 'names' ? first : -1;
  const isFromAnki = headers.has('columns') || headers.has('html');
  return !isFromAnki && rows[first] && areNames(rows[first].cells) ? first : -1;
}

/** Years and status codes are questions. Row numbers count up, from the start or for long. */
function numbersRows(cells: readonly string[]): boolean {
  const numbers = cells.map((cell) => Number(cell.match(/^(?:#|q|card[ _-]?)?(\d+)[.)]?$/i)?.[1]));
  const steps = numbers.filter((number, at) => at === 0 || number === numbers[at - 1]! + 1).length;
  const isCounting = numbers[0]! <= 1 ? steps > cells.length / 2 : steps > Math.max(4, 0.9 * cells.length);
  return isCounting && numbers.filter(Number.isNaN).length <= cells.length / 10;
}

/** A few lower-case words in each cell, which come back in other rows. */
function areTags(cells: readonly string[]): boolean {
  const isWords = (cell: string): boolean =>
    /^(?!(yes|no|true|false)$)(\d*\p{Ll}[\p{Ll}\d_:/+#-]+( |$)){1,5}$/u.test(cell);
  const words = cells.length > 2 && cells.every(isWords) ? cells.flatMap((cell) => cell.split(' ')) : [];
  return words.length > 0 && new Set(words).size <= words.length / 2;
}

function guessRoles(names: readonly string[], rows: readonly TextRow[], { headers }: Sheet): readonly ColumnRole[] {
  const width = rows.reduce((most, { cells }) => Math.max(most, cells.findLastIndex(Boolean) + 1), 0);
  const cellsAt = (at: number): readonly string[] => rows.map(({ cells }) => cells[at] ?? '').filter(Boolean);
  const roles = [...Array(width).keys()].map((at): ColumnRole | null =>
    rows.some(({ cells }) => cells[at]) ? null : 'skip',
  );
  const free = (): readonly number[] => [...roles.keys()].filter((at) => !roles[at]);
  for (const role of ['tags', 'deck', 'notetype', 'guid', 'question', 'answer'] as const) {
    const at = (Number(headers.get(`${role} column`)) || columnNamed(names, role) + 1) - 1;
    if (at in roles) roles[at] = role;
  }
  const withGaps = free()
    .slice(0, 20)
    .find((at) => cellsAt(at).filter(hasGap).length > rows.length / 2);
  if (!roles.includes('question')) {
    const [first = -1, second = -1, third] = free();
    const hasMore = third !== undefined || (second >= 0 && roles.includes('answer'));
    const isKey = hasMore && (first === columnNamed(names, 'skip') || numbersRows(cellsAt(first)));
    roles[withGaps ?? (isKey ? second : first)] = 'question';
  }
  const question = roles.indexOf('question');
  const options = optionLetters(names);
  const last = width - 1;
  const isSpare = last > question + 1 && !roles[last] && !names[last] && roles[question + 1] !== 'skip';
  if (isSpare && !roles.includes('tags') && areTags(cellsAt(last))) roles[last] = 'tags';
  // Before a text with gaps, words are its title. Anything else before the question is a key.
  const isTitle = (at: number): boolean => question === withGaps && cellsAt(at).some((cell) => cell.includes(' '));
  return Array.from(roles, (role, at) => {
    if (role) return role;
    if (at < question) return isTitle(at) ? 'question' : 'skip';
    return options[at] && roles.includes('answer') ? 'question' : 'answer';
  });
}

export function tableOf(sheet: Sheet, chosen: Partial<TextFormat>): SheetLayout {
  const namesAt = namesRow(sheet, chosen.firstRow);
  const stated = sheet.headers.get('columns')?.split(sheet.delimiter) ?? [];
  const names = sheet.rows[namesAt]?.cells ?? stated.map((name) => name.trim());
  // Each further table has its own row of names.
  const repeatsNames = ({ isHead = false, cells }: TextRow): boolean =>
    isHead && namesAt >= 0 && (cells.join() === names.join() || areNames(cells));
  const rows = sheet.rows.slice(namesAt + 1).filter((row) => !repeatsNames(row));
  const roles = guessRoles(names, rows, sheet).map((role, at) => chosen.columns?.[at] ?? role);
  return { names, rows, roles, firstRow: namesAt < 0 ? 'card' : 'names' };
}
