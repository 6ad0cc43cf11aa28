// Every request passes here before Next sees it. This does what Next cannot: it knows the visitor's address, refuses
// other sites for routes and actions alike, sets headers that depend on the settings and on the built page, and keeps
// Next from answering a malformed request with a 500.
import 'server-only';
import { randomBytes } from 'node:crypto';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import path from 'node:path';
import { siteFolder } from '#lib/node/install/installation.mjs';
import { env } from '#lib/node/settings/schema.ts';
import { hadOutageSince } from '#lib/node/store/database.ts';
import { notThisSite, refusalHeader } from '#lib/sync/this-site.ts';
import { type ThisRequest, withRequest } from '../request/this-request.ts';
import { builtPages, errorPageHashes, sendBuiltPage } from './built-pages.ts';
import { addressFinder } from './client-address.ts';
import { isFromThisSite, logRefusal, originForLinks } from './origin.ts';
import { policyAt, securityHeaders } from './policy.ts';
import { shortenLogsOfUnreadablePosts } from './unreadable-posts.ts';

/** Development has no built pages to take hashes from, and React needs `eval` to show where an error was thrown. */
const devScripts = ["'unsafe-inline'", "'unsafe-eval'"];

/** The filters of the scripted runs at their released address. */
const redirectedByNext = /^\/demos\?(.*&)?(lock|use|fault|breaks)=[^&]/;

/** Next fails on these if it cannot read or meet them. */
const fragileHeaders = ['next-router-state-tree', 'range', 'if-match', 'if-unmodified-since'];

const isRead = ({ method }: IncomingMessage): boolean => method === 'GET' || method === 'HEAD';

/** Null for a malformed address. */
function pathOf({ url = '' }: IncomingMessage): string | null {
  try {
    const pathname = decodeURI(url.replace(/^https?:\/\/[\w.:-]+(?=\/)|[?#].*/g, ''));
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

/** Turns the request into one for a page of the site that says what is wrong with it. */
function showInstead(page: string, status: number, request: IncomingMessage, response: ServerResponse): void {
  Object.assign(request, { method: request.method === 'HEAD' ? 'HEAD' : 'GET', url: page, headers: {} });
  beforeHead(response, () => Object.assign(response, { statusCode: status }));
}

function sendRefusal(response: ServerResponse, site: URL): void {
  response.writeHead(403, { 'Content-Type': 'application/json', [refusalHeader]: site.origin });
  response.end(JSON.stringify({ kind: 'bad-input', message: notThisSite(site.origin) }));
}

export function front(next: RequestListener, dev: boolean): RequestListener {
  if (!dev) shortenLogsOfUnreadablePosts(console);
  const site = new URL(env().NEXTAUTH_URL);
  const addressOf = addressFinder(env().TRUSTED_PROXIES);
  const build = path.join(siteFolder, '.next', 'server', 'app');
  const builtPage = dev ? () => undefined : builtPages(build);
  const hashes = dev ? [] : errorPageHashes(build);
  const always = Object.entries({
    ...securityHeaders,
    ...(site.protocol === 'https:' && { 'Strict-Transport-Security': 'max-age=31536000' }),
  });

  function throughNext(request: IncomingMessage, response: ServerResponse, context: ThisRequest, at: string): void {
    const nonce = `'nonce-${randomBytes(16).toString('base64')}'`;
    const startedAt = performance.now();
    const { headers, method } = request;
    context.isAction = method === 'POST' && !at.startsWith('/api/');
    // This post has passed our rule. Next has another for actions, which compares these two headers.
    if (context.isAction && headers.origin) headers['x-forwarded-host'] = new URL(headers.origin).host;
    // Next takes the nonce from the request.
    headers['content-security-policy'] = `script-src ${nonce}`;
    // Next fetches pages from this server, which has no TLS, by the protocol that this header names.
    headers['x-forwarded-proto'] = 'http';
    // This header rebuilds a page, with a key that everyone who installs the package has.
    delete headers['x-prerender-revalidate'];
    beforeHead(response, () => {
      if (response.statusCode === 500) response.statusCode = statusOfFailure(request, context, startedAt);
      const isPage = `${response.getHeader('Content-Type')}`.startsWith('text/html');
      const scripts = dev ? devScripts : isPage ? [nonce, ...hashes] : [];
      response.setHeader('Content-Security-Policy', policyAt(at, scripts));
      // Next allows a proxy to keep a static page for a year, and so over an update.
      if (`${response.getHeader('Cache-Control')}`.includes('s-maxage'))
        response.setHeader('Cache-Control', 'no-cache');
    });
    next(request, response);
  }

  return (request, response) => {
    for (const [name, value] of always) response.setHeader(name, value);
    closeIfUnread(request, response);
    if (pathOf(request) === null) showInstead('/bad-address', 400, request, response);
    if (!isRead(request) && !isFromThisSite(request.headers, site, env().PORT)) {
      logRefusal(request.headers, site);
      if (!request.headers.accept?.includes('text/html')) return sendRefusal(response, site);
      showInstead('/not-saved', 403, request, response);
    }
    const { headers, socket, url = '' } = request;
    const address = addressOf(socket.remoteAddress ?? '', headers['x-forwarded-for']?.toString());
    const context = { address, origin: originForLinks(headers, site), isReadOnly: isRead(request) };
    const pathname = pathOf(request)!;
    const page = context.isReadOnly && headers.rsc !== '1' && !redirectedByNext.test(url) && builtPage(pathname);
    if (page) return sendBuiltPage(page, context.origin, request, response);
    withRequest(context, () => throughNext(request, response, context, pathname));
  };
}
