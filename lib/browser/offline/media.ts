// Stores the pictures and sounds of a learner's own cards, for the service worker to serve. This is the only personal
// cache.
export const mediaCache = 'fencepost-media';

const maxBytes = 500_000_000;

/** Leaves room for grades that wait to be sent, which matter more. */
async function hasRoom(): Promise<boolean> {
  const { usage = 0, quota = Number.POSITIVE_INFINITY } = (await navigator.storage.estimate?.()) ?? {};
  return usage < Math.min(maxBytes, quota / 2);
}

async function storeOnly(cache: Cache, addresses: readonly string[]): Promise<void> {
  const missing = new Set(addresses.map((address) => new URL(address, location.origin).href));
  for (const stored of await cache.keys()) {
    if (!missing.delete(stored.url)) await cache.delete(stored);
  }
  for (const address of missing) {
    if (!(await hasRoom())) return;
    const response = await fetch(address, { cache: 'no-store', priority: 'low' });
    if (response.ok) await cache.put(address, response);
  }
}

/** Stores the media that these Markdown texts show, in their order, and deletes all other media. */
export async function keepMedia(texts: readonly string[]): Promise<void> {
  const addresses = texts.flatMap((text) => text.match(/(?<=\]\()\/api\/media\/[^\s/)]+(?=[\s)])/g) ?? []);
  try {
    // Opened before the wait: after a sign-out, a late download then lands in the deleted cache.
    const cache = await caches.open(mediaCache);
    await navigator.locks.request(mediaCache, () => storeOnly(cache, addresses));
  } catch {
    // No network, or storage is full or forbidden. The next call fetches what is missing.
  }
}
