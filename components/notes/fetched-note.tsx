import type { ReactNode } from 'react';
import { NoteField } from './note-field.tsx';

type Stored = { readonly viewerId: string | null; readonly text: string };

async function storedNote(about: string): Promise<Stored> {
  try {
    const response = await fetch(`/api/notes?about=${encodeURIComponent(about)}`, {
      signal: AbortSignal.timeout(5000),
    });
    if (response.ok) return (await response.json()) as Stored;
  } catch {
    // Offline.
  }
  return { viewerId: null, text: '' };
}

export async function fetchedNote(about: string): Promise<ReactNode> {
  return <NoteField about={about} {...(await storedNote(about))} />;
}
