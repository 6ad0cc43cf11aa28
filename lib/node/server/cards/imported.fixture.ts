// Stores own cards and their schedules as an import of a deck does, without reading a file.
import { randomUUID } from 'node:crypto';
import type { Memory } from '#lib/cards/schedule/schedule.ts';
import { transact } from '#lib/node/store/database.ts';
import { type OwnCardRow, saveOwnRows } from '#lib/node/store/own-cards.ts';
import { storeEvents } from './card-log.ts';
import { ownCardId } from './cards.ts';

type Given = Partial<OwnCardRow> & { readonly guid: string };

/** Returns their ids. The cards are made in this order, from `at` on. */
export async function importOwnCards(userId: string, cards: readonly Given[], at: number): Promise<readonly string[]> {
  const rows = cards.map(({ guid, gap = 0, ...rest }, place) => {
    const text = { front: 'Why?', back: 'Because.', tags: '[]', lesson: null, ...rest };
    return { id: ownCardId(guid, gap), guid, gap, ...text, createdAt: new Date(at + place), changedAt: new Date(at) };
  });
  await transact(userId, (tx) => saveOwnRows(tx, rows));
  return rows.map(({ id }) => id);
}

export async function importMemories(userId: string, cards: readonly (readonly [string, Memory])[]): Promise<void> {
  const changes = cards.map(([cardId, memory]) => {
    const event = { id: `import-${randomUUID()}`, kind: 'set', memory, at: memory.lastReview!, seen: 0 } as const;
    return { cardId, log: [], added: [event] };
  });
  await transact(userId, (tx) => storeEvents(tx, changes));
}
