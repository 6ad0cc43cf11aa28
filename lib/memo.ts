// Remembers the results of a costly computation. The key must name everything that the result depends on.

export type Memo<T> = (key: string, compute: () => T) => T;

/** Forgets the oldest result beyond `maxResults`, and a promise that fails. */
export function makeMemo<T>(maxResults = Number.POSITIVE_INFINITY): Memo<T> {
  const results = new Map<string, T>();
  return (key, compute) => {
    if (results.has(key)) return results.get(key) as T;
    const result = compute();
    results.set(key, result);
    if (results.size > maxResults) results.delete(results.keys().next().value!);
    if (result instanceof Promise) result.catch(() => results.delete(key));
    return result;
  };
}

/** Computes once for each object, and keeps the result for as long as that object lives. */
export function perObject<Key extends object, T>(compute: (key: Key) => T): (key: Key) => T {
  const results = new WeakMap<Key, T>();
  return (key) => {
    if (!results.has(key)) results.set(key, compute(key));
    return results.get(key) as T;
  };
}
