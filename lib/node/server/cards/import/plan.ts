// Compares the notes of a file with what a learner has, and counts the differences. The preview and the import share
// this plan.
import 'server-only';
import type { Card } from '#lib/cards/card.ts';
import { isQuestionId } from '#lib/cards/card.ts';
import {
  type ImportChoices,
  type ImportReport,
  leaveOut,
  leaveOutText,
  mediaIn,
  overLimit,
} from '#lib/cards/import.ts';
import { aboutCard, joinedTexts, maxJoinedNote, type Notes, noteTooLong } from '#lib/cards/note.ts';
import { cardGaps, maxOwnCards, maxTags, nameOf } from '#lib/cards/own-card.ts';
import type { CardEvent } from '#lib/cards/schedule/fold.ts';
import type { Weights } from '#lib/cards/schedule/schedule.ts';
import { type FileNote, positionOf } from '#lib/node/anki/read/file-note.ts';
import { newGrades, otherEvents } from '#lib/node/anki/read/merge.ts';
import { isFileTag } from '#lib/node/anki/read/tags.ts';
import { courseGuidPrefix } from '#lib/node/anki/round-trip.ts';
import { isRetiredCard } from '#lib/node/course/cards.ts';
import { courseCardById } from '#lib/node/course/misses/question-cards.ts';
import { isKnownLesson } from '#lib/node/course/moved.ts';
import { storable } from '#lib/node/storable.ts';
import type { NoteRow } from '#lib/node/store/notes.ts';
import { cardOfRow, type OwnCardRow } from '#lib/node/store/own-cards.ts';
import type { LogChange } from '#lib/node/store/review-log.ts';
import { ownCardId } from '../cards.ts';
import { countOverlap, isSameText, matchOf, maxAnswers, type Overlap } from './match.ts';
import { addDifference, type Settled, settleTexts } from './two-texts.ts';

export type ImportRun = Pick<ImportChoices, 'sameQuestion'> & {
  readonly userId: string;
  readonly write: boolean;
  readonly now: number;
  readonly report: ImportReport;
  /** How many more own cards fit into the deck. */
  room: number;
  readonly overlap: Overlap;
};

export type StoredCards = {
  readonly texts: readonly OwnCardRow[];
  readonly logs: ReadonlyMap<string, readonly CardEvent[]>;
  readonly notes: Notes;
  /** The guids of the batch, and of the second cards that its texts have made before. */
  readonly taken: ReadonlySet<string>;
  readonly lessonsRead: ReadonlySet<string>;
  readonly weights: Weights;
};

export type ImportPlan = {
  readonly texts: OwnCardRow[];
  readonly removed: string[];
  readonly logs: LogChange[];
  readonly notes: NoteRow[];
};

type Context = { readonly stored: StoredCards; readonly run: ImportRun; readonly plan: ImportPlan };
type Change = 'added' | 'updated' | 'unchanged';

const sampleCount = 3;

export const courseIdOf = ({ guid }: FileNote): string | null =>
  guid.startsWith(courseGuidPrefix) ? guid.slice(courseGuidPrefix.length) : null;

/** Returns whether the log changes. */
function planLog(card: Card, note: FileNote, isInDeck: boolean, { stored, run, plan }: Context): boolean {
  const file = note.schedules[positionOf(card.own?.gap ?? 0)];
  if (!file) return false;
  const merge = { userId: run.userId, cardId: card.id, log: stored.logs.get(card.id) ?? [], file };
  const grades = newGrades(merge);
  run.report.reviews += grades.length;
  // Folding takes most of the time, and cannot change these counts.
  if (!run.write && grades.length > 0) return true;
  const added = [...grades, ...otherEvents(merge, grades, { weights: stored.weights, now: run.now, isInDeck })];
  if (added.length > 0) plan.logs.push({ ...merge, added });
  return added.length > 0;
}

/** A note on a gap that is gone goes to the first card of its text. */
function withNotesOn(positions: readonly number[], note: FileNote): FileNote {
  const notes: Record<number, string> = {};
  for (const [position, text] of Object.entries(note.notes ?? {})) {
    const at = positions.includes(Number(position)) ? Number(position) : positions[0]!;
    notes[at] = joinedTexts(notes[at] ?? '', text);
  }
  return { ...note, notes };
}

/** Returns whether the learner's note changes. It gains what was written in Anki, and is never replaced. */
function planNote(card: Card, note: FileNote, { stored, run, plan }: Context): boolean {
  const about = aboutCard(card.id);
  const here = stored.notes[about] ?? '';
  const text = joinedTexts(here, storable(note.notes?.[positionOf(card.own?.gap ?? 0)] ?? ''));
  if (text === here) return false;
  const isOtherVersion = here !== '' && !note.isNoteEdited;
  if (isOtherVersion || text.length > maxJoinedNote) {
    leaveOutText(run.report.omitted, isOtherVersion ? 'Another version of your note' : noteTooLong, nameOf(note));
    return false;
  }
  // Anki takes a joined note back only if it is newer than its own.
  plan.notes.push({ about, text, changedAt: new Date(here ? run.now : note.changedAt) });
  return true;
}

