// The events that a file adds to a card's log. Each is dated when it happened in the other program, so the fold puts
// anything that was done here later on top of it.
import { createHash } from 'node:crypto';
import { type CardEvent, effectiveEvents, fold, isAside, isImported } from '#lib/cards/schedule/fold.ts';
import type { Memory, Weights } from '#lib/cards/schedule/schedule.ts';
import { type FileSchedule, longAgo } from './file-note.ts';

export type LogMerge = {
  readonly userId: string;
  readonly cardId: string;
  readonly log: readonly CardEvent[];
  readonly file: FileSchedule;
};

/** Anki moves a review by milliseconds to make its id unique, and Mnemosyne keeps only seconds. */
const toleranceMs = 1000;

/** Ids are unique over all learners, and two of them may import the same file. */
const idPrefix = ({ userId, cardId }: LogMerge): string =>
  `import-${createHash('sha256').update(`${userId} ${cardId}`).digest('base64url').slice(0, 16)}`;

/** A miss leaves in a package as Again. */
const isFailure = (event: CardEvent): boolean => event.kind === 'miss' || (event.kind === 'grade' && event.grade === 1);

const isAnswer = ({ kind }: CardEvent): boolean => kind === 'grade' || kind === 'miss';

/** Whether one event is the other, after a trip through another program. */
export const isCopy = (one: CardEvent, two: CardEvent): boolean =>
  (one.kind === two.kind || (isFailure(one) && isFailure(two))) &&
  Math.abs(one.at - two.at) <= toleranceMs &&
  (isImported(one.id) || isImported(two.id));

const latest = (events: readonly CardEvent[]): number => events.reduce((last, { at }) => Math.max(last, at), 0);

/** Grades are matched by time, because those of our own export have other ids. One undone here stays undone. */
export function newGrades(merge: LogMerge): readonly CardEvent[] {
  const here = merge.log.filter(isAnswer).map(({ at }) => at);
  const exact = new Set(here);
  const inFile = new Set(merge.file.grades.map(([at]) => at));
  const unmatched = here.filter((at) => !inFile.delete(at)).sort((one, two) => one - two);
  const prefix = idPrefix(merge);
  return merge.file.grades.flatMap(([at, grade]): CardEvent[] => {
    if (exact.has(at)) return [];
    const match = unmatched.findIndex((time) => Math.abs(time - at) <= toleranceMs);
    if (match < 0) return [{ id: `${prefix}-${at}`, kind: 'grade', grade, at, seen: 0 }];
    unmatched.splice(match, 1);
    return [];
  });
}

/** Anki rounds stability and difficulty. */
const agree = (ours: Memory, theirs: Memory): boolean =>
  (['state', 'due', 'reps', 'lapses', 'stability', 'difficulty'] as const).every(
    (key) => Math.abs(ours[key] - theirs[key]) < 0.001,
  );

/** Whether the file's memory was computed without a grade given here. A date set by hand is not computed. */
function missesGrades({ log, file: { grades, since } }: LogMerge): boolean {
  const isInFile = (time: number): boolean => grades.some(([at]) => Math.abs(at - time) <= toleranceMs);
  const isMissed = ({ id, kind, at }: CardEvent): boolean =>
    kind === 'grade' && !isImported(id) && at < since && !isInFile(at);
  return isInFile(since) && effectiveEvents(log).some(isMissed);
}

/** The file's memory counts only if the file knows something new, misses nothing, and our fold would end elsewhere. */
function memoryEvents(merge: LogMerge, grades: readonly CardEvent[], weights: Weights): readonly CardEvent[] {
  const { cardId, log, file } = merge;
  const { memory, since: at } = file;
  const lastHere = latest(log.filter((event) => isAnswer(event) || event.kind === 'set'));
  if (!memory || (grades.length === 0 && at <= lastHere + toleranceMs) || missesGrades(merge)) return [];
  const earlier = [...log.filter((event) => event.at <= at || event.kind === 'undo'), ...grades];
  // Folding is slow. Our intervals are whole minutes, so any other cannot agree.
  const folded = (memory.due - (memory.lastReview ?? 0)) % 60_000 === 0 && fold(cardId, earlier, weights);
  if (folded && agree(folded, memory)) return [];
  return [{ id: `${idPrefix(merge)}-${at}-set`, kind: 'set', memory, at, seen: earlier.length }];
}

function placeEvent(merge: LogMerge, kind: 'aside' | 'back', now: number): CardEvent {
  const { changedAt, since, grades } = merge.file;
  const at = Math.max(changedAt === longAgo ? now : changedAt, since);
  return { id: `${idPrefix(merge)}-${at}-${kind}`, kind, at, seen: merge.log.length + grades.length + 1 };
}

/** A shared deck has no schedule, so it does not restore a card that the learner set aside here. */
function asideEvents(merge: LogMerge, now: number): readonly CardEvent[] {
  const { log, file } = merge;
  if (file.suspended === isAside(log) || file.changedAt <= latest(log)) return [];
  if (file.suspended) return [placeEvent(merge, 'aside', now)];
  return file.memory || log.every(({ id }) => isImported(id)) ? [placeEvent(merge, 'back', now)] : [];
}

/** What is needed besides the new `grades`. A course card is in the deck with an event, or once its lesson is read. */
export function otherEvents(
  merge: LogMerge,
  grades: readonly CardEvent[],
  { weights, now, isInDeck }: { readonly weights: Weights; readonly now: number; readonly isInDeck: boolean },
): readonly CardEvent[] {
  const events = [...memoryEvents(merge, grades, weights), ...asideEvents(merge, now)];
  if (!isInDeck && events.length + grades.length === 0) return [placeEvent(merge, 'back', now)];
  return events.filter(({ id }) => !merge.log.some((event) => event.id === id));
}
