// The code in the editor, and its draft. Loading or editing a given program never overwrites the learner's own code.
import { useState } from 'react';
import { useCodeDraft, writeCodeDraft } from '#lib/browser/code/drafts.ts';

export type EditorText = {
  readonly text: string;
  /** The last code that the learner typed, unless it is one of the given programs. */
  readonly own: string | null;
  /** What the learner made of a given program while they had code of their own. It is not saved. */
  readonly edit: string | null;
  /** The text was picked, not typed. */
  readonly isLoaded: boolean;
  readonly type: (text: string) => void;
  readonly load: (text: string) => void;
  /** Saves the text in place of the learner's own code. */
  readonly save: () => void;
  /** Loads the first given program. Typing then replaces the learner's own code. */
  readonly startOver: () => void;
};

/** The first of `given` is what the editor starts with. */
export function useSource(id: string, given: readonly [string, ...string[]]): EditorText {
  const stored = useCodeDraft(id);
  const [typed, setTyped] = useState<string | null>(null);
  const [loaded, setLoaded] = useState<string | null>(null);
  const [edit, setEdit] = useState<string | null>(null);
  const [mayReplace, setMayReplace] = useState(false);
  const draft = typed ?? stored ?? given[0];
  const own = given.includes(draft) ? null : draft;
  const keep = (text: string): boolean => writeCodeDraft(id, text === given[0] ? null : text);
  const text = loaded ?? draft;

  function replace(next: string): void {
    setTyped(next);
    setLoaded(null);
    keep(next);
    if (next === edit) setEdit(null);
  }

  function load(next: string): void {
    setLoaded(next);
    setMayReplace(false);
    // A draft that is still loading may be the learner's own code.
    if (stored !== undefined && own === null) keep(next);
  }

  return {
    text,
    own,
    edit,
    isLoaded: loaded !== null && loaded !== edit,
    type(next) {
      if (own === null || text === own || next === own || mayReplace) return replace(next);
      setLoaded(next);
      setEdit(given.includes(next) ? null : next);
    },
    load,
    save: () => replace(text),
    startOver() {
      load(given[0]);
      setMayReplace(true);
    },
  };
}
