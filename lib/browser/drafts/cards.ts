// The drafts of own cards, which another device may change or delete meanwhile.
import { ownPrefix } from '#lib/cards/card.ts';
import type { EditedText } from '#lib/cards/own-card.ts';
import { fetchJson } from '../offline/fetch-json.ts';
import { browserUser } from '../storage/browser-user.ts';
import { renameDraft } from './field.ts';
import { fetchDrafts, liveDrafts } from './store.ts';

export const cardDraftPrefix = 'card.';

/** Null if the card is deleted, and undefined if the server has not answered for this browser's user. */
export async function fetchCardText(id: string): Promise<EditedText | null | undefined> {
  const reply = await fetchJson<{ viewerId: string; text: EditedText | null }>(
    `/api/card?id=${encodeURIComponent(id)}`,
  );
  return reply?.viewerId === browserUser().id ? reply.text : undefined;
}

/** An unsaved edit of a deleted card has no editor, so it becomes a draft of a new card. */
export async function recoverEdits(): Promise<void> {
  await fetchDrafts(cardDraftPrefix + ownPrefix);
  for (const row of liveDrafts(cardDraftPrefix + ownPrefix)) {
    const isDeleted = (await fetchCardText(row.name.slice(cardDraftPrefix.length))) === null;
    if (isDeleted) renameDraft(row, `${cardDraftPrefix}new.`);
  }
}
