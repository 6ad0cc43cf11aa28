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

export function isFromThisSite(headers: IncomingHttpHeaders, site: URL, ownPort: number): boolean {
  const { origin, 'sec-fetch-site': relation } = headers;
  if (relation && relation !== 'same-origin') return false;
  // A browser names the origin of every POST. Other clients have no learner's cookie to misuse.
  if (origin === undefined) return true;
  // A page on HTTPS needs secure cookies, and only the setting turns them on.
  if (!isOrigin(origin) || (origin.startsWith('https:') && site.protocol !== 'https:')) return false;
  // Browsers send Sec-Fetch-Site only over HTTPS and to localhost. Anywhere else they drop a secure cookie.
  if (relation) return true;
  const { protocol, port } = new URL(origin);
  if (headers[pageOriginHeader] === origin) return protocol === site.protocol;
  const opened = URL.parse(`${protocol}//${hostOf(headers)}`);
  const isLocal = protocol === 'http:' && !sharedUrlOf(origin);
  const isFromAfar = sharedUrlOf(`${opened}`) || ('x-forwarded-for' in headers && !('x-forwarded-host' in headers));
  // A visitor has a localhost too. With the server's port, it equals the default setting, and the host of a proxy.
  if (isLocal ? Number(port) === ownPort && isFromAfar : protocol !== site.protocol) return false;
  // A proxy may drop the port. The setting says which port of its name is this site.
  return origin === site.origin || (opened?.origin === origin && opened.host !== site.hostname);
}

/** The site's public address if it has one, and otherwise the one that the request came by. */
export function originForLinks(headers: IncomingHttpHeaders, site: URL): string {
  const { origin = `${headers['x-forwarded-proto'] === 'https' ? 'https' : 'http'}://${hostOf(headers)}` } = headers;
  return !sharedUrlOf(site.href) && isOrigin(origin) ? origin : site.origin;
}

/** A browser repeats a refused save every few seconds, and a program can make up any number of origins. */
const logEveryMs = 600_000;
const maxLogged = 20;
const loggedAt = new Map<string, number>();

export function logRefusal({ origin = '' }: IncomingHttpHeaders, site: URL): void {
  for (const [one, at] of loggedAt) if (performance.now() - at > logEveryMs) loggedAt.delete(one);
  if (!isOrigin(origin) || loggedAt.has(origin) || loggedAt.size >= maxLogged) return;
  loggedAt.set(origin, performance.now());
  const advice = `${site.protocol === 'https:' ? `open ${site.origin} instead, or ` : ''}set NEXTAUTH_URL to it`;
  warn(`Refused a save from ${origin.slice(0, 100)}. If that is this site, ${advice} and start again.`);
}
