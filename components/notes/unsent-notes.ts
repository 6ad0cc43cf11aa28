// Edits of notes that the server has not confirmed. They stay in localStorage, or in memory if that is full or forbidden.
import type { NoteEdit } from '#lib/study/note.ts';

/** `viewerId` is null for a visitor, who becomes a guest when the note arrives. */
export type NoteKey = { readonly viewerId: string | null; readonly about: string };
export type UnsentNote = NoteKey & NoteEdit;

const prefix = 'fencepost.note.';
export const nameOf = ({ viewerId, about }: NoteKey): string => `${prefix}${viewerId ?? ''}.${about}`;

const inMemory = new Map<string, UnsentNote>();

export function unsentNote(name: string): UnsentNote | null {
  try {
    const note = inMemory.get(name) ?? (JSON.parse(localStorage.getItem(name) ?? '{}') as UnsentNote);
    return typeof note.text === 'string' && Array.isArray(note.seen) ? note : null;
  } catch {
    return null;
  }
}

export function setUnsent(name: string, note: UnsentNote | null): void {
  inMemory.delete(name);
  try {
    if (note) localStorage.setItem(name, JSON.stringify(note));
    else localStorage.removeItem(name);
  } catch {
    if (note) inMemory.set(name, note);
  }
}

export function unsentNames(): readonly string[] {
  try {
    return [...inMemory.keys(), ...Object.keys(localStorage).filter((name) => name.startsWith(prefix))];
  } catch {
    return [...inMemory.keys()];
  }
}
