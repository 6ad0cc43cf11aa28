// Several parts of a page need the same rows. Nothing is kept from one request to the next, so nothing can go stale.
import { type Memo, makeMemo, perObject } from '#lib/memo.ts';
import 'server-only';
import type { Owner } from '#lib/node/store/database.ts';
import { type ThisRequest, thisRequest } from './this-request.ts';

type Read<Who, Rest extends unknown[], Result> = (owner: Who, ...rest: Rest) => Promise<Result>;

/** Reads once for arguments with the same JSON, while the request `isReadOnly`. A transaction reads each time. */
export function sharedRead<Who extends Owner, Rest extends unknown[], Result>(
  read: Read<Who, Rest, Result>,
): Read<Who, Rest, Result> {
  const memoOf = perObject<ThisRequest, Memo<Promise<Result>>>(() => makeMemo(Number.POSITIVE_INFINITY));
  return (owner, ...rest) => {
    const request = thisRequest();
    if (!request?.isReadOnly || typeof owner !== 'string') return read(owner, ...rest);
    return memoOf(request)(JSON.stringify([owner, rest]), () => read(owner, ...rest));
  };
}
