// Cuts long work on one learner's rows into short transactions. On SQLite, each keeps every other writer waiting.
import 'server-only';
import { megabyte } from '#lib/cards/import.ts';
import { giveWay } from '#lib/node/give-way.ts';
import { type Transaction, transact } from '#lib/node/store/database.ts';

/** Repeats `slice` until it returns false. */
export async function inShortTransactions(userId: string, slice: (tx: Transaction) => Promise<boolean>): Promise<void> {
  while (await transact(userId, slice)) await giveWay();
}

/** The first items, until their sizes reach `max`. */
export function firstUpTo<Item>(items: readonly Item[], max: number, sizeOf: (item: Item) => number): readonly Item[] {
  let size = 0;
  return items.filter((item) => {
    const fits = size < max;
    size += sizeOf(item);
    return fits;
  });
}

/** The names of as many files as one transaction can move or delete. */
export function mediaSlice(sizes: ReadonlyMap<string, number>): readonly string[] {
  return firstUpTo([...sizes].slice(0, 200), megabyte, ([, size]) => size).map(([name]) => name);
}
