// Saves a learner's notes on cards and lessons.
import 'server-only';
import * as z from 'zod';
import {
  aboutCard,
  aboutLesson,
  maxJoinedNote,
  mergedNote,
  type NoteEdit,
  type Notes,
  subjectOf,
} from '#lib/cards/note.ts';
import { formerSlugs, isKnownLesson, removedLessons, slugNow } from '#lib/node/course/moved.ts';
import { storable } from '#lib/node/storable.ts';
import { type Owner, transact } from '#lib/node/store/database.ts';
import { deleteNotes, findNotes, saveNotes } from '#lib/node/store/notes.ts';
import { findSibling } from '#lib/node/store/own-cards.ts';
import { action } from '../session/action.ts';
import { findCard } from './cards.ts';

/**
 * Where a note is stored; null unless it is about a lesson, a card of the course or one of this learner's own. While it
 * waited, an edit or a join may have taken away its gap. It then goes to another card of the same text.
 */
async function placeFor(userId: string, about: string): Promise<string | null> {
  const { kind, id } = subjectOf(about);
  if (kind === 'lesson') return isKnownLesson(id) ? about : null;
  if (await findCard(userId, id)) return about;
  const sibling = await findSibling(userId, id);
  return sibling && aboutCard(sibling);
}

/** A lesson's note includes those on the removed lessons that lead to it, until an edit stores them as one. */
function partsOf(about: string): readonly string[] {
  const { kind, id } = subjectOf(about);
  return [about, ...(kind === 'lesson' ? formerSlugs(id).map(aboutLesson) : [])];
}

const textIn = (notes: Notes, about: string): string =>
  partsOf(about)
    .flatMap((part) => (Object.hasOwn(notes, part) ? notes[part] : []))
    .join('\n\n');

export const findNote = async (owner: Owner, about: string): Promise<string> =>
  textIn(await findNotes(owner, partsOf(about)), about);

/** All notes, as their pages show them. */
export async function shownNotes(owner: Owner): Promise<Notes> {
  const notes = await findNotes(owner);
  const abouts = removedLessons().flatMap((slug) => (notes[aboutLesson(slug)] ? aboutLesson(slugNow(slug)) : []));
  return { ...notes, ...Object.fromEntries(abouts.map((about) => [about, textIn(notes, about)])) };
}

type NoteResult = { readonly kind: 'saved'; readonly text: string } | { readonly kind: 'too-long' };

/** An empty note is deleted. The texts are made storable first, so that an edit finds what was stored of them. */
export async function storeNote(userId: string, about: string, edit: NoteEdit, now: number): Promise<NoteResult> {
  if (edit.text.length > maxJoinedNote) return { kind: 'too-long' };
  return transact(userId, async (tx) => {
    const text = mergedNote(await findNote(tx, about), { text: storable(edit.text), seen: edit.seen.map(storable) });
    if (text.length > maxJoinedNote) return { kind: 'too-long' };
    await deleteNotes(tx, partsOf(about));
    if (text.trim() !== '') await saveNotes(tx, [{ about, text, changedAt: new Date(now) }]);
    return { kind: 'saved', text };
  });
}

export const noteSchema = z.strictObject({
  about: z.string().min(1).max(100),
  text: z.string(),
  seen: z.array(z.string()).max(4),
});

export const saveNote = action(
  noteSchema,
  async (viewer, { about, ...edit }) =>
    storeNote(viewer.id, (await placeFor(viewer.id, about)) ?? about, edit, Date.now()),
  async ({ about }, who) => ((await placeFor(who?.id ?? '', about)) ? null : ({ kind: 'no-such-subject' } as const)),
);
