// The reader's place in each lesson, which all their devices share. A move replaces only the places that its page has
// reached. Of those that remain the furthest counts, so a press on a stale screen moves no other device back.
import { listen, stopAll } from '#lib/listen.ts';
import { furthestScreen, parsePlace, type ReadingPlace, readingPlaceOf } from '#lib/plan/reading-place.ts';
import { type DraftRow, placePrefix, valueIn } from '#lib/sync/draft.ts';
import { placesIn } from '#lib/sync/places.ts';
import { newId } from '../storage/id.ts';
import { readLocal, writeLocal } from '../storage/local-store.ts';
import { fetchDrafts, nextTime, rowsNamed, saveDraftRows, watchDrafts } from './store.ts';

/** Older releases kept one place for all lessons. It has no time, so any saved place comes before it. */
const oldKey = 'fencepost-reading-place';

/** On a slow network, the lesson opens after this time and follows later. */
const maxWaitMs = 800;

/** A field keeps the focus while the learner reads on elsewhere, so only recent input counts as typing. */
const typingMs = 30_000;

/** A hand that has begun to move takes this long to finish its press or scroll. */
const gestureMs = 1_000;

function oldPlace(slug: string): ReadingPlace | null {
  const old = Object(readLocal(oldKey));
  return String(old.page).split(' ')[0] === `/lessons/${slug}` ? parsePlace(old) : null;
}

/** Null if the reader has no place in these passages. */
export function keptScreen(slug: string, passages: readonly string[]): number | null {
  const rows = rowsNamed(placePrefix + slug);
  return furthestScreen(passages, rows.length > 0 ? placesIn(rows, slug) : [oldPlace(slug)]);
}

/** The deletions of the places in these passages, up to a screen. */
function passedRows(slug: string, passages: readonly string[], upTo: number): readonly DraftRow[] {
  return rowsNamed(placePrefix + slug).flatMap((row) => {
    const screen = furthestScreen(passages, [parsePlace(valueIn(row))]);
    return screen !== null && screen <= upTo ? { ...row, value: null } : [];
  });
}

function saveRows(slug: string, rows: readonly DraftRow[], makesGuest = false): void {
  if (oldPlace(slug)) writeLocal(oldKey, null);
  saveDraftRows(placePrefix + slug, rows, makesGuest);
}

/** For passages that are finished. A place beyond them stays, since another device has read on. */
export function forgetPlace(slug: string, passages: readonly string[]): void {
  if (keptScreen(slug, passages) !== null) saveRows(slug, passedRows(slug, passages, Infinity));
}

export const fetchPlace = (slug: string): Promise<unknown> =>
  Promise.race([fetchDrafts(placePrefix + slug), new Promise((resolve) => setTimeout(resolve, maxWaitMs))]);

/** One page's place. A screen is an index into its passages. */
export type OpenPlace = {
  readonly opensAt: number;
  readonly keep: (screen: number, makesGuest?: boolean) => void;
  /** The page has just followed another device, so a press or a scroll was still meant for the screen before. */
  readonly hasJustFollowed: () => boolean;
  /** For a page that is read to its end. It follows no other device until it moves again. */
  readonly finish: () => void;
  /** Calls `follow` when the place moves elsewhere, unless the learner is typing. Returns how to stop it. */
  readonly watch: (follow: (screen: number) => void) => () => void;
};

export function openPlace(slug: string, passages: readonly string[]): OpenPlace {
  const name = placePrefix + slug;
  const writer = newId();
  let reached = keptScreen(slug, passages) ?? 0;
  let isFinished = false;
  let followedAt = -Infinity;

  function keep(screen: number, makesGuest = false): void {
    const passed = passedRows(slug, passages, Math.max(reached, screen)).filter((row) => row.writer !== writer);
    const value = JSON.stringify(readingPlaceOf(passages, screen));
    reached = screen;
    isFinished = false;
    saveRows(slug, [{ writer, at: nextTime(name), value }, ...passed], makesGuest);
  }

  function finish(): void {
    isFinished = true;
    forgetPlace(slug, passages);
  }

  function watch(follow: (screen: number) => void): () => void {
    let typed: { readonly field: unknown; readonly at: number } | undefined;
    function noteInput({ target }: Event): void {
      typed = { field: target, at: Date.now() };
    }
    const stop = watchDrafts(name, () => {
      const screen = keptScreen(slug, passages) ?? reached;
      const isTyping = typed && typed.field === document.activeElement && Date.now() - typed.at < typingMs;
      if (screen === reached || isTyping || isFinished) return;
      reached = screen;
      followedAt = Date.now();
      follow(screen);
    });
    return stopAll(stop, listen(document, 'input', noteInput));
  }

  const hasJustFollowed = (): boolean => Math.abs(Date.now() - followedAt) < gestureMs;
  return { opensAt: reached, keep, hasJustFollowed, finish, watch };
}
