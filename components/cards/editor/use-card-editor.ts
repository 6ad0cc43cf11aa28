// Saves what is typed into the editor, and says why that failed.
import { useRouter } from 'next/navigation';
import { useRef, useState, useTransition } from 'react';
import { useRetry } from '#components/ui/use-retry.ts';
import { refreshMe } from '#lib/browser/me.ts';
import { unlessRefused } from '#lib/browser/outbox/watch-posts.ts';
import { newId } from '#lib/browser/storage/id.ts';
import { cardAddress } from '#lib/cards/card-address.ts';
import { deckIsFull, type EditedText, problemWith, type TextResult, tagsIn } from '#lib/cards/own-card.ts';
import { type CardDraft, type CardFields, type OpenedCard, useCardDraft } from './use-card-draft.ts';

type Result = TextResult | { readonly kind: 'wrong-user' | 'bad-input' | 'unanswered' };

export type EditorProps = OpenedCard & {
  readonly viewerId: string;
  readonly save: (input: EditedText & { viewerId: string }) => Promise<Result>;
};

type Editor = Pick<CardDraft, 'change' | 'drop' | 'others' | 'stored'> & {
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
  const [trouble, setTrouble] = useState<string | null>(null);
  const [made, setMade] = useState<readonly string[]>([]);
  const [isSaving, startSaving] = useTransition();
  const isBusy = isSaving || trouble === troubles.unanswered;
  const draft = useCardDraft({ cardId, draftName, text }, isBusy);
  const guid = useRef(text.guid);
  const router = useRouter();
  const { front, back, tags, changedAt } = draft.value;
  // The learner may have switched to another draft since.
  const justMade = front + back === '' ? made : [];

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
    if (isSaving || justMade.length > 0) return;
    if (cardId && !draft.isEdited) {
      finish([cardId]);
      return;
    }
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
  return {
    ...draft,
    fields: draft.value,
    others: isBusy ? [] : draft.others,
    change,
    isSaving,
    trouble: trouble === troubles.unanswered ? unlessRefused(trouble) : trouble,
    made: justMade,
    submit,
  };
}
