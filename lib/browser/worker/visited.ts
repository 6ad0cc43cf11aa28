// Static pages outside the precache, stored once the learner has opened them.
import { build } from './build.ts';
import { isPrivate, mayStore, precache } from './precache.ts';

const prefix = 'fencepost-visited-';
const cacheName = prefix + build.id;

/** Saves the server from rendering these pages a second time, only to have them refused. */
const privatePages = new Set<string>();

export function noteIfPrivate(path: string, response: Response): void {
  if (response.ok && isPrivate(response)) privatePages.add(path);
}

export async function storedPage(path: string): Promise<Response | undefined> {
  return (await precache.matchPrecache(path)) ?? caches.match(path, { cacheName });
}

export async function storePage(path: string): Promise<void> {
  if (privatePages.has(path) || path in build.fallbacks || (await storedPage(path))) return;
  try {
    const response = await fetch(path, { signal: AbortSignal.timeout(30_000) });
    if (await mayStore(response)) await (await caches.open(cacheName)).put(path, response);
  } catch {
    // No network or no room. The next visit tries again.
  }
}

async function oldCaches(): Promise<readonly string[]> {
  return (await caches.keys()).filter((name) => name.startsWith(prefix) && name !== cacheName);
}

/** Fetches this build's version of the pages that were visited before the update. */
export async function renewVisited(): Promise<void> {
  for (const name of await oldCaches()) {
    for (const { url } of await (await caches.open(name)).keys()) await storePage(new URL(url).pathname);
  }
}

export async function dropOldVisited(): Promise<void> {
  for (const name of await oldCaches()) await caches.delete(name);
}
