// Marks each post as this page's own, and finds out why one failed when trying again will not help. Next sends server
// actions itself, and to their callers these failures look like a server that does not answer. So this wraps `fetch`.
import { pageOriginHeader, refusalHeader } from '#lib/sync/this-site.ts';

/** `outdated`: the id of a server action changes with each build. `site`: the server refuses this page's address. */
export type PostFailure = 'outdated' | 'limited' | { readonly site: string };

let isRefused = false;

/** Returns `text`, which says that the server did not answer, unless it has refused this page's address. */
export const unlessRefused = (text: string): string =>
  isRefused ? 'The site cannot save yet. The note at the top says why.' : text;

export const noAnswer = (): string => unlessRefused('The server did not answer. Check your connection and try again.');

/** The listener gets null after a post that worked. Returns how to stop. */
export function watchPosts(listener: (failure: PostFailure | null) => void): () => void {
  const { fetch } = window;
  window.fetch = async (address, options) => {
    if (options?.method !== 'POST') return fetch(address, options);
    const headers = new Headers(options.headers);
    headers.set(pageOriginHeader, location.origin);
    const response = await fetch(address, { ...options, headers });
    const site = response.headers.get(refusalHeader);
    isRefused = site !== null;
    if (response.ok) listener(null);
    else if (site) listener({ site });
    else if (response.status === 429) listener('limited');
    else if ([404, 409].includes(response.status) && !response.url.includes('/api/')) listener('outdated');
    return response;
  };
  return () => {
    window.fetch = fetch;
  };
}
