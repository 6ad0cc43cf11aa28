// Keeps the unfinished answer to each question in the browser. Drafts do not name their user, so signing out deletes them all.
import { currentLockId, type TypedAnswer } from '#lib/practice/template/blanks-url.ts';
import { blankNames } from '#lib/practice/template/template.ts';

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
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(draftKey(questionId)) ?? 'null');
    if (typeof stored !== 'object' || stored === null) return null;
    const { id, typed: kept, seconds } = stored as Record<string, unknown>;
    // Older drafts lack these blanks.
    const typed: unknown = Object.assign({ cost: '', check: '', outage: '' }, kept);
    return typeof id === 'string' && isTypedAnswer(typed) && typeof seconds === 'number'
      ? { id, typed: { ...typed, lock: currentLockId(typed.lock) }, seconds }
      : null;
  } catch {
    return null;
  }
}

export function writeDraft(questionId: string, draft: Draft): void {
  try {
    localStorage.setItem(draftKey(questionId), JSON.stringify(draft));
  } catch {
    // Storage may be full or forbidden. The form still has the answer.
  }
}

export function dropDraft(questionId: string): void {
  try {
    localStorage.removeItem(draftKey(questionId));
  } catch {
    // Without storage there is no draft.
  }
}

/** Also deletes the drafts of questions that no longer exist. */
export function dropAllDrafts(): void {
  try {
    for (const key of Object.keys(localStorage)) {
      if (key.startsWith(prefix)) localStorage.removeItem(key);
    }
  } catch {
    // Without storage there is no draft.
  }
}
