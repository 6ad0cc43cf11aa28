// What is typed into the editor. It stays in the browser until it is saved or the learner signs out.
import { useEffect, useRef, useState } from 'react';
import { draftKey } from '#lib/browser/storage/draft.ts';
import { readLocal, writeLocal } from '#lib/browser/storage/local-store.ts';
import type { EditedText } from '#lib/cards/own-card.ts';

export type Fields = Pick<EditedText, 'front' | 'back' | 'changedAt'> & { readonly tags: string };

export type CardDraft = {
  readonly fields: Fields;
  readonly change: (changed: Partial<Fields>) => void;
  readonly drop: (next?: Fields) => void;
};

function read(name: string): Fields | null {
  const draft = readLocal(draftKey(name)) as Fields | null;
  return [draft?.front, draft?.back, draft?.tags].every((text) => typeof text === 'string') ? draft : null;
}

export function useCardDraft(name: string, initial: Fields): CardDraft {
  const [fields, setFields] = useState(initial);
  const isTouched = useRef(false);

  useEffect(() => {
    const draft = read(name);
    if (draft && !isTouched.current) setFields(draft);
  }, [name]);

  useEffect(() => {
    if (isTouched.current) writeLocal(draftKey(name), fields);
  }, [name, fields]);

  function change(changed: Partial<Fields>): void {
    isTouched.current = true;
    setFields((before) => ({ ...before, ...changed }));
  }

  function drop(next = fields): void {
    isTouched.current = false;
    writeLocal(draftKey(name), null);
    setFields(next);
  }

  return { fields, change, drop };
}
