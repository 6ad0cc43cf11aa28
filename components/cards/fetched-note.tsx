// The field of a note with its stored text: from the server, or else from the copy of the deck.
import type { ReactNode } from 'react';
import { storedCopy } from '#lib/browser/deck-copy.ts';
import { browserUser } from '#lib/browser/storage/browser-user.ts';
import { NoteField } from './note-field.tsx';

type Stored = { readonly viewerId: string; readonly text: string };

async function storedNote(about: string): Promise<Stored> {
  try {
    const response = await fetch(`/api/notes?about=${encodeURIComponent(about)}`, {
      signal: AbortSignal.timeout(5000),
    });
    if (response.ok) return (await response.json()) as Stored;
  } catch {
    // Offline.
  }
  return { viewerId: browserUser().id, text: (await storedCopy())?.notes[about] ?? '' };
}

export async function fetchedNote(about: string): Promise<ReactNode> {
  return <NoteField about={about} {...(await storedNote(about))} />;
}
