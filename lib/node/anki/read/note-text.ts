// The text that one template makes of an Anki note.

import { gapsIn, type Side } from '#lib/cards/gaps.ts';
import { leaveOutText, mediaNames } from '#lib/cards/import.ts';
import { nameOf } from '#lib/cards/own-card.ts';
import { Skip } from '#lib/node/reading/refusal.ts';
import { type CardSource, sourceOf } from '../round-trip.ts';
import { editsIn } from './edits.ts';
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
type Text = Pick<FileNote, 'front' | 'back' | 'tags' | 'lesson' | 'notes' | 'isNoteEdited' | 'exported'>;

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

function fromTemplate(note: AnkiNote, position: number, { find, fileTag }: FileReading): Text {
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

/** Front, Back and Note of our note types. The learner may have moved or renamed them. */
function shownFields({ type, values }: AnkiNote): readonly string[] {
  const names = [type?.isCloze ? 'Text' : 'Front', 'Back', 'Note'];
  return names.map((name, at) => values[type?.fields.indexOf(name) ?? at] ?? values[at] ?? '');
}

/** A card that was added in Anki with our note type has no source, but may have a note. */
const noSource: CardSource = { front: '', back: '', tags: [], lesson: null, notes: {} };

function isOnCard(value: string, { type, values }: AnkiNote): boolean {
  const { front = [], back = [] } = type?.templates[0] ?? {};
  const name = type?.fields[values.indexOf(value)];
  return [...front, ...back].some((part) => part.split(':').at(-1)?.trim() === name);
}

function withEdits(source: CardSource, note: AnkiNote, areSidesEdited: boolean, reading: FileReading): Text {
  const edited = areSidesEdited ? fromTemplate(note, 0, reading) : null;
  // A picture that was taken out in Anki is not in the file, and is no loss.
  const text = fromSource(source, note, (name) => reading.find(name, edited ? 'optional' : undefined));
  const { front, back } = edited ?? text;
  return { ...text, front, back, exported: { front: text.front, back: text.back } };
}

export function textOf(note: AnkiNote, position: number, reading: FileReading): Text {
  const source = sourceOf(note.values);
  const isOurs = source || note.type?.templates[0]?.back.some((part) => part.includes('fencepost-note'));
  if (position > 0 || !isOurs) return fromTemplate(note, position, reading);
  const shown = shownFields(note);
  const edits = editsIn(shown, note.values, source ?? noSource);
  const added = note.values.filter((value) => value && !shown.includes(value) && !sourceOf([value]));
  const isEdited = edits.areSidesEdited || added.some((value) => isOnCard(value, note));
  const text = source ? withEdits(source, note, isEdited, reading) : fromTemplate(note, 0, reading);
  if (!added.every((value) => isOnCard(value, note))) {
    leaveOutText(reading.losses.omitted, 'Field that was added in Anki', nameOf(text));
  }
  if (edits.note === null) return text;
  if (/<img|\[sound:/.test(shown[2]!)) leaveOutText(reading.losses.omitted, 'Picture or sound in a note', nameOf(text));
  // One field has the notes of all gaps.
  const [first = 0] = Object.keys(text.notes ?? {});
  return { ...text, notes: { [first]: edits.note }, isNoteEdited: true };
}
