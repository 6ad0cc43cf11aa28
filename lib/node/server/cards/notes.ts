// Saves a learner's notes on cards and lessons.
import 'server-only';
import { z } from 'zod';
import { maxJoinedNote, mergedNote, type NoteEdit, subjectOf } from '#lib/cards/note.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { storable } from '#lib/node/storable.ts';
import { transact } from '#lib/node/store/database.ts';
import { deleteNotes, findNotes, saveNotes } from '#lib/node/store/notes.ts';
import { action } from '../session/action.ts';
import { findCard } from './cards.ts';

/** Whether `about` names a lesson, a card of the course or one of this learner's own. */
async function canHaveNote(userId: string | undefined, about: string): Promise<boolean> {
  const { kind, id } = subjectOf(about);
  return Boolean(kind === 'lesson' ? lessonBySlug(id) : await findCard(userId ?? '', id));
}

type NoteResult = { readonly kind: 'saved'; readonly text: string } | { readonly kind: 'too-long' };

/** An empty note is deleted. The text is made storable first, so that a repeated edit finds its own text. */
export function storeNote(userId: string, about: string, edit: NoteEdit, now: number): Promise<NoteResult> {
  return transact(userId, async (tx) => {
    const text = mergedNote((await findNotes(tx, [about]))[about] ?? '', { ...edit, text: storable(edit.text) });
    if (text.length > maxJoinedNote) return { kind: 'too-long' };
    await (text.trim() === '' ? deleteNotes(tx, [about]) : saveNotes(tx, [{ about, text, changedAt: new Date(now) }]));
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
  (viewer, { about, ...edit }) => storeNote(viewer.id, about, edit, Date.now()),
  async ({ about }, who) => ((await canHaveNote(who?.id, about)) ? null : ({ kind: 'no-such-subject' } as const)),
);
