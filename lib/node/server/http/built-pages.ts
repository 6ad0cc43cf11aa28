// The pages and code tools that were made in the build. The front sends them, because their policy names their scripts
// by hash, and because Next would send a tool again although the browser has it.
import 'server-only';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import path from 'node:path';
import { makeMemo } from '#lib/memo.ts';
import { codeTools } from './code-tools.ts';
import { type ContentEncoding, compressed, encodingFor } from './compression.ts';
import { hashesIn, policyAt } from './policy.ts';

type BuiltPage = {
  readonly body: Buffer;
  readonly type: string;
  /** It depends only on the body, so a browser keeps a file over an update that does not change it. */
  readonly etag: string;
  readonly policy: string;
  readonly hasPreviewImage?: boolean;
  /** Only for the last origin, since a request can name any host. */
  previewed?: { readonly origin: string; readonly page: BuiltPage };
  compressedAs?: Partial<Record<ContentEncoding, Buffer>>;
};

const previewImageTag = '<meta property="og:image" content="';
const errorPages = ['_not-found.html', '_global-error.html'];

const etagOf = (body: Buffer): string => `W/"${createHash('sha1').update(body).digest('base64url')}"`;

function readPage(file: string, pathname: string): BuiltPage {
  // A lesson has dozens of scripts in a row, and their hashes would fill the 4 kB that nginx allows for headers.
  const text = readFileSync(`${file}.html`, 'utf8').replaceAll('])</script><script>self.', ']);self.');
  const body = Buffer.from(text);
  const policy = policyAt(pathname, hashesIn(text));
  const hasPreviewImage = text.includes(previewImageTag);
  return { body, type: 'text/html; charset=utf-8', etag: etagOf(body), policy, hasPreviewImage };
}

function readTool(file: string, pathname: string, type: string): BuiltPage {
  const body = readFileSync(`${file}.body`);
  return { body, type, etag: etagOf(body), policy: policyAt(pathname, []) };
}

/** Next may answer any address with one of its error pages. These hashes cover the layout's scripts too. */
export const errorPageHashes = (folder: string): readonly string[] => [
  ...new Set(errorPages.flatMap((name) => hashesIn(readFileSync(path.join(folder, name), 'utf8')))),
];

/** Returns a way to find the page of an address. Each is read at its first use. */
export function builtPages(folder: string): (pathname: string) => BuiltPage | undefined {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /^[^_].*\.html$/.test(name),
  );
  const pages = new Set(names.map((name) => `/${name.slice(0, -'.html'.length).replaceAll(path.sep, '/')}`));
  const tools = new Map(Object.entries(codeTools).map(([name, type]) => [`/code-tools/${name}`, type]));
  const read = makeMemo<BuiltPage>(pages.size + tools.size);
  return (pathname) => {
    const type = tools.get(pathname);
    if (type) return read(pathname, () => readTool(path.join(folder, pathname), pathname, type));
    return pages.has(pathname) ? read(pathname, () => readPage(path.join(folder, pathname), pathname)) : undefined;
  };
}

/** The preview of a link needs the whole address of its image, and the build does not know the site's host. */
function withPreview(page: BuiltPage, origin: string): BuiltPage {
  if (page.previewed?.origin !== origin) {
    const body = Buffer.from(page.body.toString().replace(previewImageTag, previewImageTag + origin));
    page.previewed = { origin, page: { body, type: page.type, etag: etagOf(body), policy: page.policy } };
  }
  return page.previewed.page;
}

export function sendBuiltPage(file: BuiltPage, site: string, request: IncomingMessage, response: ServerResponse): void {
  const page = file.hasPreviewImage ? withPreview(file, site) : file;
  response.setHeader('Content-Security-Policy', page.policy);
  // The router asks the same address for its data, with the header RSC.
  response
    .setHeader('Vary', 'RSC, Accept-Encoding')
    .setHeader('Cache-Control', 'no-cache')
    .setHeader('ETag', page.etag);
  if (request.headers['if-none-match']?.includes(page.etag)) return void response.writeHead(304).end();
  let { body } = page;
  const encoding = encodingFor(request.headers['accept-encoding']);
  if (encoding) {
    page.compressedAs ??= {};
    body = page.compressedAs[encoding] ??= compressed(body, encoding);
    response.setHeader('Content-Encoding', encoding);
  }
  // Node leaves out the body for HEAD, and would leave out its length too.
  response.setHeader('Content-Type', page.type).setHeader('Content-Length', body.length).end(body);
}
