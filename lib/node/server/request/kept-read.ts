// Keeps what was read about a user's cards, and brings it up to date after a save instead of reading all of it again.
import 'server-only';
import { type Memo, makeMemo } from '#lib/memo.ts';
import { database } from '#lib/node/store/database.ts';
import type { CardChange } from '#lib/node/store/revisions.ts';

const maxResultsPerUser = 4;

type Kept<Result> = { readonly seen: number; readonly result: Promise<Result> };

/**
 * `read` may depend only on the user's cards and its arguments, which are compared as JSON. `update` reads the changed
 * cards again. Its `before` may already have some of the changes.
 */
export function keptRead<Rest extends unknown[], Result>(
  read: (userId: string, ...rest: Rest) => Promise<Result>,
  update: (before: Result, changes: readonly CardChange[], userId: string, ...rest: Rest) => Promise<Result>,
): (userId: string, ...rest: Rest) => Promise<Result> {
  const memos = new WeakMap<object, Memo<Kept<Result>>>();
  return async (userId, ...rest) => {
    const changes = (await (await database()).revisionOf(userId))?.changes;
    if (!changes) return read(userId, ...rest);
    const memo = memos.get(changes) ?? makeMemo<Kept<Result>>(maxResultsPerUser);
    memos.set(changes, memo);
    const key = JSON.stringify(rest);
    const last = memo.find(key);
    if (last?.seen === changes.length) return last.result;
    const news = changes.slice(last?.seen);
    const result = last?.result.then((before) => update(before, news, userId, ...rest)) ?? read(userId, ...rest);
    result.catch(() => memo.forget(key));
    memo.forget(key);
    return memo(key, () => ({ seen: changes.length, result })).result;
  };
}
