// The code in the editor, and its draft. Loading a given program never overwrites what the learner has typed.
import { useState } from 'react';
import { useCodeDraft, writeCodeDraft } from '#lib/browser/code/drafts.ts';

export type Source = {
  readonly text: string;
  /** The last code that the learner typed, unless it is one of the given programs. */
  readonly own: string | null;
  readonly type: (text: string) => void;
  readonly load: (text: string) => void;
};

/** The first of `given` is what the editor starts with. Without `usesDraft`, a draft is neither used nor changed. */
export function useSource(id: string, given: readonly [string, ...string[]], usesDraft = true): Source {
  const stored = useCodeDraft(id);
  const [typed, setTyped] = useState<string | null>(null);
  const [loaded, setLoaded] = useState<string | null>(null);
  const draft = typed ?? (usesDraft ? stored : null) ?? given[0];
  const own = given.includes(draft) ? null : draft;
  const keep = (text: string): boolean => usesDraft && writeCodeDraft(id, text === given[0] ? null : text);
  return {
    text: loaded ?? draft,
    own,
    type(text) {
      setTyped(text);
      setLoaded(null);
      keep(text);
    },
    load(text) {
      setLoaded(text);
      // A draft that is still loading may be the learner's own code.
      if (stored !== undefined && own === null) keep(text);
    },
  };
}
