// Every request passes here before Next sees it. This does what Next cannot: it knows the visitor's address, sets
// headers that depend on the settings and on the built page, and keeps Next from answering a malformed request with a
// 500.
import 'server-only';
import { randomBytes } from 'node:crypto';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import path from 'node:path';
import { siteFolder } from '#lib/node/install/installation.mjs';
import { env } from '#lib/node/settings/schema.ts';
import { hadOutageSince } from '#lib/node/store/database.ts';
import { type ThisRequest, withRequest } from '../request/this-request.ts';
import { builtPages, sendBuiltPage } from './built-pages.ts';
import { addressFinder } from './client-address.ts';
import { policyAt, securityHeaders } from './policy.ts';
import { shortenLogsOfUnreadablePosts } from './unreadable-posts.ts';

/** Development has no built pages to take hashes from, and React needs `eval` to show where an error was thrown. */
const devScripts = ["'unsafe-inline'", "'unsafe-eval'"];

/** Next's own pages, and the filters of the scripted runs at their released address, which it redirects. */
const leftToNext = /^\/(_|demos\?(.*&)?(lock|use|fault|breaks)=[^&])/;

const badAddressPage = '/bad-address';
/** Next fails on these if it cannot read or meet them. */
const fragileHeaders = ['next-router-state-tree', 'range', 'if-match', 'if-unmodified-since'];

/** Null for a malformed address. */
function pathOf({ url = '' }: IncomingMessage): string | null {
  try {
    const pathname = decodeURIComponent(url.replace(/^https?:\/\/[\w.:-]+(?=\/)|[?#].*/g, ''));
    return /^\/\P{Cc}*$/u.test(pathname) ? pathname : null;
  } catch {
    return null;
  }
}

/** Calls `change` at the last moment at which status and headers can change. */
function beforeHead(response: ServerResponse, change: () => void): void {
  const { writeHead } = response;
  response.writeHead = (status: number, ...rest: unknown[]) => {
    response.statusCode = status;
    change();
    return Reflect.apply(writeHead, response, [response.statusCode, ...(response.statusCode === status ? rest : [])]);
  };
}

/** The rest of a refused body would stand before the next request on this connection. */
function closeIfUnread(request: IncomingMessage, response: ServerResponse): void {
  const hasBody = Number(request.headers['content-length']) > 0 || 'transfer-encoding' in request.headers;
  if (hasBody) beforeHead(response, () => request.complete || response.setHeader('Connection', 'close'));
}

/** Next answers 500 to every error, also when the request itself is at fault. */
function statusOfFailure({ headers }: IncomingMessage, context: ThisRequest, startedAt: number): number {
  if (context.isLimited) return 429;
  if (hadOutageSince(startedAt)) return 503;
  const hasOddHeader = fragileHeaders.some((name) => name in headers);
  return (context.isAction || hasOddHeader) && !context.hasBegun ? 400 : 500;
}

export function front(next: RequestListener, dev: boolean): RequestListener {
  if (!dev) shortenLogsOfUnreadablePosts(console);
  const site = new URL(env().NEXTAUTH_URL);
  const addressOf = addressFinder(env().TRUSTED_PROXIES);
  const builtPage = dev ? () => undefined : builtPages(path.join(siteFolder, '.next', 'server', 'app'));
  const always = Object.entries({
    ...securityHeaders,
    ...(site.protocol === 'https:' && { 'Strict-Transport-Security': 'max-age=31536000' }),
  });

  function throughNext(
    request: IncomingMessage,
    response: ServerResponse,
    context: ThisRequest,
    asked: string | null,
  ): void {
    const pathname = asked ?? badAddressPage;
    const nonce = `'nonce-${randomBytes(16).toString('base64')}'`;
    const startedAt = performance.now();
    if (asked === null) {
      Object.assign(request, { method: request.method === 'HEAD' ? 'HEAD' : 'GET', url: badAddressPage, headers: {} });
    }
    context.isAction = request.method === 'POST' && !pathname.startsWith('/api/');
    // Next takes the nonce from the request.
    request.headers['content-security-policy'] = `script-src ${nonce}`;
    // Next fetches pages from this server, which has no TLS, by the protocol that this header names.
    request.headers['x-forwarded-proto'] = 'http';
    // This header rebuilds a page, with a key that everyone who installs the package has.
    delete request.headers['x-prerender-revalidate'];
    beforeHead(response, () => {
      if (response.statusCode === 500) response.statusCode = statusOfFailure(request, context, startedAt);
      if (asked === null) response.statusCode = 400;
      // Data and redirects run no script, and a long page's hashes would overflow nginx's buffer for headers.
      const isData = `${response.getHeader('Content-Type')}`.startsWith('text/x-component');
      const isRedirect = response.statusCode === 308;
      const mayBePage =
        !isData && !isRedirect && (!pathname.startsWith('/_next/static/') || response.statusCode >= 400);
      // Any address may answer with the page for “not found”, which also has the scripts of the layout.
      const possible = ['/_not-found', pathname, ...(response.statusCode >= 400 ? ['/_global-error'] : [])];
      const hashes = new Set(possible.flatMap((page) => builtPage(page)?.originalHashes ?? []));
      const scripts = dev ? devScripts : mayBePage ? [nonce, ...hashes] : [];
      response.setHeader('Content-Security-Policy', policyAt(pathname, scripts));
      // Next allows a proxy to keep a static page for a year, and so over an update.
      if (`${response.getHeader('Cache-Control')}`.includes('s-maxage'))
        response.setHeader('Cache-Control', 'no-cache');
    });
    next(request, response);
  }

  return (request, response) => {
    const { headers, method, socket } = request;
    const address = addressOf(socket.remoteAddress ?? '', headers['x-forwarded-for']?.toString());
    const isReadOnly = method === 'GET' || method === 'HEAD';
    const context = { address, isReadOnly, isHttps: headers['x-forwarded-proto'] === 'https' };
    // A proxy may send its own idea of the host, and a save is refused unless that is the host of the page.
    if (headers.origin === site.origin) headers['x-forwarded-host'] = site.host;
    for (const [name, value] of always) response.setHeader(name, value);
    closeIfUnread(request, response);
    const pathname = pathOf(request);
    const mayBeBuilt = method === 'GET' && !headers.rsc && !leftToNext.test(request.url ?? '');
    const page = mayBeBuilt && builtPage(request.url?.replace(/\?.*/, '') ?? '');
    if (page) return sendBuiltPage(page, site, request, response);
    withRequest(context, () => throughNext(request, response, context, pathname));
  };
}
