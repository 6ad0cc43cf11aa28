// Several parts of a page need the same rows, and on PostgreSQL each statement is a round trip.
import 'server-only';
import type { Owner } from '#lib/node/store/database.ts';
import { thisRequest } from './this-request.ts';

type Read<Who, Rest extends unknown[], Result> = (owner: Who, ...rest: Rest) => Promise<Result>;

/**
 * Lets the callers within one GET request share the result for the same arguments, which are compared as JSON. Other
 * requests may write between two calls, and so may a transaction, so they read each time.
 */
export function oncePerRequest<Who extends Owner, Rest extends unknown[], Result>(
  read: Read<Who, Rest, Result>,
): Read<Who, Rest, Result> {
  const results = new WeakMap<object, Map<string, Promise<Result>>>();
  return (owner, ...rest) => {
    const request = thisRequest();
    if (!request?.isReadOnly || typeof owner !== 'string') return read(owner, ...rest);
    const [known, key] = [results.get(request) ?? new Map<string, Promise<Result>>(), JSON.stringify([owner, rest])];
    const result = known.get(key) ?? read(owner, ...rest);
    results.set(request, known.set(key, result));
    return result;
  };
}
