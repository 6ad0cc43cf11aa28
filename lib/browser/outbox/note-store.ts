// The notes written on this page. Every keystroke is kept in the browser, and sent when typing pauses.
import { refreshMe } from '../me.ts';
import { type NoteKey, nameOf, setUnsent, type UnsentNote, unsentNames, unsentNote } from './unsent-notes.ts';

export type NoteStatus = 'saving' | 'saved' | 'waiting' | 'too-long' | 'somebody-else' | 'no-such-subject';
type Answer = { readonly kind: NoteStatus; readonly text?: string };

const [pauseMs, timeoutMs] = [600, 15_000];
/** Newer than the texts that the page came with. */
const confirmed = new Map<string, string>();
const statuses = new Map<string, NoteStatus>();
const listeners = new Set<() => void>();
let timer: ReturnType<typeof setTimeout> | undefined;
let sending = Promise.resolve();

export function watchNotes(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

export const writtenText = (key: NoteKey): string | undefined =>
  unsentNote(nameOf(key))?.text ?? confirmed.get(nameOf(key));
export const statusOf = (key: NoteKey): NoteStatus | undefined => statuses.get(nameOf(key));

function report(name: string, status: NoteStatus): void {
  statuses.set(name, status);
  for (const listener of listeners) listener();
}

export function writeNote(key: NoteKey, before: string, text: string): void {
  const name = nameOf(key);
  setUnsent(name, { ...key, text, seen: unsentNote(name)?.seen ?? [before] });
  report(name, 'saving');
  clearTimeout(timer);
  timer = setTimeout(sendNotes, pauseMs);
}

async function post(note: UnsentNote): Promise<Answer> {
  try {
    const request = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(note) };
    const response = await fetch('/api/notes', { ...request, signal: AbortSignal.timeout(timeoutMs) });
    return response.ok ? ((await response.json()) as Answer) : { kind: 'waiting' };
  } catch {
    return { kind: 'waiting' };
  }
}

async function send(name: string): Promise<void> {
  const note = unsentNote(name);
  if (!note) return;
  // The answer may get lost, so the next edit has to replace this draft too.
  setUnsent(name, { ...note, seen: [...note.seen.slice(0, 2), note.text] });
  const { kind, text = note.text } = await post(note);
  if (kind !== 'saved' && kind !== 'no-such-subject') return report(name, kind);
  const newest = unsentNote(name);
  if (newest && newest.text !== note.text) return setUnsent(name, { ...newest, seen: [note.text] });
  confirmed.set(name, text);
  setUnsent(name, null);
  report(name, kind);
  refreshMe();
}

/** One request at a time, so that the newest text arrives last. */
export function sendNotes(): Promise<void> {
  sending = sending.then(async () => {
    for (const name of unsentNames()) await send(name);
  });
  return sending;
}
