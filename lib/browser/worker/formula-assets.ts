// KaTeX for a review without a network. It is large, so it is stored only once a page has found a formula in the deck.
import { build } from './build.ts';

const cacheName = 'fencepost-formulas';

async function storeMissing(): Promise<void> {
  try {
    const cache = await caches.open(cacheName);
    const stored = await Promise.all(build.formulaAssets.map((address) => cache.match(address)));
    await cache.addAll(build.formulaAssets.filter((_, at) => !stored[at]));
  } catch {
    // No network or no room. The next page asks again.
  }
}

export async function keepFormulaAssets(): Promise<void> {
  await storeMissing();
  const cache = await caches.open(cacheName);
  for (const stored of await cache.keys()) {
    if (!build.formulaAssets.includes(new URL(stored.url).pathname)) await cache.delete(stored);
  }
}

/** After an update, the next page may open without a network. */
export async function renewFormulaAssets(): Promise<void> {
  if (await caches.has(cacheName)) await storeMissing();
}
