// Unpacks the pictures and sounds that cards refer to. Each is named after its bytes, so no name from the file reaches
// the disk.
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { unescape as percentDecoded } from 'node:querystring';
import { leaveOut, maxMegabytes, megabyte } from '#lib/cards/import.ts';
import { extensionOf } from '../media-formats.ts';
import { allow } from './allowance.ts';
import type { FindMedia, Losses } from './file-note.ts';
import { messagesAt, textAt } from './protobuf.ts';
import { damaged, Refusal, Skip } from './refusal.ts';
import { unpack, type Zip } from './zip.ts';

/**
 * From file names to zip entries. Older packages list them as JSON, newer ones as protobuf in the order of the entries.
 */
function listOf(zip: Zip): ReadonlyMap<string, string> {
  const list = Buffer.concat(unpack(zip, 'media', 8 * megabyte, new Refusal(damaged)));
  const names: object =
    list.toString('utf8', 0, 1) === '{'
      ? JSON.parse(list.toString())
      : messagesAt(list, 1).map((entry) => textAt(entry, 1));
  return new Map(Object.entries(names).map(([entry, name]) => [String(name).normalize(), entry]));
}

const tooLarge = `Media larger than ${maxMegabytes.mediaFile} MB`;

function bytesReader(zip: Zip | null): (name: string) => Buffer {
  const list = zip && listOf(zip);
  return (name) => {
    if (name.startsWith('data:')) return Buffer.from(name.slice(name.indexOf(',') + 1), 'base64');
    const entry = list?.get(name.normalize()) ?? list?.get(percentDecoded(name).normalize()) ?? '';
    if (!zip?.entries.has(entry)) throw new Skip('Media missing from the file');
    return Buffer.concat(unpack(zip, entry, maxMegabytes.mediaFile * megabyte, new Skip(tooLarge)));
  };
}

export function mediaName(bytes: Buffer): string {
  const extension = extensionOf(bytes);
  if (!extension) throw new Skip('Media in an unsupported format');
  return `${createHash('sha256').update(bytes).digest('hex').slice(0, 32)}.${extension}`;
}

/** Returns the name of the file here. Throws a `Skip` if it is left out. */
export type SaveMedia = (bytes: Buffer) => string;

export function mediaSaver(folder: string): SaveMedia {
  let room = maxMegabytes.allMedia * megabyte;
  return (bytes) => {
    allow('mediaFile');
    allow('unpackedByte', bytes.length);
    if (bytes.length > maxMegabytes.mediaFile * megabyte) throw new Skip(tooLarge);
    room -= bytes.length;
    if (room < 0) throw new Refusal(`This file has more than ${maxMegabytes.allMedia} MB of media. Export it without.`);
    const stored = mediaName(bytes);
    writeFileSync(path.join(folder, stored), bytes);
    return stored;
  };
}

export function mediaFinder(zip: Zip | null, folder: string, losses: Losses): FindMedia {
  const bytesOf = bytesReader(zip);
  const found = new Map<string, string | null>();
  const save = mediaSaver(folder);
  const take: FindMedia = (name, need) => {
    try {
      return save(bytesOf(name));
    } catch (error) {
      if (!(error instanceof Skip)) throw error;
      if (!need) leaveOut(losses.omitted, error.message, name);
      return null;
    }
  };
  return (name, need) => {
    if (!found.has(name)) found.set(name, take(name, need));
    return found.get(name) ?? null;
  };
}
