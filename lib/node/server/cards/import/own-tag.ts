// Unrelated files may have the same name, such as `export.csv`. Each still gets a tag of its own.
import 'server-only';
import type { FileNote } from '#lib/node/anki/read/file-note.ts';
import { cardOfRow, findTexts, isTagUsed } from '#lib/node/store/own-cards.ts';
import { possibleGuids } from './match.ts';

/** `tag` comes from the file's name. If some of its first `notes` came in under that name, it is the same file. */
export async function ownTag(userId: string, tag: string, notes: readonly FileNote[]): Promise<string> {
  const known = (await findTexts(userId, notes.flatMap(possibleGuids))).flatMap((row) => cardOfRow(row).tags);
  for (let number = 1; ; number += 1) {
    const numbered = number === 1 ? tag : `${tag}-${number}`;
    if (known.includes(numbered) || !(await isTagUsed(userId, numbered))) return numbered;
  }
}
