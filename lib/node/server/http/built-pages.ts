// The pages that were rendered in the build. They are sent from memory, because Next would hash and compress one for
// each request.
import 'server-only';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { makeMemo } from '#lib/memo.ts';
import { acceptsGzip } from './direct.ts';
import { hashesIn, policyWith } from './policy.ts';

type BuiltPage = {
  readonly html: Buffer;
  readonly etag: string;
  readonly hashes: readonly string[];
  /** Those of the scripts before they were joined, for when Next sends the page. */
  readonly originalHashes: readonly string[];
  zipped?: Buffer;
};

function readPage(file: string): BuiltPage {
  const original = readFileSync(file, 'utf8');
  // A lesson has dozens of scripts in a row, and their hashes would fill the 4 kB that nginx allows for headers.
  const text = original.replaceAll('])</script><script>self.', ']);self.');
  const etag = `W/"${createHash('sha1').update(text).digest('base64url')}"`;
  return { html: Buffer.from(text), etag, hashes: hashesIn(text), originalHashes: hashesIn(original) };
}

/** Returns a way to find the page of an address. Each is read at its first use. */
export function builtPages(folder: string): (pathname: string) => BuiltPage | undefined {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.html'));
  const files = new Map(names.map((name) => [`/${name.slice(0, -'.html'.length).replaceAll(path.sep, '/')}`, name]));
  const pages = makeMemo<BuiltPage>(files.size);
  return (pathname) => {
    const name = files.get(pathname);
    return name === undefined ? undefined : pages(name, () => readPage(path.join(folder, name)));
  };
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
