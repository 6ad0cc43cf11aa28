// The notes written on this page. An edit names the texts that it replaces, so the server can join two devices' edits.
import { retyped } from '#lib/sync/cursor.ts';
import type { Receipt, WorkInputs } from '#lib/sync/operation.ts';
import { draftsKey } from './drafts/local.ts';
import { fetchJson } from './offline/fetch-json.ts';
import { unsent } from './outbox/operation-store.ts';
import { outbox, shortPauseMs } from './outbox/outbox.ts';
import { browserUser, userOfPage } from './storage/browser-user.ts';
import { newId } from './storage/id.ts';
import { localKeys, readLocal, writeLocal } from './storage/local-store.ts';
import { makeSignal } from './storage/signal.ts';
import { isTabOutdated } from './storage/tab-reset.ts';

/** `viewerId` is `visitorId` for a visitor, who becomes a guest when the note arrives. */
export type NoteKey = { readonly viewerId: string; readonly about: string };
type Edit = WorkInputs['note'];

/** By what they are about. Newer than the texts that the page came with. */
const written = new Map<string, string>();
const receipts = new Map<string, Receipt>();
/** What is typed into these waits for the server's text. */
const catchingUp = new Set<string>();

const timeoutMs = 5_000;

const changed = makeSignal();

export const subscribeToNotes = changed.subscribe;

const keyOf = (about: string): string => `${draftsKey}note.${about}`;

const unsentNote = (about: string) =>
  outbox
    .waiting()
    .filter((one) => one.kind === 'note')
    .findLast(({ input }) => input.about === about);

outbox.subscribe((done) => {
  for (const one of done) {
    if (one.kind !== 'note' || unsentNote(one.input.about)) continue;
    const { input, answer } = one;
    written.set(input.about, ('text' in answer && answer.text) || input.text);
    receipts.set(input.about, answer);
    // A note that is too long stays in the browser until it is shortened.
    if (!isTabOutdated()) writeLocal(keyOf(input.about), answer.kind === 'too-long' ? input : null);
  }
  changed.emit();
});

const openEdit = (about: string): Edit | null => unsentNote(about)?.input ?? (readLocal(keyOf(about)) as Edit | null);

export const hasRefusedNote = (): boolean => localKeys(keyOf('')).length > 0;

export function dropRefusedNotes(): void {
  for (const key of localKeys(keyOf(''))) writeLocal(key, null);
}

/** Their keys name no owner, so they go back into the outbox before another person has the browser. */
export function requeueRefusedNotes(owner: string): void {
  for (const key of localKeys(keyOf(''))) {
    const input = readLocal(key) as Edit | null;
    if (input && !unsentNote(input.about)) unsent.add([{ kind: 'note', input, id: newId(), owner }]);
    writeLocal(key, null);
  }
}

export const writtenText = (about: string): string | undefined => openEdit(about)?.text ?? written.get(about);

/** `saving`, the outbox's trouble, or the kind of the last receipt. */
export function statusOf(about: string): string | undefined {
  if (unsentNote(about)) return outbox.state.trouble ?? 'saving';
  return openEdit(about) ? 'too-long' : receipts.get(about)?.kind;
}

export function writeNote({ viewerId, about }: NoteKey, before: string, text: string): void {
  if (isTabOutdated()) return;
  const open = openEdit(about);
  // Another window's edit, which this one has not shown, stays in the outbox. The server joins the two.
  const replaced = open?.text === before ? open : null;
  const earlier = replaced && unsentNote(about);
  let seen = replaced?.seen ?? [before];
  // Its answer may get lost, so this edit has to replace that draft too. The first text and the first draft stay named.
  if (earlier && outbox.withdraw(earlier.id))
    seen = [...seen.slice(0, 2), ...seen.slice(2).slice(-1), earlier.input.text];
  written.set(about, text);
  outbox.push(
    { kind: 'note', input: { about, text, seen }, id: newId() },
    { owner: userOfPage(viewerId), delayMs: catchingUp.has(about) ? timeoutMs : shortPauseMs },
  );
}

/** Null without a network. */
export const fetchNote = (about: string): Promise<{ readonly viewerId: string; readonly text: string } | null> =>
  fetchJson(`/api/notes?about=${encodeURIComponent(about)}`, { signal: AbortSignal.timeout(timeoutMs) });

/**
 * The first keys after a pause went into the stale text. The server joins whole lines, so it would double theirs.
 * Without a `fresh` text, this only sets the time of sending again.
 */
function retype(about: string, fresh?: string): void {
  const waiting = unsentNote(about);
  if (!waiting || !outbox.isUntried(waiting.id)) return;
  const [stale = '', ...sent] = waiting.input.seen;
  if (sent.length > 0) return;
  outbox.withdraw(waiting.id);
  writeNote({ viewerId: waiting.owner, about }, fresh ?? stale, retyped(stale, waiting.input.text, fresh ?? stale));
}

/**
 * Takes the server's text, with what was typed here meanwhile. Once that is sent, its receipt brings both. Resolves to
 * whether the server answered.
 */
export async function catchUpNote(about: string): Promise<boolean> {
  const receipt = receipts.get(about);
  if (receipt?.kind === 'no-such-subject') return true;
  const before = writtenText(about);
  catchingUp.add(about);
  retype(about);
  const stored = await fetchNote(about);
  catchingUp.delete(about);
  const fresh = stored?.viewerId === browserUser().id && receipts.get(about) === receipt ? stored.text : undefined;
  if (openEdit(about)) retype(about, fresh);
  else if (fresh !== undefined && writtenText(about) === before) {
    written.set(about, fresh);
    changed.emit();
  }
  return stored !== null;
}
