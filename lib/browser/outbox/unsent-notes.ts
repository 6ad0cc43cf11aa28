// Edits of notes that the server has not confirmed.
import type { NoteEdit } from '#lib/cards/note.ts';
import { localKeys, readLocal, writeLocal } from '../storage/local-store.ts';

/** `viewerId` is `visitorId` for a visitor, who becomes a guest when the note arrives. */
export type NoteKey = { readonly viewerId: string; readonly about: string };
export type UnsentNote = NoteKey & NoteEdit;

const prefix = 'fencepost.note.';
export const nameOf = ({ viewerId, about }: NoteKey): string => `${prefix}${viewerId}.${about}`;

export function unsentNote(name: string): UnsentNote | null {
  const note = readLocal(name) as UnsentNote | null;
  return typeof note?.text === 'string' && Array.isArray(note.seen) ? note : null;
}

export const setUnsent: (name: string, note: UnsentNote | null) => void = writeLocal;
export const unsentNames = (): readonly string[] => localKeys(prefix);

/** A guest's notes go with them into the account. */
export function moveUnsentNotes(fromId: string, viewerId: string): void {
  for (const name of localKeys(nameOf({ viewerId: fromId, about: '' }))) {
    const note = unsentNote(name);
    if (note) setUnsent(nameOf({ ...note, viewerId }), { ...note, viewerId });
    setUnsent(name, null);
  }
}
