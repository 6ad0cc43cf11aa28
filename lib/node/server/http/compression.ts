// How the front compresses a built page.
import 'server-only';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';

/**
 * The better one is first. A page has its text twice, as HTML and as React's data, and only Brotli looks back far
 * enough to find the repeat. Browsers ask for it over HTTPS and on localhost.
 */
const encodings = ['br', 'gzip'] as const;

export type ContentEncoding = (typeof encodings)[number];

/** At this quality Brotli takes about as long as gzip. Its default takes a second for a lesson. */
const brotliOptions = { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } };

export function encodingFor(acceptEncoding: string | readonly string[] = ''): ContentEncoding | undefined {
  const accepted = `${acceptEncoding}`
    .toLowerCase()
    .split(',')
    .filter((entry) => !/;\s*q=0(\.0*)?\s*$/.test(entry))
    .map((entry) => entry.split(';')[0]!.trim());
  return encodings.find((encoding) => accepted.includes(encoding));
}

export const compressed = (body: Buffer, encoding: ContentEncoding): Buffer =>
  encoding === 'br' ? brotliCompressSync(body, brotliOptions) : gzipSync(body);
