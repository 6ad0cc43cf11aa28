// The site's address for a link that goes to another person, and how far such a link reaches.
import type { PhoneReach } from '#lib/sync/phone.ts';
import { fetchJson } from './offline/fetch-json.ts';

export type LinkReach = 'computer' | 'network' | 'anywhere';

const timeoutMs = 2_000;

export function linkReachOf(address: string): LinkReach {
  const { hostname } = new URL(address);
  if (/^((.+\.)?localhost\.?|127[.\d]+|0\.0\.0\.0|\[::1?\])$/.test(hostname)) return 'computer';
  return /^((10|192\.168|172\.(1[6-9]|2\d|3[01]))\.[.\d]+|.+\.local|[\w-]+)$/.test(hostname) ? 'network' : 'anywhere';
}

/** The page's own origin, unless that means this computer and the server knows a better one. */
export async function fetchSharedOrigin(own: string): Promise<string> {
  if (linkReachOf(own) !== 'computer') return own;
  const reach = await fetchJson<PhoneReach>('/api/reach', { signal: AbortSignal.timeout(timeoutMs) });
  // A container's address seldom opens outside it.
  return reach?.kind === 'reachable' && !reach.isContainerAddress ? (reach.origins[0] ?? own) : own;
}
