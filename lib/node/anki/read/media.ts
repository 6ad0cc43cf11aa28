// Unpacks the pictures and sounds that cards refer to.
import { unescape as percentDecoded } from 'node:querystring';
import { type Losses, leaveOut, maxMegabytes, megabyte } from '#lib/cards/import.ts';
import { makeMemo } from '#lib/memo.ts';
import { mediaSaver, mediaTooLarge } from '#lib/node/reading/media.ts';
import { damaged, Refusal, Skip } from '#lib/node/reading/refusal.ts';
import type { FindMedia } from './file-note.ts';
import { messagesAt, textAt } from './protobuf.ts';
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

function bytesReader(zip: Zip | null): (name: string) => Buffer {
  const list = zip && listOf(zip);
  return (name) => {
    if (name.startsWith('data:')) return Buffer.from(name.slice(name.indexOf(',') + 1), 'base64');
    const entry = list?.get(name.normalize()) ?? list?.get(percentDecoded(name).normalize()) ?? '';
    if (!zip?.entries.has(entry)) throw new Skip('Media missing from the file');
    return Buffer.concat(unpack(zip, entry, maxMegabytes.mediaFile * megabyte, new Skip(mediaTooLarge)));
  };
}

export function mediaFinder(zip: Zip | null, folder: string, losses: Losses): FindMedia {
  const bytesOf = bytesReader(zip);
  const found = makeMemo<string | null>();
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
  return (name, need) => found(name, () => take(name, need));
}
