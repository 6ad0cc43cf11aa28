// The tags of imported cards. There are no decks here, so the names of the deck and of the file become tags. The
// learner finds, pauses and deletes an import by them.
import { maxTag, maxTags } from '#lib/cards/own-card.ts';

const prefix = 'file::';
/** For a file without a name. Earlier releases gave it to every card without a deck. */
const unnamed = 'imported';

export const isNamedFileTag = (tag: string): boolean => tag.startsWith(prefix);
export const isFileTag = (tag: string): boolean => tag === unnamed || isNamedFileTag(tag);

const asTag = (name: string): string => name.trim().replace(/[\s,\p{Cc}]+/gu, '_');

export function fileTagOf(name = ''): string {
  const stem = asTag(name.normalize().replace(/\.\w+$/, ''));
  return stem ? prefix + [...stem].slice(0, 80).join('') : unnamed;
}

export function tagsOf(tags: string, ...names: readonly string[]): readonly string[] {
  const added = names.map(asTag).filter(Boolean);
  const words = [...tags.trim().split(/[\s,]+/, maxTags - added.length), ...added].filter(Boolean);
  return [...new Set(words.map((tag) => tag.slice(0, maxTag)))];
}

/** The cards of our own export keep exactly the tags that they had. */
export function importedTags(tags: string, deck: string, fileTag: string): readonly string[] {
  if (deck === 'Fencepost') return tagsOf(tags);
  const name = deck.trim().replace(/^Default$/, '');
  return tagsOf(tags, name, name && fileTag === unnamed ? '' : fileTag);
}
