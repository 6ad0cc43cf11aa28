// The code in the editor, and its draft. Loading or editing a given program never overwrites the learner's own code.
import { useEffect, useState } from 'react';
import type { OtherDraft } from '#lib/browser/drafts/field.ts';
import { moveReleasedCode } from '#lib/browser/drafts/released-code.ts';
import { useDraft } from '#lib/browser/drafts/use-draft.ts';
import { maxSourceLength } from '#lib/code/question.ts';
import { codeDraftName } from '#lib/sync/code-draft.ts';

export type EditorText = {
  readonly text: string;
  /** The last code that the learner typed, unless it is one of the given programs. */
  readonly own: string | null;
  readonly others: readonly OtherDraft[];
  /** The text was picked, not typed. */
  readonly isLoaded: boolean;
  readonly type: (text: string) => void;
  readonly load: (text: string) => void;
};

/** The first of `given` is what the editor starts with. */
export function useSource(id: string, given: readonly [string, ...string[]]): EditorText {
  useEffect(moveReleasedCode, []);
  // What the editor shows in place of the draft: a given program, or code that is too long to save.
  const [unsaved, setUnsaved] = useState<string | null>(null);
  const [isLoaded, setLoaded] = useState(false);
  const draft = useDraft(
    codeDraftName(id),
    { source: given[0] },
    {
      parse: ({ source }) => (typeof source === 'string' && source !== given[0] ? { source } : null),
      textOf: ({ source }) => (given.includes(source) ? '' : source),
      makesGuest: true,
    },
  );
  const { source } = draft.value;
  const own = given.includes(source) ? null : source;

  return {
    text: unsaved ?? source,
    own,
    others: draft.others.map((other) => ({
      ...other,
      open() {
        setUnsaved(null);
        other.open();
      },
    })),
    isLoaded,
    type(next) {
      setLoaded(false);
      if (next.length > maxSourceLength) return setUnsaved(next);
      setUnsaved(null);
      if (unsaved === null) draft.change({ source: next });
      else draft.fork({ source: next });
    },
    load(next) {
      setLoaded(true);
      setUnsaved(own === null || next === own ? null : next);
      if (own === null) draft.change({ source: next });
    },
  };
}
