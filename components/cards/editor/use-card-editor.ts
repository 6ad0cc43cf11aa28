// Saves what is typed into the editor, and says why that failed.
import { useRouter } from 'next/navigation';
import { useRef, useState, useTransition } from 'react';
import { useRetry } from '#components/ui/use-retry.ts';
import { type Draft, useDraft } from '#lib/browser/drafts/use-draft.ts';
import { refreshMe } from '#lib/browser/me.ts';
import { newId } from '#lib/browser/storage/id.ts';
import { cardAddress } from '#lib/cards/card-address.ts';
import { deckIsFull, type EditedText, problemWith, type TextResult, tagsIn } from '#lib/cards/own-card.ts';

type Result = TextResult | { readonly kind: 'wrong-user' | 'bad-input' | 'unanswered' };

export type EditorProps = {
  readonly viewerId: string;
  /** The card that is edited; null for a new one. */
  readonly cardId: string | null;
  readonly draftName: string;
  /** The guid is empty for a new card. */
  readonly text: EditedText;
  readonly save: (input: EditedText & { viewerId: string }) => Promise<Result>;
};

export type CardFields = Pick<EditedText, 'front' | 'back' | 'changedAt'> & { readonly tags: string };

const parse = (stored: Record<string, unknown>): CardFields | null =>
  [stored.front, stored.back, stored.tags].every((text) => typeof text === 'string') ? (stored as CardFields) : null;

type Editor = Pick<Draft<CardFields>, 'change' | 'drop'> & {
  readonly fields: CardFields;
  readonly isSaving: boolean;
  readonly trouble: string | null;
  /** The cards that the last press made. */
  readonly made: readonly string[];
  readonly submit: () => void;
};

const troubles: Readonly<Record<Exclude<Result['kind'], 'saved'>, string>> = {
  unanswered: 'Not saved yet: the server did not answer. Your text is kept. This page keeps trying.',
  full: deckIsFull,
  'wrong-user': 'Not saved: a different account is now signed in. Reload the page.',
  'bad-input': 'Not saved: the request could not be read. Reload the page.',
};

export function useCardEditor({ viewerId, cardId, draftName, text, save }: EditorProps, onMade: () => void): Editor {
  const draft = useDraft<CardFields>(
    `card.${draftName}`,
    { ...text, tags: text.tags.join(' ') },
    { parse, textOf: ({ front, back }) => `${front}\n${back}` },
  );
  const [trouble, setTrouble] = useState<string | null>(null);
  const [made, setMade] = useState<readonly string[]>([]);
  const [isSaving, startSaving] = useTransition();
  const guid = useRef(text.guid);
  const router = useRouter();
  const { front, back, tags, changedAt } = draft.value;

  function finish(ids: readonly string[], beside?: string): void {
    refreshMe();
    if (cardId) {
      draft.drop();
      const address = cardAddress(ids.includes(cardId) ? cardId : (ids[0] ?? cardId));
      router.replace(beside ? `${address}?beside=${beside}` : address);
      return;
    }
    guid.current = '';
    draft.drop({ front: '', back: '', tags, changedAt });
    setMade(ids);
    onMade();
  }

  function submit(): void {
    // The second half of a double click finds the fields empty.
    if (isSaving || made.length > 0) return;
    guid.current ||= newId();
    const input = { viewerId, guid: guid.current, front, back, tags: tagsIn(tags), lesson: text.lesson, changedAt };
    const problem = problemWith(input);
    setTrouble(problem);
    if (problem) return;
    startSaving(async () => {
      const result = await save(input).catch((): Result => ({ kind: 'unanswered' }));
      if (result.kind === 'saved') return finish(result.ids, result.beside);
      setTrouble(troubles[result.kind]);
    });
  }

  useRetry(trouble === troubles.unanswered && !isSaving, submit);

  const change: Editor['change'] = (changed) => {
    setMade([]);
    setTrouble(null);
    draft.change(changed);
  };
  return { fields: draft.value, drop: draft.drop, change, isSaving, trouble, made, submit };
}
