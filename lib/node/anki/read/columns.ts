// Decides what each column of a text file means: by Anki's headers, by a row of names, or else by position.
import { separators, type TextFormat } from '#lib/cards/import.ts';
import type { Sheet, TextRow } from './rows.ts';

const namePatterns = {
  front: /^(front|question|q|term|word|prompt|text)s?$/i,
  back: /^(back|answer|a|definition|meaning|translation|(back )?extra)s?$/i,
  tags: /^tags?$/i,
  deck: /^deck$/i,
  notetype: /^note ?type$/i,
  guid: /^guid$/i,
} as const;
type Role = keyof typeof namePatterns;

/** The column of each role; -1 if there is none. `others` go below the answer. */
export type Columns = Readonly<Record<Role, number>> & { readonly others: readonly number[] };

const columnNamed = (names: readonly string[], role: Role): number =>
  names.findIndex((name) => namePatterns[role].test(name.trim()));

const hasNames = ({ cells }: TextRow): boolean => columnNamed(cells, 'front') >= 0 && columnNamed(cells, 'back') >= 0;

/** The position of the row of names, or -1. A title may stand above it. */
export function namesRow({ rows, headers }: Sheet, chosen?: TextFormat['firstRow']): number {
  const first = rows.findIndex(({ cells }) => cells.filter(Boolean).length > 1);
  if (chosen) return chosen === 'names' ? first : -1;
  const isFromAnki = headers.has('columns') || headers.has('html');
  return !isFromAnki && rows[first] && hasNames(rows[first]) ? first : -1;
}

export function columnsOf({ headers, separator, rows }: Sheet, namesAt: number): Columns {
  const names = rows[namesAt]?.cells ?? headers.get('columns')?.split(separators[separator]) ?? [];
  const stated = (role: Role): number => (Number(headers.get(`${role} column`)) || columnNamed(names, role) + 1) - 1;
  const special = { tags: stated('tags'), deck: stated('deck'), notetype: stated('notetype'), guid: stated('guid') };
  const width = rows.reduce((most, { cells }) => Math.max(most, cells.findLastIndex(Boolean) + 1), 0);
  const taken = [...Object.values(special), stated('front'), stated('back')];
  const free = [...Array(width).keys()].filter((at) => !taken.includes(at) && rows.some(({ cells }) => cells[at]));
  const statedOrNext = (role: Role): number => (stated(role) >= 0 ? stated(role) : (free.shift() ?? -1));
  const [front, back] = [statedOrNext('front'), statedOrNext('back')];
  // A column before the question numbers the rows.
  return { ...special, front, back, others: free.filter((at) => at > front) };
}
