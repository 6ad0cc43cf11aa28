// Names a screen in a way that survives changes to other passages. `passages` has the passage of each screen.

/** A passage, and how many screens after its start. A place that an older release kept has no `offset`. */
export type ReadingPlace = { readonly heading: string | null; readonly offset?: number };

/** A visitor who stays on a lesson for less time is skimming, and the server stores nothing of it. */
export const minReadingMs = 60_000;

export function parsePlace(stored: unknown): ReadingPlace | null {
  const { heading, offset } = Object(stored);
  return typeof heading === 'string' ? { heading, offset: Number.isInteger(offset) && offset > 0 ? offset : 0 } : null;
}

/** The part of the step that is done at this screen. The last screen still has to be read. */
export const shareAt = (passages: readonly string[], at: number): number =>
  (0.95 * at) / Math.max(1, passages.length - 1);

export function readingPlaceOf(passages: readonly string[], at: number): ReadingPlace {
  const heading = passages[at] ?? null;
  return { heading, offset: at - passages.indexOf(heading ?? '') };
}

/** Where a reader goes on if their section has left its lesson or its position: at the first of these that shows. */
const successors: ReadonlyMap<string, readonly string[]> = new Map([
  ['the-six-cases', ['start-with-the-rule', 'cron-jobs-the-job-that-ran-twice']],
  ['design-your-own-lock-service', ['how-to-say-it-in-the-interview']],
]);

export function screenAt(passages: readonly string[], place: ReadingPlace | null): number {
  const start = passages.indexOf(place?.heading ?? '');
  // A passage may have lost screens since, and its reader must not land in the middle of the next.
  if (start >= 0) return Math.min(passages.lastIndexOf(passages[start]!), start + (place?.offset ?? 0));
  const next = successors.get(place?.heading ?? '') ?? [];
  return Math.max(
    0,
    passages.findIndex((passage) => next.includes(passage)),
  );
}

/** Null if none of the places is in these passages. */
export function furthestScreen(passages: readonly string[], places: readonly (ReadingPlace | null)[]): number | null {
  const within = places.filter((place) => passages.includes(place?.heading ?? '') || screenAt(passages, place) > 0);
  return within.length > 0 ? Math.max(...within.map((place) => screenAt(passages, place))) : null;
}
