// What the front of the server (http/front.ts) knows about the request that is being answered.
import 'server-only';
import { AsyncLocalStorage } from 'node:async_hooks';
import type { cookies } from 'next/headers';
import { perProcess } from '#lib/node/per-process.ts';

export type ThisRequest = {
  /** The visitor's, also behind a proxy. */
  readonly address: string;
  /** Where a link to this site leads the visitor. */
  readonly origin?: string;
  /** A GET or HEAD, or a save that has done its writing. */
  isReadOnly?: boolean;
  /** A POST to a page. */
  isAction?: boolean;
  /** From a visitor's browser. All requests with the same key make the same guest. */
  guestKey?: string | undefined;
  /** A route answers it, not a page. */
  canSetCookies?: true;
  /** An action has begun, or a page has asked who sends it. An earlier error means that Next could not read it. */
  hasBegun?: true;
  /** It failed because its address has reached a limit. */
  isLimited?: true;
};

const storage = perProcess('request', () => new AsyncLocalStorage<ThisRequest>());

export const thisRequest = (): ThisRequest | undefined => storage.getStore();

export const withRequest = <Result>(request: ThisRequest, work: () => Result): Result => storage.run(request, work);

export function noteBegun(): void {
  const request = thisRequest();
  if (request) request.hasBegun = true;
}

/** Loaded when first needed, since only Next's own bundle can use it. */
let nextHeaders: Promise<typeof import('next/headers')> | undefined;

export async function cookieJar(): Promise<Awaited<ReturnType<typeof cookies>>> {
  noteBegun();
  nextHeaders ??= import('next/headers');
  return (await nextHeaders).cookies();
}