function planCard(card: Card, note: FileNote, ofText: Change, context: Context): void {
  const { report } = context.run;
  const changes = [
    planLog(card, note, Boolean(card.own) || ofText !== 'added', context),
    planNote(card, note, context),
  ];
  const change = ofText === 'unchanged' && changes.includes(true) ? 'updated' : ofText;
  report[change] += 1;
  if (card.own && (change === 'added' || !report.tag)) report.tag = card.tags.findLast(isFileTag) ?? report.tag;
  if (change !== 'unchanged' && report.samples.length < sampleCount) report.samples.push(card);
}

function planCourseCard(id: string, note: FileNote, context: Context): void {
  const card = courseCardById(id);
  const { logs, lessonsRead, notes } = context.stored;
  const isRead = card && !card.practice && !isQuestionId(id) && lessonsRead.has(card.lesson);
  const isInDeck = logs.has(id) || (isRetiredCard(id) ? aboutCard(id) in notes : isRead);
  if (card && !isSameText(note, note.exported ?? { front: card.question, back: card.answer })) {
    const why = note.exported ? 'Your edit of a course card' : 'The file’s wording of a course card';
    leaveOutText(context.run.report.omitted, why, nameOf({ front: card.question }));
  }
  if (card && (isInDeck || note.schedules[0])) planCard(card, note, isInDeck ? 'unchanged' : 'added', context);
  else
    leaveOut(
      context.run.report.skipped,
      card && !isRetiredCard(id) ? 'Comes with its page in Lessons' : 'No longer in the course',
      nameOf(note),
    );
}

/** As JSON. A card keeps the tag of the file that added it, so deleting by that tag takes back just that import. */
function tagsOf({ tags }: FileNote, here: OwnCardRow | undefined): string {
  if (!here) return JSON.stringify(tags);
  const before = cardOfRow(here).tags;
  const own = tags.filter((tag) => !isFileTag(tag));
  const isSame = before.filter((tag) => !isFileTag(tag)).join() === own.join();
  return isSame ? here.tags : JSON.stringify([...own, ...before.filter(isFileTag)].slice(-maxTags));
}

function rowsOf(note: FileNote, here: OwnCardRow | undefined, { now, room }: ImportRun): readonly OwnCardRow[] {
  const { guid, front, back } = note;
  const lesson = note.lesson && isKnownLesson(note.lesson) ? note.lesson : (here?.lesson ?? null);
  // New cards are asked in the order of `createdAt`, which so follows the file.
  const createdAt = here?.createdAt ?? new Date(now - room);
  const text = {
    guid,
    front,
    back,
    lesson,
    createdAt,
    tags: tagsOf(note, here),
    changedAt: new Date(note.changedAt),
  };
  return cardGaps(front).map((gap) => ({ ...text, gap, id: ownCardId(guid, gap) }));
}

const lacking = (rows: readonly OwnCardRow[], others: readonly OwnCardRow[]): readonly OwnCardRow[] =>
  rows.filter(({ id }) => !others.some((other) => other.id === id));

function settle(
  note: FileNote,
  here: readonly OwnCardRow[],
  rows: readonly OwnCardRow[],
  { stored, run }: Context,
): Settled {
  const [own] = here;
  if (!own || (isSameText(note, own) && tagsOf(note, own) === own.tags)) return { takesFile: !own, second: [] };
  // At the same date the file wins, since its template may have changed, unless it was exported without its media.
  const lead = note.changedAt - own.changedAt.getTime();
  const isFileNewer = lead > 0 || (lead === 0 && mediaIn(note).length >= mediaIn(own).length);
  return settleTexts(here, rows, { ...stored, ...run, isFileNewer, exported: note.exported });
}

function planOwnText(note: FileNote, beside: OwnCardRow | undefined, context: Context): void {
  const { stored, run, plan } = context;
  const here = stored.texts.filter(({ guid }) => guid === note.guid);
  const inFile = rowsOf(note, here[0], run);
  if (!here[0] && inFile.length > run.room) {
    for (const _ of inFile) leaveOut(run.report.skipped, overLimit(maxOwnCards, 'cards'), nameOf(note));
    return;
  }
  if (beside) addDifference(run.report.keptBoth, beside, inFile[0]!, true);
  const { takesFile, second } = settle(note, here, inFile, context);
  const rows = takesFile ? inFile : here;
  run.room -= rows.length + second.length - here.length;
  run.report.added += second.length;
  plan.texts.push(...(takesFile ? inFile : []), ...second);
  plan.removed.push(...lacking(here, rows).map(({ id }) => id));
  const added = lacking(rows, here);
  const placed = withNotesOn(
    rows.map(({ gap }) => positionOf(gap)),
    note,
  );
  const change = takesFile ? 'updated' : 'unchanged';
  for (const row of rows) planCard(cardOfRow(row), placed, added.includes(row) ? 'added' : change, context);
}

export function planBatch(notes: readonly FileNote[], stored: StoredCards, run: ImportRun): ImportPlan {
  const context: Context = { stored, run, plan: { texts: [], removed: [], logs: [], notes: [] } };
  const taken = new Set<string | null>();
  countOverlap(notes, stored.texts, run.overlap);
  for (const note of notes) {
    const courseId = courseIdOf(note);
    const { guid, beside } = matchOf(note, stored.texts, taken, run);
    taken.add(guid);
    if (courseId !== null) planCourseCard(courseId, note, context);
    else if (guid !== null) planOwnText({ ...note, guid }, beside, context);
    else leaveOut(run.report.skipped, `You have this question with ${maxAnswers} other answers`, nameOf(note));
  }
  return context.plan;
}
