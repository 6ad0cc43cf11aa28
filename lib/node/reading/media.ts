// Saves the pictures and sounds of an uploaded file. Each is named after its bytes, so no name from the file reaches
// the disk.
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { maxMegabytes, megabyte } from '#lib/cards/import.ts';
import { allow } from './cpu-budget.ts';
import { extensionOf } from './media-formats.ts';
import { Refusal, Skip } from './refusal.ts';

export const mediaTooLarge = `Media larger than ${maxMegabytes.mediaFile} MB`;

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
    if (bytes.length > maxMegabytes.mediaFile * megabyte) throw new Skip(mediaTooLarge);
    room -= bytes.length;
    if (room < 0) throw new Refusal(`This file has more than ${maxMegabytes.allMedia} MB of media. Export it without.`);
    const stored = mediaName(bytes);
    writeFileSync(path.join(/* turbopackIgnore: true */ folder, stored), bytes);
    return stored;
  };
}
