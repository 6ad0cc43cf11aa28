// What the browser stores of a review: the steps that can be undone, which a learner's tabs share, and the open round
// and answer of each tab.
import type { DoneCard, SessionState } from '#lib/cards/review/session-state.ts';
import { readLocal, writeLocal } from './local-store.ts';

/** This many grades are stored, and as many cards that were set aside. */
const maxSteps = 30;

export const undoKey = (viewerId: string): string => `fencepost-undo-${viewerId}`;

function isDone(value: Partial<DoneCard> | null): value is DoneCard {
  const { card, memory, version } = value?.before ?? {};
  const texts = [value?.id, value?.cardId, card?.id, card?.question, card?.answer];
  return texts.every((text) => typeof text === 'string') && [version, memory?.due].every(Number.isFinite);
}

export function storedSteps(viewerId: string): readonly DoneCard[] {
  const found = readLocal(undoKey(viewerId));
  return Array.isArray(found) ? found.filter(isDone) : [];
}

export const hasStep = (steps: readonly DoneCard[], { id }: DoneCard): boolean => steps.some((done) => done.id === id);

/** Stores only the change from `before` to `after`, so that the steps of other tabs stay. */
export function storeSteps(viewerId: string, before: readonly DoneCard[], after: readonly DoneCard[]): void {
  const kept = storedSteps(viewerId).filter((done) => hasStep(after, done) || !hasStep(before, done));
  const all = [...kept, ...after.filter((done) => !hasStep(before, done))];
  const newest = [true, false].flatMap((isAside) =>
    all.filter(({ grade }) => (grade === null) === isAside).slice(-maxSteps),
  );
  writeLocal(
    undoKey(viewerId),
    all.filter((done) => newest.includes(done)),
  );
}

const roundKey = 'fencepost-open-review';

/** The steps of this tab's unfinished round, if it has this name. */
export function storedRound(name: string): readonly DoneCard[] {
  const found: { name?: unknown; done?: unknown } = readLocal(roundKey, 'sessionStorage') ?? {};
  return found.name === name && Array.isArray(found.done) ? found.done.filter(isDone) : [];
}

export function storeRound(round: { readonly name: string; readonly done: readonly DoneCard[] } | null): void {
  writeLocal(roundKey, round, 'sessionStorage');
}

export function forgetSteps(viewerId: string): void {
  writeLocal(undoKey(viewerId), null);
  storeRound(null);
}

/** The answer on the screen. It is shown again only on the same day, and only if the card has had no review since. */
export type OpenAnswer = Pick<SessionState, 'typed'> & {
  readonly cardId: string;
  readonly reps: number;
  readonly date: string;
};

const answerKey = (viewerId: string): string => `fencepost-open-answer-${viewerId}`;

export function storedAnswer(viewerId: string): Partial<OpenAnswer> {
  return readLocal(answerKey(viewerId), 'sessionStorage') ?? {};
}

export function storeOpenAnswer(viewerId: string, answer: OpenAnswer | null): void {
  writeLocal(answerKey(viewerId), answer, 'sessionStorage');
}
