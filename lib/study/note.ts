// A learner's note on a card or a lesson, and how edits from two devices are merged.

/** Texts by what they are about. */
export type Notes = Readonly<Record<string, string>>;

export const aboutCard = (id: string): string => `card:${id}`;
export const aboutLesson = (slug: string): string => `lesson:${slug}`;

/** In characters. Joined notes may be longer than what can be typed. */
export const longestNote = 10_000;
export const longestJoinedNote = 3 * longestNote;

export type NoteEdit = {
  readonly text: string;
  /** The texts that this edit replaces: the one it began with, and drafts that may have arrived. */
  readonly seen: readonly string[];
};

const seam = '\n\n';

/** Keeps stored text that the writer has not seen, and puts the edit after it. Repeating an edit changes nothing. */
export function mergedNote(stored: string, { text, seen }: NoteEdit): string {
  if (seen.includes(stored) || text.includes(stored)) return text;
  const draft = [text, ...seen].find((known) => known !== '' && stored.endsWith(seam + known));
  const unseen = draft ? stored.slice(0, -(seam + draft).length) : stored;
  return text === '' ? unseen : unseen + seam + text;
}
