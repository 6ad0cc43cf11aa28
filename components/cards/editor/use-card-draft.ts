// What the editor's fields show: the draft, or without one the card as the server has it now.
import { useEffect, useState } from 'react';
import { cardDraftPrefix, fetchCardText, recoverEdits } from '#lib/browser/drafts/cards.ts';
import { type Draft, useDraft } from '#lib/browser/drafts/use-draft.ts';
import { onChange } from '#lib/browser/offline/on-change.ts';
import type { EditedText } from '#lib/cards/own-card.ts';

export type CardFields = Pick<EditedText, 'front' | 'back' | 'changedAt'> & { readonly tags: string };

export type OpenedCard = {
  /** The card that is edited; null for a new one. */
  readonly cardId: string | null;
  readonly draftName: string;
  /** The guid is empty for a new card. */
  readonly text: EditedText;
};

export type CardDraft = Draft<CardFields> & { readonly stored: CardFields; readonly isEdited: boolean };

const fieldsOf = ({ front, back, tags, changedAt }: EditedText): CardFields => ({
  front,
  back,
  tags: tags.join(' '),
  changedAt,
});

const textOf = ({ front, back, tags }: CardFields): string => [front, back, tags].filter(Boolean).join('\n');

export function useCardDraft({ cardId, draftName, text }: OpenedCard, isBusy: boolean): CardDraft {
  const [opened] = useState(fieldsOf(text));
  const [stored, setStored] = useState(opened);
  useEffect(() => {
    async function catchUp(id: string): Promise<boolean> {
      const now = await fetchCardText(id);
      if (now) setStored(fieldsOf(now));
      return now !== undefined;
    }
    if (cardId) return onChange(() => catchUp(cardId));
    void recoverEdits();
  }, [cardId]);

  const isEdit = (fields: CardFields): boolean =>
    (['front', 'back', 'tags', 'changedAt'] as const).some((name) => fields[name] !== stored[name]);

  function parse({ front, back, tags, changedAt }: Record<string, unknown>): CardFields | null {
    if (typeof front !== 'string' || typeof back !== 'string' || typeof tags !== 'string') return null;
    const fields = { front, back, tags, changedAt: cardId && typeof changedAt === 'number' ? changedAt : null };
    return front + back !== '' && isEdit(fields) ? fields : null;
  }

  const draft = useDraft(cardDraftPrefix + draftName, opened, { parse, textOf, isBusy });
  const shown = (value: CardFields): CardFields => (value === opened ? stored : value);
  return {
    ...draft,
    stored,
    value: shown(draft.value),
    isEdited: isEdit(shown(draft.value)),
    change: (part) =>
      draft.change((before) => ({ ...shown(before), ...(typeof part === 'function' ? part(shown(before)) : part) })),
  };
}
