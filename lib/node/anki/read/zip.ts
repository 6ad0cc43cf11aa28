// Reads single entries of a zip file without loading the rest. fflate needs the whole file in memory, and keeps
// inflating past the size that an entry declares. Offsets: PKWARE's APPNOTE, sections 4.3.7 to 4.3.16.
import { crc32, inflateRawSync } from 'node:zlib';
import { Decompress } from 'fzstd';
import { megabyte } from '#lib/cards/import.ts';
import { allow, uncounted } from '#lib/node/reading/cpu-budget.ts';
import type { ByteSource } from '#lib/node/reading/encoding.ts';
import { damaged, Refusal } from '#lib/node/reading/refusal.ts';

type Entry = Readonly<Record<'method' | 'checksum' | 'packed' | 'size' | 'start', number>>;
export type Zip = { readonly source: ByteSource; readonly entries: ReadonlyMap<string, Entry> };

const maxEntries = 50_000;
const maxEnd = 22 + 0xffff;

function directoryOf(source: ByteSource): Buffer {
  const tail = source.read(Math.max(0, source.size - maxEnd), maxEnd);
  const end = tail.lastIndexOf('PK\x05\x06');
  if (end < 0) throw new Refusal(damaged);
  const length = tail.readUInt32LE(end + 12);
  if (tail.readUInt16LE(end + 10) > maxEntries || length > 5 * megabyte) {
    throw new Refusal(`This package has more than ${maxEntries.toLocaleString('en')} files. Export a smaller deck.`);
  }
  return source.read(tail.readUInt32LE(end + 16), length);
}

/** Some writers move even small numbers into the extra field for Zip64, which has the id 1. */
function withZip64(numbers: readonly number[], extra: Buffer): readonly number[] {
  let at = 0;
  while (at + 4 <= extra.length && extra.readUInt16LE(at) !== 1) at += 4 + extra.readUInt16LE(at + 2);
  let taken = 0;
  return numbers.map((value) => (value === 0xffffffff ? Number(extra.readBigUInt64LE(at + 4 + 8 * taken++)) : value));
}

export function openZip(source: ByteSource): Zip {
  const entries = new Map<string, Entry>();
  for (let rest = directoryOf(source); rest.length > 0;) {
    if (rest.readUInt32LE(0) !== 0x02014b50) throw new Refusal(damaged);
    if (rest.readUInt16LE(8) & 1) throw new Refusal('This file has a password. Export it again without one.');
    const nameEnd = 46 + rest.readUInt16LE(28);
    const extraEnd = nameEnd + rest.readUInt16LE(30);
    const numbers = [24, 20, 42].map((at) => rest.readUInt32LE(at));
    const [size = 0, packed = 0, start = 0] = withZip64(numbers, rest.subarray(nameEnd, extraEnd));
    const entry = { method: rest.readUInt16LE(10), checksum: rest.readUInt32LE(16), size, packed, start };
    entries.set(rest.toString('utf8', 46, nameEnd), entry);
    rest = rest.subarray(extraEnd + rest.readUInt16LE(32));
  }
  return { source, entries };
}

function inflated(source: ByteSource, { start, packed, size, method, checksum }: Entry): Buffer {
  const header = source.read(start, 30);
  const stored = source.read(start + 30 + header.readUInt16LE(26) + header.readUInt16LE(28), packed);
  const bytes = method === 0 ? stored : inflateRawSync(stored, { maxOutputLength: size + 1, chunkSize: size + 64 });
  if (crc32(bytes) !== checksum) throw new Refusal(damaged);
  return bytes;
}

/**
 * Anki declares a window of 2 MB even for a tiny sound, and fzstd allocates it each time. A frame whose first block is
 * its last needs only 128 KB. Offsets: RFC 8878, section 3.1.1.
 */
function narrowWindow(frame: Buffer): void {
  if (frame[4] === 0 && frame.readUInt8(6) & 1) frame[5] = 0x38;
}

/** An entry's bytes, in parts. Newer packages compress them again with zstd. Throws `tooLarge` past `maxBytes`. */
export function unpack(
  { source, entries }: Zip,
  name: string,
  maxBytes: number,
  tooLarge: Error,
): readonly Uint8Array[] {
  const entry = entries.get(name);
  if (!entry) return [];
  if (Math.max(entry.size, entry.packed) > maxBytes) throw tooLarge;
  const bytes = uncounted(() => inflated(source, entry));
  if (bytes.toString('hex', 0, 4) !== '28b52ffd') return [bytes];
  narrowWindow(bytes);
  const parts: Uint8Array[] = [];
  let size = 0;
  new Decompress((part) => {
    size += part.length;
    if (size > maxBytes) throw tooLarge;
    allow('unpackedByte', part.length);
    parts.push(part);
  }).push(bytes, true);
  return parts;
}
