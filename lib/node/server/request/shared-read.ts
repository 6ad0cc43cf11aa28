// Several parts of a page need the same rows, and so do the requests that its scripts send next.
import 'server-only';
import { type Memo, makeMemo } from '#lib/memo.ts';
import { database, type Owner } from '#lib/node/store/database.ts';
import { type ThisRequest, thisRequest } from './this-request.ts';

type Read<Who, Rest extends unknown[], Result> = (owner: Who, ...rest: Rest) => Promise<Result>;

const maxResultsPerUser = 8;
/** A guest and the account that they sign in to. */
const maxUsersPerRequest = 2;

/** What results are kept for. The database is asked once in a request, and before anything is read. */
function scopeOf(request: ThisRequest, userId: string): Promise<object> {
  // An author's edits change the course.
  if (process.env.NODE_ENV === 'development') return Promise.resolve(request);
  request.scopes ??= makeMemo(maxUsersPerRequest);
  return request.scopes(userId, async () => (await (await database()).revisionOf(userId)) ?? request);
}

/** False if the user may have saved since this request began to share reads, so that those may be older than others. */
export async function areReadsCurrent(userId: string): Promise<boolean> {
  const request = thisRequest();
  return !request?.isReadOnly || (await scopeOf(request, userId)) === (await (await database()).revisionOf(userId));
}

/**
 * Lets GET requests share a result for as long as the user's rows stay the same, or within one request if the database
 * cannot tell. `read` may depend only on those rows, the course and its arguments, which are compared as JSON. Other
 * requests, and transactions, read each time.
 */
export function sharedRead<Who extends Owner, Rest extends unknown[], Result>(
  read: Read<Who, Rest, Result>,
): Read<Who, Rest, Result> {
  const memos = new WeakMap<object, Memo<Promise<Result>>>();
  return async (owner, ...rest) => {
    const request = thisRequest();
    if (!request?.isReadOnly || typeof owner !== 'string') return read(owner, ...rest);
    const scope = await scopeOf(request, owner);
    const memo = memos.get(scope) ?? makeMemo<Promise<Result>>(maxResultsPerUser);
    memos.set(scope, memo);
    return memo(JSON.stringify([owner, rest]), () => read(owner, ...rest));
  };
}
