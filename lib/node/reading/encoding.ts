// Finds the encoding of a text file. Unicode can be recognized; the older encodings are a guess, which the preview lets
// the learner correct.
import { isUtf8 } from 'node:buffer';
import { analyse } from 'chardet';
import { type Encoding, encodings } from '#lib/cards/import.ts';

/** A file that may be too large to hold in memory. */
export type ByteSource = { readonly size: number; read(start: number, length: number): Buffer };

export const decoded = (bytes: Buffer, encoding: Encoding): string => new TextDecoder(encoding).decode(bytes);

/** Without a byte-order mark, separators and line ends give UTF-16 away: every second byte of them is zero. */
function utf16Of(start: Buffer): Encoding | null {
  const mark = start.toString('hex', 0, 2);
  if (mark === 'fffe' || mark === 'feff') return mark === 'fffe' ? 'utf-16le' : 'utf-16be';
  const signs = (encoding: Encoding): number => decoded(start, encoding).match(/[\t\n\r -~]/g)?.length ?? 0;
  const little = signs('utf-16le');
  const big = signs('utf-16be');
  if (Math.max(little, big) <= Math.max(1, start.length / 100)) return null;
  return little >= big ? 'utf-16le' : 'utf-16be';
}

const supersets: Readonly<Record<string, Encoding>> = {
  'iso-8859-1': 'windows-1252',
  'iso-8859-7': 'windows-1253',
  'iso-8859-8': 'windows-1255',
  'iso-8859-9': 'windows-1254',
};
const latin: readonly string[] = ['windows-1252', 'windows-1250', 'iso-8859-2', 'windows-1254'];

/** Cards are often half English, which misleads the detector. So it sees only words of another script, if any. */
function guess(bytes: Buffer): Encoding {
  const start = Math.max(0, bytes.findIndex((byte) => byte > 127) - 100);
  const sample = bytes.subarray(start, start + 8000);
  const words = sample
    .toString('latin1')
    .split(/[^@-\xff]+/)
    .filter((word) => /[\x80-\xff]/.test(word));
  const isLatin = words.filter((word) => /[\x80-\xff]{3}|([\x81-\x9f].){3}/.test(word)).length < words.length / 3;
  // In the other encodings, hardly a word starts with these bytes.
  if (!isLatin && words.filter((word) => /^[\x81-\x9f]/.test(word)).length > words.length / 2) return 'shift_jis';
  const names = analyse(isLatin ? sample : Buffer.from(` ${words.join(' ')} `, 'latin1'))
    .filter(({ confidence }) => confidence > 20)
    .map(({ name }) => supersets[name.toLowerCase()] ?? name.toLowerCase());
  const found = names.find((name) => name in encodings && !name.startsWith('utf') && latin.includes(name) === isLatin);
  return (found as Encoding | undefined) ?? (isLatin ? 'windows-1252' : 'windows-1251');
}

/** One broken byte does not make a file of UTF-8 something else. */
function isMostlyUtf8(start: Buffer): boolean {
  const signs = start.toString().match(/\P{ASCII}/gu) ?? [];
  return signs[0] === '\ufeff' || signs.filter((sign) => sign === '\ufffd').length < signs.length / 4;
}

export function encodingOf(bytes: Buffer): Encoding {
  const start = bytes.subarray(0, 8000);
  return utf16Of(start) ?? (isUtf8(bytes) || isMostlyUtf8(start) ? 'utf-8' : guess(bytes));
}
