// The text that one template makes of an Anki note.
import { gapsIn, type Side } from '#lib/cards/gaps.ts';
import { mediaNames } from '#lib/cards/import.ts';
import { Skip } from '#lib/node/reading/refusal.ts';
import { type CardSource, sourceOf } from '../round-trip.ts';
import type { FileNote, FileReading, FindMedia } from './file-note.ts';
import { splitFront, unfoldCard, withoutQuestion } from './folds.ts';
import { macrosIn } from './formulas.ts';
import { markdownOf } from './html.ts';
import type { NoteType } from './settings.ts';
import { importedTags, tagsOf } from './tags.ts';
import { fillTemplates, type NoteFields } from './template.ts';

export type AnkiNote = {
  readonly type: NoteType | undefined;
  readonly values: readonly string[];
  readonly tags: string;
  readonly deck: string;
};
type Text = Pick<FileNote, 'front' | 'back' | 'tags' | 'lesson' | 'notes'>;

/** Our export adds a tag for the lesson. */
const withoutLesson = (tags: readonly string[]): readonly string[] => tags.filter((tag) => !tag.startsWith('lesson::'));

/** Anki sorts tags and unifies their case, so ours stay unless the learner added or removed one. */
function fromSource(source: CardSource, { tags }: AnkiNote, find: FindMedia): Text {
  const withMedia = (markdown: string): string => markdown.replace(mediaNames, (name) => find(name) ?? name);
  const ours = tagsOf(source.tags.join(' '));
  const theirs = withoutLesson(tagsOf(tags));
  const key = (list: readonly string[]): string =>
    list
      .map((tag) => tag.toLowerCase())
      .sort()
      .join();
  const isSame = key(withoutLesson(ours)) === key(theirs);
  return { ...source, front: withMedia(source.front), back: withMedia(source.back), tags: isSame ? ours : theirs };
}

function fieldsOf({ type, values, tags, deck }: AnkiNote): NoteFields {
  const special = Object.entries({ Tags: tags, Deck: deck, Subdeck: deck.split('::').at(-1) ?? '' });
  return new Map([
    ...special.map(([name, text]) => [name, text.replaceAll('<', '&lt;')] as const),
    ...(type?.fields ?? []).map((name, at) => [name, values[at] ?? ''] as const),
  ]);
}

export function textOf(note: AnkiNote, position: number, { find, fileTag }: FileReading): Text {
  const source = position === 0 ? sourceOf(note.values) : null;
  if (source) return fromSource(source, note, find);
  const template = note.type?.templates[position];
  if (!note.type || !template) throw new Skip('Its template is missing');
  const [question, answer] = fillTemplates(template.front, template.back, fieldsOf(note));
  if (/::image-occlusion:|id="io-overlay"/.test(question)) throw new Skip('Image occlusion');
  const look = { ...note.type, macros: new Map([...note.type.macros, ...macrosIn(question + answer)]) };
  const convert = (html: string, side: Side): string => markdownOf(html, side, find, look);
  const { front, back } = unfoldCard([splitFront(question)], convert(answer, 'answer'), convert);
  if (note.type?.isCloze && gapsIn(front).length === 0) throw new Skip('No gap');
  return {
    front,
    back: withoutQuestion(back, front),
    tags: importedTags(note.tags, note.deck, fileTag),
  };
}
