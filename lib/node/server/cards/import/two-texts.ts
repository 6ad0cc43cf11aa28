// Decides what becomes of an own card that a file has with another text, for all formats. The newer text stays on the
// card. The other becomes a second card, or the report names it.
import 'server-only';
import { plainAnswer } from '#lib/cards/gaps.ts';
import {
  type Differences,
  type ImportChoices,
  type ImportReport,
  leaveOutText,
  maxNamedTexts,
  overLimit,
  shortened,
} from '#lib/cards/import.ts';
import { aboutCard, type Notes } from '#lib/cards/note.ts';
import { cardGaps, maxOwnCards, nameOf } from '#lib/cards/own-card.ts';
import type { CardEvent } from '#lib/cards/schedule/fold.ts';
import type { Sides } from '#lib/node/anki/read/file-note.ts';
import { cardOfRow, type OwnCardRow } from '#lib/node/store/own-cards.ts';
import { ownCardId, secondGuidOf } from '../cards.ts';
import { isSameText } from './match.ts';

/** The cards of one text; at least one. */
type Rows = readonly OwnCardRow[];

type Facts = Pick<ImportChoices, 'sameQuestion'> & {
  readonly report: ImportReport;
  readonly isFileNewer: boolean;
  /** The text that the file's card had when it was exported, if the file says so. */
  readonly exported?: Sides | undefined;
  readonly logs: ReadonlyMap<string, readonly CardEvent[]>;
  readonly notes: Notes;
  /** The guids that a second card cannot have. */
  readonly taken: ReadonlySet<string>;
  /** How many more own cards fit into the deck. */
  readonly room: number;
};

export type Settled = { readonly takesFile: boolean; readonly second: Rows };

/** Shows what differs, from a little before the first difference. */
export function addDifference(list: Differences, here: OwnCardRow, file: OwnCardRow, hasChoice: boolean): void {
  list.count += 1;
  list.hasChoice ||= hasChoice;
  if (list.samples.length >= maxNamedTexts) return;
  const side = file.back === here.back ? 'front' : 'back';
  const plain = (row: OwnCardRow): string =>
    isSameText(here, file)
      ? `Tags: ${cardOfRow(row).tags.join(', ') || 'none'}`
      : plainAnswer({ question: '', answer: row[side], own: { gap: 0 } });
  const before = plain(here);
  const after = plain(file);
  const first = before.split('').findIndex((sign, at) => sign !== after[at]);
  const start = Math.max(0, (first < 0 ? before.length : first) - 80);
  const part = (text: string): string => (start > 0 ? '…' : '') + shortened(text.slice(start), 160);
  list.samples.push({ question: shortened(nameOf(here), 160), here: part(before), inFile: part(after) });
}

const wasEdited = (rows: Rows): boolean => rows.some(({ changedAt, createdAt }) => changedAt > createdAt);

/** Why the file's text cannot go on the card, or null. */
function obstacleTo(file: OwnCardRow, here: Rows, { isFileNewer, exported, logs, notes }: Facts): string | null {
  if (file.changedAt < here[0]!.changedAt) return 'Text that is newer here';
  // Anki also gives a card a new date for a tag or a note.
  const isOnlyEditedHere = exported && isSameText(exported, file) && !isSameText(file, here[0]!) && wasEdited(here);
  if (!isFileNewer || isOnlyEditedHere) return 'Another version of a card that you have';
  // A text that drops a gap deletes that card.
  const gaps = cardGaps(file.front);
  const dropped = here.filter(({ gap }) => !gaps.includes(gap));
  if (dropped.some(({ id }) => notes[aboutCard(id)])) return 'Text that would delete a card with your note';
  const events = dropped.flatMap(({ id }) => logs.get(id) ?? []);
  const isStudied = events.some(({ kind, at }) => kind === 'grade' && at > +file.changedAt);
  return isStudied ? 'Text without a gap that you review here' : null;
}

/** Empty if that card was made before. */
function secondCardOf(rows: Rows, { taken }: Facts): Rows {
  const guid = secondGuidOf(rows[0]!);
  return taken.has(guid) ? [] : rows.map((row) => ({ ...row, guid, id: ownCardId(guid, row.gap) }));
}

function keepOwn(here: Rows, inFile: Rows, why: string, facts: Facts): Settled {
  const { exported, report, room } = facts;
  const own = here[0]!;
  const file = inFile[0]!;
  const isNewText = exported && !isSameText(exported, file) && !isSameText(own, file);
  if (!isNewText || inFile.length > room) {
    leaveOutText(report.omitted, why, nameOf(file));
    return { takesFile: false, second: [] };
  }
  const second = secondCardOf(inFile, facts);
  if (second.length > 0) addDifference(report.keptBoth, own, file, false);
  return { takesFile: false, second };
}

/** Unless the learner chooses, a file replaces only a text that it was made from, or one that was never edited. */
export function settleTexts(here: Rows, inFile: Rows, facts: Facts): Settled {
  const { exported, report, room, sameQuestion } = facts;
  const own = here[0]!;
  const file = inFile[0]!;
  const obstacle = obstacleTo(file, here, facts);
  if (obstacle) return keepOwn(here, inFile, obstacle, facts);
  const differs = !isSameText(own, file);
  const isUnknownToFile = exported && !isSameText(exported, file) ? !isSameText(exported, own) : wasEdited(here);
  const possible = differs ? secondCardOf(here, facts) : [];
  const second = (sameQuestion ? sameQuestion === 'keep' : isUnknownToFile) ? possible : [];
  if (inFile.length + second.length - here.length > Math.max(0, room)) {
    return keepOwn(here, inFile, overLimit(maxOwnCards, 'cards'), facts);
  }
  const { tags } = cardOfRow(file);
  if (differs || cardOfRow(own).tags.some((tag) => !tags.includes(tag))) {
    addDifference(second.length > 0 ? report.keptBoth : report.replaced, own, file, possible.length > 0);
  }
  return { takesFile: true, second };
}
