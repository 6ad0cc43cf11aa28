// The view of the matrix: which rows it shows, and in which order. The address holds it (`?fencing=on&order=by-1`), and
// unknown values there are ignored.
import type { CellMark, MatrixLine } from './matrix-cell.ts';

export type Fencing = 'both' | 'off' | 'on';
/** As the locks are listed, by name, fewest or most broken first, or by what one trouble does: `by-3`. */
export type Order = 'listed' | 'name' | 'safest' | 'weakest' | `by-${number}`;
export type MatrixView = { readonly fencing: Fencing; readonly order: Order };

export const usualView: MatrixView = { fencing: 'both', order: 'listed' };

export function viewFrom(search: string, troubles: number): MatrixView {
  const asked = new URLSearchParams(search);
  const fencing = (['off', 'on'] as const).find((one) => one === asked.get('fencing')) ?? 'both';
  const order = ordersOf(troubles).find((one) => one === asked.get('order')) ?? 'listed';
  return { fencing, order };
}

/** '' for the usual view. */
export function searchOf({ fencing, order }: MatrixView): string {
  const pairs = [
    ...(fencing === 'both' ? [] : [`fencing=${fencing}`]),
    ...(order === 'listed' ? [] : [`order=${order}`]),
  ];
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

export function ordersOf(troubles: number): readonly Order[] {
  return [
    'listed',
    'name',
    'safest',
    'weakest',
    ...Array.from({ length: troubles }, (_, index) => `by-${index}` as const),
  ];
}

/** The visible lines of a lock: without fencing, with it, or both. */
export function linesOf(row: MatrixLine, fencing: Fencing): readonly (readonly CellMark[])[] {
  return fencing === 'off' ? [row.off] : fencing === 'on' ? [row.on] : [row.off, row.on];
}

/** Locks for which the question makes no sense come last, in their own order. */
export function sorted(rows: readonly MatrixLine[], { fencing, order }: MatrixView): readonly MatrixLine[] {
  if (order === 'listed') return rows;
  if (order === 'name') return rows.toSorted((a, b) => (a.title < b.title ? -1 : 1));
  const column = order.startsWith('by-') ? Number(order.slice(3)) : null;
  const looked = (row: MatrixLine) =>
    linesOf(row, fencing).flatMap((line) => (column === null ? line : line.slice(column, column + 1)));
  const broken = (row: MatrixLine) => looked(row).filter(({ kind }) => kind === 'broken' || kind === 'stuck').length;
  const senseless = (row: MatrixLine) => (looked(row).every(({ kind }) => kind === 'senseless') ? 1 : 0);
  const way = order === 'safest' ? 1 : -1;
  return rows.toSorted((a, b) => senseless(a) - senseless(b) || way * (broken(a) - broken(b)));
}

/** The one reason why none of these cells makes sense; null if some do, or if their reasons differ. */
export function sharedWhy(marks: readonly CellMark[]): string | null {
  const [first] = marks;
  if (first?.kind !== 'senseless') return null;
  return marks.every((mark) => mark.kind === 'senseless' && mark.why === first.why) ? first.why : null;
}

export const onlyWhy = ({ off, on }: MatrixLine): string | null => sharedWhy([...off, ...on]);
