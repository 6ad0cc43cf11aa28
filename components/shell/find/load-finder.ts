// Loads the search engine and what it searches, once. Neither is part of a page's own scripts.
import type { Finder } from '#lib/find/finder.ts';

let finder: Promise<Finder> | undefined;

async function load(): Promise<Finder> {
  const [{ createFinder }, response] = await Promise.all([import('#lib/find/finder.ts'), fetch('/find.json')]);
  if (!response.ok) throw new Error(`find.json answered ${response.status}`);
  return createFinder(await response.json());
}

/** After a failure, the next call tries again. */
export function loadFinder(): Promise<Finder> {
  finder ??= load().catch((problem) => {
    finder = undefined;
    throw problem;
  });
  return finder;
}
