// What the browser stores of a review: the steps that can be undone, which a learner's tabs share, and the open answer of each tab.
// If storage is full or forbidden, the review works without it.
import type { Done, SessionState } from '#lib/cards/review/session-state.ts';

/** This many grades are stored, and as many cards that were set aside. */
const mostSteps = 30;

type Area = 'localStorage' | 'sessionStorage';

function read(area: Area, key: string): unknown {
  try {
    return JSON.parse(globalThis[area].getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

function write(area: Area, key: string, value: unknown): void {
  try {
    globalThis[area].setItem(key, JSON.stringify(value));
  } catch {
    // An outdated list would undo the wrong grade.
    if (value !== null) write(area, key, null);
  }
}

export const undoKey = (viewerId: string): string => `fencepost-undo-${viewerId}`;

function isDone(value: Partial<Done> | null): value is Done {
  const { card, memory, version } = value?.before ?? {};
  const texts = [value?.id, value?.cardId, card?.id, card?.question, card?.answer];
  return texts.every((text) => typeof text === 'string') && [version, memory?.due].every(Number.isFinite);
}

export function storedSteps(viewerId: string): readonly Done[] {
  const found = read('localStorage', undoKey(viewerId));
  return Array.isArray(found) ? found.filter(isDone) : [];
}

export const hasStep = (steps: readonly Done[], { id }: Done): boolean => steps.some((done) => done.id === id);

/** Stores only the change from `before` to `after`, so that the steps of other tabs stay. */
export function storeSteps(viewerId: string, before: readonly Done[], after: readonly Done[]): void {
  const kept = storedSteps(viewerId).filter((done) => hasStep(after, done) || !hasStep(before, done));
  const all = [...kept, ...after.filter((done) => !hasStep(before, done))];
  const newest = [true, false].flatMap((isAside) =>
    all.filter(({ grade }) => (grade === null) === isAside).slice(-mostSteps),
  );
  write(
    'localStorage',
    undoKey(viewerId),
    all.filter((done) => newest.includes(done)),
  );
}

/** The answer on the screen. It is shown again only on the same day, and only if the card has had no review since. */
export type OpenAnswer = Pick<SessionState, 'typed'> & {
  readonly cardId: string;
  readonly reps: number;
  readonly date: string;
};

const answerKey = (viewerId: string): string => `fencepost-open-answer-${viewerId}`;

export function storedAnswer(viewerId: string): Partial<OpenAnswer> {
  return read('sessionStorage', answerKey(viewerId)) ?? {};
}

export function storeAnswer(viewerId: string, answer: OpenAnswer | null): void {
  write('sessionStorage', answerKey(viewerId), answer);
}
