// What arrays lack. Safari 16, which the site supports, has no `Map.groupBy`.

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

export type Group<T> = readonly [T, ...T[]];

/** Keys and items keep their order. */
export function groupBy<T, Key>(items: readonly T[], keyOf: (item: T) => Key): ReadonlyMap<Key, Group<T>> {
  const groups = new Map<Key, [T, ...T[]]>();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.get(key)?.push(item)) groups.set(key, [item]);
  }
  return groups;
}

/** The first item with each key. */
export const uniqueBy = <T>(items: readonly T[], keyOf: (item: T) => unknown): readonly T[] =>
  [...groupBy(items, keyOf).values()].map(([first]) => first);
