// Finds the rows of a data file, which can be too large to parse at once. One pass over the bytes copies the JSON
// around the rows, and writes each row's range instead of the row. `JSON.parse` then reads that outline, and later each
// row, so it alone decides what is valid.
import { maxReviews, megabyte } from '#lib/cards/import.ts';
import { allow, uncounted } from '#lib/node/reading/cpu-budget.ts';
import { type ByteSource, encodingOf } from '#lib/node/reading/encoding.ts';
import { damaged, Refusal } from '#lib/node/reading/refusal.ts';

export type ByteRange = readonly [start: number, length: number];

export type FileOutline = {
  readonly json: unknown;
  /** Throws a `Refusal` if the row is no JSON. */
  rowAt(range: ByteRange): unknown;
};

/** Inside the file's object, its `tables` and one table. */
const rowDepth = 3;
/** A range takes about 17 bytes. */
const maxOutlineBytes = 24 * maxReviews;
const quote = 34;
const backslash = 92;
const space = 32;
const lastAscii = 126;
const openList = 91;
const closeList = 93;
const openObject = 123;
const closeObject = 125;

const textAround = 'This data file has extra text around it. Remove what is before the first { and after the last }.';

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/** Each unit of the text, a megabyte at a time. */
function* unitsOf(source: ByteSource, encoding: Encoding): Generator<Uint8Array | Uint16Array> {
  for (let start = 0; start < source.size; start += megabyte) {
    const bytes = source.read(start, megabyte);
    allow('unpackedByte', bytes.length);
    if (encoding === 'utf-8') yield bytes;
    else {
      const pairs = bytes.subarray(0, bytes.length - (bytes.length % 2));
      yield new Uint16Array(new Uint8Array(encoding === 'utf-16be' ? pairs.swap16() : pairs).buffer);
    }
  }
}

/** Without white space, and with `?` for all that is not ASCII. It is cut off at its limit. */
function outlineText(source: ByteSource, encoding: Encoding): string {
  const outline = Buffer.alloc(maxOutlineBytes);
  const width = encoding === 'utf-8' ? 1 : 2;
  let length = 0;
  let position = -width;
  let depth = 0;
  let rowStart = 0;
  let isInString = false;
  let isEscaped = false;
  for (const units of unitsOf(source, encoding)) {
    for (let at = 0; at < units.length && length < outline.length; at += 1) {
      const unit = units[at]!;
      position += width;
      if (isInString) {
        isInString = isEscaped || unit !== quote;
        isEscaped = !isEscaped && unit === backslash;
      } else if (unit === quote) isInString = true;
      else if (unit === openList || unit === openObject) {
        if (depth === rowDepth) rowStart = position;
        depth += 1;
      } else if (unit === closeList || unit === closeObject) {
        depth -= 1;
        if (depth === rowDepth) {
          length += outline.write(`[${rowStart},${position + width - rowStart}]`, length, 'latin1');
          continue;
        }
      } else if (unit <= space || length === 0) continue;
      if (depth <= rowDepth) outline[length++] = unit > lastAscii ? '?'.charCodeAt(0) : unit;
    }
  }
  return outline.toString('latin1', 0, length);
}

/** Null for a file that is not ours. */
export function outlineOf(source: ByteSource): FileOutline | null {
  const start = source.read(0, 8000);
  const found = encodingOf(start);
  const encoding = found === 'utf-16le' || found === 'utf-16be' ? found : 'utf-8';
  const head = new TextDecoder(encoding).decode(start);
  if (!/^\s*\{\s*"/.test(head)) {
    if (/[{,]\s*"format"\s*:\s*"fencepost"\s*,/.test(head)) throw new Refusal(textAround);
    return null;
  }
  const text = outlineText(source, encoding);
  if (!text.includes('"format":"fencepost"')) return null;
  if (/\]\}\}[^{},\]]/.test(text)) throw new Refusal(textAround);
  if (text.length === maxOutlineBytes) throw new Refusal('This file has too many rows.');
  const decoder = new TextDecoder(encoding, { fatal: true });
  function parsed(read: () => string): unknown {
    try {
      return JSON.parse(read());
    } catch (error) {
      if (error instanceof SyntaxError) throw new Refusal(damaged);
      throw error instanceof TypeError ? new Refusal('This file is not in UTF-8. Export it again.') : error;
    }
  }
  return {
    json: uncounted(() => parsed(() => text)),
    rowAt([start, length]): unknown {
      allow('row');
      allow('unpackedByte', length);
      return parsed(() => decoder.decode(source.read(start, length)));
    },
  };
}
