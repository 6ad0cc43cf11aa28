// What stays on the device when the browser changes hands. All the rest that this site has stored is cleared, so a new
// setting never reaches the next person unless it is listed here.
import { delMany, keys } from 'idb-keyval';
import { ownName } from './head-scripts.ts';
import { localKeys, writeText } from './local-store.ts';

/** How the names start, in any kind of storage. */
const staying = [
  // Unsent work, in the formats of all releases. Each entry names its owner, and nobody else sees or sends it.
  'fencepost-outbox',
  'fencepost.draft.@',
  'fencepost.note.',
  // Who has the browser, and the guests' ways back to their progress.
  'fencepost-user',
  'fencepost-reset',
  'fencepost-declined-guests',
  'fencepost-merged-guests',
  'fencepost-lost-guest',
  'fencepost-phone-press',
  // About the device.
  'fencepost-theme',
  'fencepost-clock',
  'fencepost-zone',
  'fencepost-browser',
  'fencepost-persist-asked',
  'fencepost-home-screen-hint',
  // The service worker's caches of pages and files, which are the same for everybody.
  'fencepost-precache',
  'fencepost-old-assets',
  'fencepost-visited-',
  'fencepost-formulas',
];

const isPersonal = (name: unknown): name is string =>
  typeof name === 'string' && ownName.test(name) && !staying.some((start) => name.startsWith(start));

/** Web storage, and the cookies that scripts can see. */
export function clearSettings(): void {
  for (const area of ['localStorage', 'sessionStorage'] as const)
    for (const key of localKeys('', area).filter(isPersonal)) writeText(key, null, area);
  const cookieNames = document.cookie.split('; ').map((cookie) => cookie.split('=')[0]);
  // biome-ignore lint/suspicious/noDocumentCookie: plain HTTP has no Cookie Store API
  for (const name of cookieNames.filter(isPersonal)) document.cookie = `${name}=;path=/;max-age=0`;
}

const clearDatabase = async (): Promise<void> => delMany((await keys()).filter(isPersonal));

async function clearCaches(): Promise<void> {
  for (const name of (await caches.keys()).filter(isPersonal)) await caches.delete(name);
}

/** IndexedDB and the caches. A browser may lack or forbid either, and then it has nothing to clear. */
export async function clearCopies(): Promise<void> {
  await Promise.allSettled([clearDatabase(), clearCaches()]);
}
