// The reader's place in each lesson. All their devices share it, and the latest one counts.
import { parsePlace, type ReadingPlace } from '#lib/plan/reading-place.ts';
import { placePrefix } from '#lib/sync/draft.ts';
import { readLocal, writeLocal } from '../storage/local-store.ts';
import { fetchDrafts, readDraft, rowsNamed, saveLatest, watchDrafts } from './store.ts';

/** Older releases kept one place for all lessons. It has no time, so any saved place comes before it. */
const oldKey = 'fencepost-reading-place';

/** On a slow network, the lesson opens after this time and follows later. */
const maxWaitMs = 800;

function oldPlace(slug: string): ReadingPlace | null {
  const old = Object(readLocal(oldKey));
  return String(old.page).split(' ')[0] === `/lessons/${slug}` ? parsePlace(old) : null;
}

export function keptPlace(slug: string): ReadingPlace | null {
  const name = placePrefix + slug;
  return rowsNamed(name).length > 0 ? parsePlace(readDraft(name)) : oldPlace(slug);
}

export function keepPlace(slug: string, place: ReadingPlace | null, makesGuest = false): void {
  if (oldPlace(slug)) writeLocal(oldKey, null);
  saveLatest(placePrefix + slug, place, makesGuest);
}

/** For passages that are finished. A place beyond them stays, since another device has read on. */
export function forgetPlace(slug: string, passages: readonly string[]): void {
  if (passages.includes(keptPlace(slug)?.heading ?? '')) keepPlace(slug, null);
}

export const fetchPlace = (slug: string): Promise<unknown> =>
  Promise.race([fetchDrafts(placePrefix + slug), new Promise((resolve) => setTimeout(resolve, maxWaitMs))]);

/** A field keeps the focus while the learner reads on elsewhere, so only recent input counts as typing. */
const typingMs = 30_000;

/** Calls the listener with each new place, unless the learner is typing. Returns the function that stops it. */
export function watchPlace(slug: string, listener: (place: ReadingPlace) => void): () => void {
  let seen = JSON.stringify(keptPlace(slug));
  let typed: { readonly field: unknown; readonly at: number } | undefined;
  function noteInput({ target }: Event): void {
    typed = { field: target, at: Date.now() };
  }
  document.addEventListener('input', noteInput);
  const stop = watchDrafts(placePrefix + slug, () => {
    const place = keptPlace(slug);
    const isNew = JSON.stringify(place) !== seen;
    const isTyping = typed && typed.field === document.activeElement && Date.now() - typed.at < typingMs;
    seen = JSON.stringify(place);
    if (place && isNew && !isTyping) listener(place);
  });
  return () => {
    stop();
    document.removeEventListener('input', noteInput);
  };
}
