// Stores the text of an own card. A text makes one card for each of its gaps.
import 'server-only';
import { randomUUID } from 'node:crypto';
import { aboutCard } from '#lib/cards/note.ts';
import { cardGaps, type EditedText, gapChanges, maxOwnCards, type TextResult } from '#lib/cards/own-card.ts';
import { type Transaction, transact } from '#lib/node/store/database.ts';
import { renameNote } from '#lib/node/store/notes.ts';
import {
  cardOfRow,
  countOwnCards,
  findGuid,
  findTexts,
  type OwnCardRow,
  saveOwnRows,
} from '#lib/node/store/own-cards.ts';
import { findLog } from '#lib/node/store/review-log.ts';
import { deleteCards } from './card-deletion.ts';
import { storeEvents } from './card-log.ts';
import { ownCardId, secondGuidOf } from './cards.ts';
import { bringCards, bringMissedCards } from './reviews.ts';

const lastChange = (rows: readonly OwnCardRow[]): number =>
  Math.max(...rows.map(({ changedAt }) => changedAt.getTime()));
const idsOf = (rows: readonly OwnCardRow[]): readonly string[] => rows.map(({ id }) => id);

type StoredText = { readonly text: EditedText; readonly ids: readonly string[] };

/** The text of this card, and all cards that it makes. Null unless the card is the learner's own. */
export async function textOfCard(userId: string, id: string): Promise<StoredText | null> {
  const guid = await findGuid(userId, { id });
  const rows = guid === null ? [] : await findTexts(userId, [guid]);
  const row = rows.find((one) => one.id === id);
  if (!row) return null;
  const { front, back, lesson } = row;
  const text = { guid: row.guid, front, back, lesson, tags: cardOfRow(row).tags, changedAt: lastChange(rows) };
  return { text, ids: idsOf(rows) };
}

/** Moves the log and the note of a card to its new id. */
export async function renameCard(tx: Transaction, from: string, cardId: string): Promise<void> {
  const added = await findLog(tx, from);
  await renameNote(tx, aboutCard(from), aboutCard(cardId));
  await deleteCards(tx, [from]);
  await storeEvents(tx, [{ cardId, log: [], added }]);
}

async function write(
  tx: Transaction,
  text: EditedText,
  eventId: string,
  now: number,
  bring: typeof bringCards = bringCards,
): Promise<TextResult> {
  const { guid, front, back, lesson } = text;
  const before = await findTexts(tx, [guid]);
  const gaps = cardGaps(front).toSorted((one, other) => one - other);
  const { added, removed, renamed } = gapChanges(
    before.map(({ gap }) => gap),
    gaps,
  );
  const growth = added.length - removed.length;
  if (growth > 0 && (await countOwnCards(tx)) + growth > maxOwnCards) return { kind: 'full' };
  const idOf = (gap: number): string => ownCardId(guid, gap);
  if (renamed) await renameCard(tx, idOf(renamed.from), idOf(renamed.to));
  await deleteCards(tx, removed.map(idOf));
  const changedAt = new Date(now);
  const rows = gaps.map((gap) => {
    const old = before.find((row) => row.gap === (gap === renamed?.to ? renamed.from : gap));
    const createdAt = old?.createdAt ?? changedAt;
    return { id: idOf(gap), guid, gap, front, back, lesson, tags: JSON.stringify(text.tags), createdAt, changedAt };
  });
  await saveOwnRows(tx, rows);
  await bring(tx, added.map(idOf), eventId, now);
  return { kind: 'saved', ids: idsOf(rows) };
}

async function store(tx: Transaction, text: EditedText, now: number): Promise<TextResult> {
  const rows = await findTexts(tx, [text.guid]);
  const [first] = rows;
  const same = { front: text.front, back: text.back, tags: JSON.stringify(text.tags) };
  // A draft that is saved again after a reload has a new guid.
  const twin = await findGuid(tx, first ? { ...same, guid: text.guid } : same);
  if (twin !== null) return { kind: 'saved', ids: idsOf(await findTexts(tx, [twin])) };
  if (!first || text.changedAt === null || text.changedAt === lastChange(rows))
    return write(tx, text, randomUUID(), now);
  const second = await store(tx, { ...text, guid: secondGuidOf(text) }, now);
  return second.kind === 'saved' ? { ...second, beside: first.id } : second;
}

/**
 * Creates or edits a text. New cards come into today's review, and the others keep their schedule. If the card has
 * changed since the editor opened, the edit becomes a second card. Safe to repeat.
 */
export const storeText = (userId: string, text: EditedText, now: number): Promise<TextResult> =>
  transact(userId, (tx) => store(tx, text, now));

/** Opens a mistake on a text, whose guid begins with `miss:`. Creates it only once, so the learner's edits stay. */
export function bringText(userId: string, text: EditedText, eventId: string, now: number): Promise<TextResult> {
  return transact(userId, async (tx) => {
    const ids = idsOf(await findTexts(tx, [text.guid]));
    if (ids.length === 0) return write(tx, text, eventId, now, bringMissedCards);
    await bringMissedCards(tx, ids, eventId, now);
    return { kind: 'saved', ids };
  });
}
