// What opens without a network, according to what this browser has really stored.
import { mainLessons } from '#content/path.ts';
import { storedCopy } from './deck-copy.ts';
import { mediaCache } from './offline/media.ts';
import { standIns } from './offline/stand-ins.ts';

type Part = { readonly name: string; readonly href: string; readonly needs?: readonly string[] };

/** The parts of the site that “Ready offline” can name. */
const parts: readonly Part[] = [
  { name: 'Chapters and their demos', href: '/lessons', needs: mainLessons.map((slug) => `/lessons/${slug}`) },
  { name: 'Cards', href: '/review' },
  { name: 'Cheat sheet', href: '/cheat-sheet' },
];

export type Ready = { readonly parts: readonly Part[]; opens(href: string): boolean };

async function storedPaths(): Promise<readonly string[]> {
  try {
    // Only a worker can serve them, and it becomes active once it has stored all scripts.
    if (!(await navigator.serviceWorker?.getRegistration())?.active) return [];
    const names = (await caches.keys()).filter((name) => name.startsWith('fencepost-') && name !== mediaCache);
    const requests = await Promise.all(names.map(async (name) => (await caches.open(name)).keys()));
    return requests.flat().map(({ url }) => new URL(url).pathname);
  } catch {
    // Storage is forbidden.
    return [];
  }
}

export async function findReady(): Promise<Ready> {
  const [paths, copy] = await Promise.all([storedPaths(), storedCopy()]);
  function opens(href: string): boolean {
    const path = href.replace(/[?#].*/, '');
    return paths.includes(standIns[path] ?? path) && (path !== '/review' || copy !== null);
  }
  return { parts: parts.filter(({ href, needs = [] }) => [href, ...needs].every(opens)), opens };
}
