// Stores the text of an own card. A text makes one card for each of its gaps.
import 'server-only';
import { randomUUID } from 'node:crypto';
import { aboutCard } from '#lib/cards/note.ts';
import { cardGaps, type EditedText, gapChanges, mostOwnCards, type TextResult } from '#lib/cards/own-card.ts';
import type { OwnCard } from '#prisma/generated/client.ts';
import { database, statementsIn, type Transaction } from '../db.ts';
import { deleteRows } from './card-deletion.ts';
import { logOf, storeEvents } from './card-log.ts';
import { cardOfRow, ownCardId } from './cards.ts';
import { rulesOf } from './rule-change.ts';

function rowsOf(db: Transaction, userId: string, guid: string): Promise<OwnCard[]> {
  return db.ownCard.findMany({ where: { userId, guid }, orderBy: { gap: 'asc' } });
}

const lastChange = (rows: readonly OwnCard[]): number => Math.max(...rows.map(({ changedAt }) => changedAt.getTime()));
const saved = (rows: readonly OwnCard[]): TextResult => ({ kind: 'saved', ids: rows.map(({ id }) => id) });

type StoredText = { readonly text: EditedText; readonly ids: readonly string[] };

/** The text of this card, and all cards that it makes. Null unless the card is the learner's own. */
export async function textOfCard(userId: string, id: string): Promise<StoredText | null> {
  const db = await database();
  const row = await db.ownCard.findUnique({ where: { userId_id: { userId, id } } });
  if (!row) return null;
  const { guid, front, back, lesson } = row;
  const rows = await rowsOf(db, userId, guid);
  const text = { guid, front, back, lesson, tags: cardOfRow(row).tags, changedAt: lastChange(rows) };
  return { text, ids: rows.map((one) => one.id) };
}

function bring(db: Transaction, userId: string, ids: readonly string[], eventId: string, now: number): void {
  const sql = statementsIn(db);
  const rules = rulesOf(sql.read, userId);
  for (const cardId of ids) {
    const key = { userId, cardId };
    const log = logOf(sql.read, key);
    const id = `${eventId} ${cardId}`;
    if (log.some((event) => event.id === id)) continue;
    storeEvents(sql, key, log, [{ id, kind: 'bring', at: now, seen: log.length }], rules);
  }
}

/** Gives a card another gap, and so another id. Its log and its note move with it. */
async function rename(db: Transaction, userId: string, guid: string, from: number, to: number): Promise<void> {
  const [old, cardId] = [ownCardId(guid, from), ownCardId(guid, to)];
  const sql = statementsIn(db);
  const log = logOf(sql.read, { userId, cardId: old });
  await db.ownCard.updateMany({ where: { userId, id: old }, data: { id: cardId, gap: to } });
  await db.note.updateMany({ where: { userId, about: aboutCard(old) }, data: { about: aboutCard(cardId) } });
  await deleteRows(db, userId, [old]);
  storeEvents(sql, { userId, cardId }, [], log, rulesOf(sql.read, userId));
}

async function write(
  db: Transaction,
  userId: string,
  text: EditedText,
  eventId: string,
  now: number,
): Promise<TextResult> {
  const { guid, front, back, lesson } = text;
  const before = (await rowsOf(db, userId, guid)).map(({ gap }) => gap);
  const { added, removed, renamed } = gapChanges(before, cardGaps(front));
  const growth = added.length - removed.length;
  if (growth > 0 && (await db.ownCard.count({ where: { userId } })) + growth > mostOwnCards) return { kind: 'full' };
  const idOf = (gap: number): string => ownCardId(guid, gap);
  if (renamed) await rename(db, userId, guid, renamed.from, renamed.to);
  await deleteRows(db, userId, removed.map(idOf));
  const data = { front, back, lesson, tags: JSON.stringify(text.tags), changedAt: new Date(now) };
  await db.ownCard.updateMany({ where: { userId, guid }, data });
  await db.ownCard.createMany({
    data: added.map((gap) => ({ ...data, userId, guid, gap, id: idOf(gap), createdAt: data.changedAt })),
  });
  bring(db, userId, added.map(idOf), eventId, now);
  return saved(await rowsOf(db, userId, guid));
}

/** Creates or edits a text. New cards come into today's review, and the others keep their schedule. Safe to repeat. */
export async function storeText(userId: string, text: EditedText, now: number): Promise<TextResult> {
  return (await database()).$transaction(async (db): Promise<TextResult> => {
    const rows = await rowsOf(db, userId, text.guid);
    const same = { userId, front: text.front, back: text.back, tags: JSON.stringify(text.tags) };
    // A draft that is saved again after a reload has a new guid.
    const twin = await db.ownCard.findFirst({ where: rows.length > 0 ? { ...same, guid: text.guid } : same });
    if (twin) return saved(await rowsOf(db, userId, twin.guid));
    const changedAt = lastChange(rows);
    const isStale = rows.length > 0 && text.changedAt !== null && text.changedAt !== changedAt;
    return isStale ? { kind: 'stale', changedAt } : write(db, userId, text, randomUUID(), now);
  });
}

/** Brings a text into today's review. Creates it only once, so the learner's edits stay. */
export async function bringText(userId: string, text: EditedText, eventId: string, now: number): Promise<TextResult> {
  return (await database()).$transaction(async (db): Promise<TextResult> => {
    const ids = (await rowsOf(db, userId, text.guid)).map(({ id }) => id);
    if (ids.length === 0) return write(db, userId, text, eventId, now);
    bring(db, userId, ids, eventId, now);
    return { kind: 'saved', ids };
  });
}
