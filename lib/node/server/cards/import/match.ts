// Finds the card that a row of a text file stands for. A row is known only by its question, and two files may ask the
// same one. So a question has several guids, one for each file that answers it differently.
import 'server-only';
import type { ImportChoices } from '#lib/cards/import.ts';
import { type FileNote, numberedGuid, type Sides } from '#lib/node/anki/read/file-note.ts';
import { isNamedFileTag } from '#lib/node/anki/read/tags.ts';
import { cardOfRow, type OwnCardRow } from '#lib/node/store/own-cards.ts';

export const maxAnswers = 6;

/** How many rows were read so far, and how many of them each earlier file had too. */
export type Overlap = { rows: number; readonly byFile: Map<string | undefined, number> };

export type CardMatch = {
  /** Null if all guids of the question are taken. */
  readonly guid: string | null;
  /** The card with the same question that stays beside the new one. */
  readonly beside?: OwnCardRow;
};

const guidsOfQuestion = (guid: string): readonly string[] =>
  Array.from({ length: maxAnswers }, (_, at) => numberedGuid(guid, at));

/** All guids under which the learner may have this text. */
export const possibleGuids = ({ guid, byQuestion }: FileNote): readonly string[] =>
  byQuestion ? [...guidsOfQuestion(guid), byQuestion.formerGuid ?? guid] : [guid];

export const isSameText = (one: Sides, other: Sides): boolean => one.front === other.front && one.back === other.back;

const fileOf = (row: OwnCardRow): string | undefined => cardOfRow(row).tags.find(isNamedFileTag);

function withSameQuestion(note: FileNote, texts: readonly OwnCardRow[]): readonly OwnCardRow[] {
  const guids = guidsOfQuestion(note.guid);
  const isFormer = ({ guid, front, back }: OwnCardRow): boolean =>
    guid === note.byQuestion?.formerGuid &&
    (front === note.front || `\n\n${back}\n\n`.includes(`\n\n${note.front}\n\n`));
  return texts.filter((row) => guids.includes(row.guid) || isFormer(row));
}

export function countOverlap(notes: readonly FileNote[], texts: readonly OwnCardRow[], overlap: Overlap): void {
  for (const note of notes.filter(({ byQuestion }) => byQuestion)) {
    overlap.rows += 1;
    const same = withSameQuestion(note, texts).find((row) => isSameText(note, row));
    if (same) overlap.byFile.set(fileOf(same), (overlap.byFile.get(fileOf(same)) ?? 0) + 1);
  }
}

/**
 * Unless the learner chooses, a row corrects a card that came from a file of the same name, from an unknown file, or
 * from one that had half of these rows too. The guids in `taken` belong to other rows.
 */
export function matchOf(
  note: FileNote,
  texts: readonly OwnCardRow[],
  taken: ReadonlySet<string | null>,
  { overlap, sameQuestion }: { readonly overlap: Overlap } & Pick<ImportChoices, 'sameQuestion'>,
): CardMatch {
  if (!note.byQuestion) return { guid: note.guid };
  const rows = withSameQuestion(note, texts).filter(({ guid }) => !taken.has(guid));
  const name = note.tags.findLast(isNamedFileTag);
  const isEarlierVersion = (row: OwnCardRow): boolean =>
    !name || !fileOf(row) || (overlap.byFile.get(fileOf(row)) ?? 0) >= overlap.rows / 2;
  const corrected = rows.find((row) => fileOf(row) === name) ?? rows.find(isEarlierVersion);
  const chosen = { keep: undefined, replace: corrected ?? rows[0], none: corrected }[sameQuestion ?? 'none'];
  const found = rows.find((row) => isSameText(note, row)) ?? chosen;
  if (found) return { guid: found.guid };
  const free = guidsOfQuestion(note.guid).find((guid) => !texts.some((row) => row.guid === guid));
  return { guid: free ?? null, beside: rows[0] };
}
