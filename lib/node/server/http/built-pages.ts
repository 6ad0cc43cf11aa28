// The pages that were rendered in the build. They are sent from memory, because Next would hash and compress one for each request.
import 'server-only';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { acceptsGzip } from './direct.ts';
import { hashesIn, policyWith } from './policy.ts';

type BuiltPage = { readonly html: Buffer; readonly etag: string; readonly hashes: readonly string[]; zipped?: Buffer };

/** By address. */
export function readBuiltPages(folder: string): ReadonlyMap<string, BuiltPage> {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.html'));
  return new Map(
    names.map((name) => {
      const html = readFileSync(path.join(folder, name));
      const etag = `W/"${createHash('sha1').update(html).digest('base64url')}"`;
      const address = `/${name.slice(0, -'.html'.length).replaceAll(path.sep, '/')}`;
      return [address, { html, etag, hashes: hashesIn(html.toString()) }];
    }),
  );
}

export function sendBuiltPage(page: BuiltPage, request: IncomingMessage, response: ServerResponse): void {
  response.setHeader('Content-Security-Policy', policyWith(page.hashes));
  // The router asks the same address for its data, with the header RSC.
  response
    .setHeader('Vary', 'RSC, Accept-Encoding')
    .setHeader('Cache-Control', 'no-cache')
    .setHeader('ETag', page.etag);
  if (request.headers['if-none-match']?.includes(page.etag)) return void response.writeHead(304).end();
  response.setHeader('Content-Type', 'text/html; charset=utf-8');
  if (!acceptsGzip(request)) return void response.end(page.html);
  page.zipped ??= gzipSync(page.html);
  response.setHeader('Content-Encoding', 'gzip').end(page.zipped);
}
