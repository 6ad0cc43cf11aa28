// A learner's code is a draft with the value `{ source }`.
import type { NamedDraft } from './draft.ts';

export const codeDraftName = (exercise: string): string => `code.draft.${exercise}`;

/** Code that an earlier release has saved. The browser's copy and the server's make the same row. */
export const releasedCodeRow = (exercise: string, source: string, at: number): NamedDraft => ({
  name: codeDraftName(exercise),
  writer: `released-${at}`,
  at,
  value: JSON.stringify({ source }),
});
