// The copy of the deck in IndexedDB, from which the review works without a network.
import { get, setMany } from 'idb-keyval';
import type { Backing } from '#lib/cards/backing.ts';
import type { Faces } from '#lib/cards/card-face.ts';
import { mayHaveFormula } from '#lib/cards/formulas.ts';
import type { Notes } from '#lib/cards/note.ts';
import { withCourseOf } from '#lib/sync/deck-by-ids.ts';
import type { StoredDeck } from '#lib/sync/stored-deck.ts';
import { keepMedia } from './offline/media.ts';
import { copiedEvent, keepFormulas } from './offline/register.ts';
import { answered, ownedBy } from './outbox/operation-store.ts';
import { browserUser, visitor } from './storage/browser-user.ts';
import { newId } from './storage/id.ts';

/** The body of /api/deck. The pages of one release may read the copy of another, so fields can only be added. */
export type DeckCopy = StoredDeck & {
  readonly viewerId: string;
  /** Names the version of the course. Earlier releases stored none. */
  readonly course?: string;
  readonly read: readonly string[];
  readonly notes: Notes;
  readonly faces: Faces;
  readonly backings: Readonly<Record<string, Backing>>;
  readonly paragraphs: Readonly<Record<string, string>>;
  readonly lessonTitles: Readonly<Record<string, string>>;
};
type TaggedCopy = DeckCopy & { readonly tag: string };

const key = 'fencepost-deck';
const tagKey = 'fencepost-deck-tag';
const timeoutMs = 60_000;

/** Reading thousands of cards blocks the page, so they are read again only if their tag has changed. */
let lastRead: TaggedCopy | undefined;

/** A visitor's copy holds nothing personal, so it serves a new guest until their own arrives. */
export async function storedCopy(): Promise<TaggedCopy | null> {
  try {
    if ((await get<string>(tagKey)) !== lastRead?.tag) lastRead = await get<TaggedCopy>(key);
    return lastRead && [browserUser().id, visitor.id].includes(lastRead.viewerId) ? lastRead : null;
  } catch {
    return null;
  }
}

/** Soonest due first, in case there is no room for all media. */
function ownTexts({ deck }: DeckCopy): readonly string[] {
  const dueOf = ({ memory }: DeckCopy['deck'][number]): number => memory?.due ?? Number.MAX_SAFE_INTEGER;
  return deck
    .filter(({ card }) => card.own)
    .sort((one, two) => dueOf(one) - dueOf(two))
    .flatMap(({ card }) => [card.question, card.answer]);
}

async function copyIn(response: Response, old: DeckCopy | null): Promise<TaggedCopy> {
  const sent = await response.json();
  const copy: DeckCopy = old?.course && old.course === sent.course ? withCourseOf(old, sent) : sent;
  return { ...copy, tag: response.headers.get('ETag') ?? newId() };
}

async function download(): Promise<void> {
  // Read before the request: the new copy may lack any later answer.
  const included = ownedBy(browserUser().id, answered);
  const old = await storedCopy();
  const response = await fetch(`/api/deck${old?.course ? `?course=${old.course}` : ''}`, {
    headers: old ? { 'If-None-Match': old.tag } : {},
    signal: AbortSignal.timeout(timeoutMs),
    priority: 'low',
  });
  if (!response.ok && response.status !== 304) return;
  const copy = response.ok ? await copyIn(response, old) : old;
  // The learner may have signed out meanwhile.
  if (copy?.viewerId !== browserUser().id) return;
  if (copy !== old)
    await setMany([
      [key, copy],
      [tagKey, copy.tag],
    ]);
  answered.remove(included);
  if (copy.viewerId !== browserUser().id) return;
  const texts = ownTexts(copy);
  if (texts.some(mayHaveFormula)) keepFormulas();
  void keepMedia(texts);
}

export async function refreshCopy(): Promise<void> {
  try {
    // One tab at a time, so that an older copy never replaces a newer one.
    await navigator.locks.request(key, download);
  } catch {
    // No network or no room. The old copy stays, with the changes since.
  }
  window.dispatchEvent(new Event(copiedEvent));
}
