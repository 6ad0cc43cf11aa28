// Keeps the unfinished answer to each question in the browser. Drafts do not name their user, so signing out deletes
// them all.
import { currentLockId, type TypedAnswer } from '#lib/practice/template/blanks-url.ts';
import { blankNames } from '#lib/practice/template/template.ts';
import { readLocal, removeKeys, writeLocal } from './local-store.ts';

export type Draft = {
  /** The id of the attempt. Saving it twice saves one attempt. */
  readonly id: string;
  readonly typed: TypedAnswer;
  readonly seconds: number;
};

const prefix = 'fencepost.draft.';
export const draftKey = (questionId: string) => `${prefix}${questionId}`;

function isTypedAnswer(value: unknown): value is TypedAnswer {
  return (
    typeof value === 'object' &&
    value !== null &&
    blankNames.every((name) => typeof (value as Record<string, unknown>)[name] === 'string')
  );
}

export function readDraft(questionId: string): Draft | null {
  const { id, typed: kept, seconds } = (readLocal(draftKey(questionId)) ?? {}) as Record<string, unknown>;
  // Older drafts lack these blanks.
  const typed: unknown = Object.assign({ cost: '', check: '', outage: '' }, kept);
  return typeof id === 'string' && isTypedAnswer(typed) && typeof seconds === 'number'
    ? { id, typed: { ...typed, lock: currentLockId(typed.lock) }, seconds }
    : null;
}

export const writeDraft = (questionId: string, draft: Draft): void => writeLocal(draftKey(questionId), draft);
export const dropDraft = (questionId: string): void => writeLocal(draftKey(questionId), null);

/** Also deletes the drafts of questions that no longer exist. */
export const dropAllDrafts = (): void => removeKeys(prefix);
