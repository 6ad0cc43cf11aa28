// What a learner has typed and not yet sent, and their place in a lesson. A field in one tab is a writer, and writes
// only its own row. When it goes on from another writer's text, it deletes that row as it saw it. So no text is
// overwritten unseen: two that compete are two rows with one name.

export type DraftRow = {
  readonly writer: string;
  /** The time of the text, which orders one writer's rows. A deletion has the time of the text that it deletes. */
  readonly at: number;
  /** JSON. Null is a tombstone, which keeps a late request from bringing the text back. */
  readonly value: string | null;
};

export type NamedDraft = DraftRow & { readonly name: string };

/** The body of GET /api/drafts, tombstones included. */
export type DraftsReply = { readonly viewerId: string; readonly drafts: readonly NamedDraft[] };

/** In characters of JSON. The longest code and the longest card fit. */
export const maxDraftLength = 130_000;

/** For one learner. */
export const maxDrafts = { count: 500, characters: 2_000_000, tombstones: 2000 } as const;

/** A text is sent after a pause this long: longer than one between words, and shorter than a change of device. */
export const draftPauseMs = 2_000;

export const placePrefix = 'place.';

export const draftIdOf = ({ name, writer }: Pick<NamedDraft, 'name' | 'writer'>): string => `${name} ${writer}`;

/** Null for a tombstone or a damaged value. */
export function valueIn(row: DraftRow | undefined): unknown {
  try {
    return JSON.parse(row?.value ?? 'null');
  } catch {
    return null;
  }
}

type Version = { readonly at: number | Date; readonly value: string | null };

/** The one rule for two rows with the same id. The order in which they arrive makes no difference. */
export function supersedes(one: Version, other: Version | undefined): boolean {
  if (!other) return true;
  if (+one.at !== +other.at) return one.at > other.at;
  return other.value !== null && (one.value === null || one.value > other.value);
}
