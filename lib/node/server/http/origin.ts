// The one rule for “this site”. A proxy may hide the host that the browser opened, so there are several proofs.
import 'server-only';
import type { IncomingHttpHeaders } from 'node:http';
import { warn } from '#lib/node/install/report.mjs';
import { sharedUrlOf } from '#lib/node/settings/addresses.ts';
import { pageOriginHeader } from '#lib/sync/this-site.ts';

const isOrigin = (text: string): boolean => /^https?:\/\/[\w.:[\]-]+$/.test(text) && URL.canParse(text);

/** Each proxy on the way may add a name. */
const hostOf = (headers: IncomingHttpHeaders): string =>
  `${headers['x-forwarded-host'] ?? headers.host ?? ''}`.replace(/,.*/, '');

export function isFromThisSite(headers: IncomingHttpHeaders, site: URL): boolean {
  const { origin, 'sec-fetch-site': relation } = headers;
  if (relation && relation !== 'same-origin') return false;
  // A browser names the origin of every POST. Other clients have no learner's cookie to misuse.
  if (origin === undefined) return true;
  // A page on HTTPS needs secure cookies, and only the setting turns them on.
  if (!isOrigin(origin) || (origin.startsWith('https:') && site.protocol !== 'https:')) return false;
  const { protocol } = new URL(origin);
  const proofs = [site.origin, URL.parse(`${protocol}//${hostOf(headers)}`)?.origin, headers[pageOriginHeader]];
  // Browsers send Sec-Fetch-Site only over HTTPS and to localhost.
  return relation === 'same-origin' || proofs.includes(origin);
}

/** The site's public address if it has one, and otherwise the one that the request came by. */
export function originForLinks(headers: IncomingHttpHeaders, site: URL): string {
  const { origin = `${headers['x-forwarded-proto'] === 'https' ? 'https' : 'http'}://${hostOf(headers)}` } = headers;
  return !sharedUrlOf(site.href) && isOrigin(origin) ? origin : site.origin;
}

/** A browser repeats a refused save every few seconds. */
const logEveryMs = 600_000;
let loggedAt = -logEveryMs;

export function logRefusal({ origin = '' }: IncomingHttpHeaders): void {
  if (!isOrigin(origin) || performance.now() - loggedAt < logEveryMs) return;
  loggedAt = performance.now();
  warn(`Refused a save from ${origin.slice(0, 100)}. If that is this site, set NEXTAUTH_URL to it and start again.`);
}
