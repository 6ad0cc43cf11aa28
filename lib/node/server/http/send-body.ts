// Sends the body of a direct route, compressed if that is worth it.
import 'server-only';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { constants, crc32, createGzip, deflateRawSync, gzipSync } from 'node:zlib';

const minCompressed = 1024;
/** A longer body is compressed in another thread. */
export const maxBytesAtOnce = 1_000_000;
const fastest = { level: 1 };

export const acceptsGzip = ({ headers }: IncomingMessage): boolean =>
  /\bgzip\b(?!;\s*q=0(?!\.0*[1-9]))/.test(`${headers['accept-encoding']}`);

const starts = new WeakMap<Buffer, { readonly zipped: Buffer; readonly sum: number }>();

/** The start is compressed once. Its gzip stream stays open for more blocks, then ends as RFC 1952 says. */
function gzipAfter(start: Buffer, rest: Buffer): Buffer {
  const { zipped, sum } = starts.get(start) ?? {
    zipped: gzipSync(start, { finishFlush: constants.Z_SYNC_FLUSH }),
    sum: crc32(start),
  };
  starts.set(start, { zipped, sum });
  const trailer = Buffer.alloc(8);
  trailer.writeUInt32LE(crc32(rest, sum));
  trailer.writeUInt32LE(start.length + rest.length, 4);
  return Buffer.concat([zipped, deflateRawSync(rest, fastest), trailer]);
}

/** Joins small parts, since each costs a call of the other thread. */
function* inBlocks(parts: readonly Buffer[]): Generator<Buffer> {
  let [start, bytes] = [0, 0];
  for (const [at, { length }] of parts.entries()) {
    bytes += length;
    if (bytes < maxBytesAtOnce && at < parts.length - 1) continue;
    yield Buffer.concat(parts.slice(start, at + 1));
    [start, bytes] = [at + 1, 0];
  }
}

/** If there are several parts, many bodies should share the first. */
export function sendBody(parts: readonly Buffer[], request: IncomingMessage, response: ServerResponse): void {
  const bytes = parts.reduce((sum, { length }) => sum + length, 0);
  const isZipped = bytes >= minCompressed && acceptsGzip(request);
  if (isZipped) response.setHeader('Content-Encoding', 'gzip').setHeader('Vary', 'Accept-Encoding');
  if (bytes > maxBytesAtOnce) {
    // It fails only if the browser has gone.
    pipeline([Readable.from(inBlocks(parts)), ...(isZipped ? [createGzip(fastest)] : []), response]).catch(() => {});
  } else if (!isZipped) response.end(Buffer.concat(parts));
  else if (parts.length === 1) response.end(gzipSync(parts[0]!, fastest));
  else response.end(gzipAfter(parts[0]!, Buffer.concat(parts.slice(1))));
}
