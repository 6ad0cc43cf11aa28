// What is stored before it is asked for. A new build is stored completely before it replaces the old one.
import { Serwist } from 'serwist';
import { build } from './build.ts';

const precacheName = 'fencepost-precache';
const oldAssets = 'fencepost-old-assets';

export const isAsset = (path: string): boolean => path.startsWith('/_next/static/');
export const isPrivate = ({ headers }: Response): boolean =>
  /private|no-store/.test(headers.get('Cache-Control') ?? '');

/** Refuses personal pages, and pages of another build, whose scripts are not stored. */
export async function mayStore(response: Response): Promise<boolean> {
  if (!response.ok || response.redirected || isPrivate(response)) return false;
  const isPage = response.headers.get('Content-Type')?.startsWith('text/html');
  return !isPage || (await response.clone().text()).includes(build.id);
}

export const precache = new Serwist({
  precacheEntries: [
    ...build.assets.map((url) => ({ url, revision: null })),
    ...build.pages.map((url) => ({ url, revision: build.id })),
  ],
  precacheOptions: {
    cacheName: precacheName,
    // Leaves half of the browser's six connections to the open page.
    concurrency: 3,
    plugins: [{ cacheWillUpdate: async ({ response }) => ((await mayStore(response)) ? response : null) }],
  },
  skipWaiting: true,
  clientsClaim: true,
});

/** A tab of the previous build may still need its lazy scripts, so they stay until the next update. */
export async function keepOldAssets(): Promise<void> {
  await caches.delete(oldAssets);
  const [stored, old] = await Promise.all([caches.open(precacheName), caches.open(oldAssets)]);
  for (const { url } of await stored.keys()) {
    const isOld = isAsset(new URL(url).pathname) && !precache.getPrecacheKeyForUrl(url);
    const response = isOld && (await stored.match(url));
    if (response) await old.put(url, response);
  }
}
