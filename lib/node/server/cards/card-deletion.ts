// Deletes own cards with everything that belongs to them.
import 'server-only';
import { isOwnId } from '#lib/cards/card.ts';
import { aboutCard } from '#lib/cards/note.ts';
import { database, type Transaction } from '../db.ts';
import { mediaInUse } from './media.ts';

/** A list as one parameter, because SQLite limits their number. */
const asJson = (values: Iterable<string>): string => JSON.stringify([...values]);

export async function deleteRows(db: Transaction, userId: string, cardIds: readonly string[]): Promise<void> {
  const own = cardIds.filter(isOwnId);
  if (own.length === 0) return;
  const [ids, abouts] = [asJson(own), asJson(own.map(aboutCard))];
  await db.$executeRaw`DELETE FROM ReviewLog WHERE userId = ${userId} AND cardId IN (SELECT value FROM json_each(${ids}))`;
  await db.$executeRaw`DELETE FROM CardState WHERE userId = ${userId} AND cardId IN (SELECT value FROM json_each(${ids}))`;
  await db.$executeRaw`DELETE FROM Note WHERE userId = ${userId} AND about IN (SELECT value FROM json_each(${abouts}))`;
  await db.$executeRaw`DELETE FROM OwnCard WHERE userId = ${userId} AND id IN (SELECT value FROM json_each(${ids}))`;
}

/** Also deletes the pictures and sounds that only these cards used. */
export async function deleteOwnCards(userId: string, cardIds: readonly string[]): Promise<void> {
  await (await database()).$transaction(async (db) => {
    const before = await mediaInUse(db, userId);
    await deleteRows(db, userId, cardIds);
    const after = await mediaInUse(db, userId);
    const names = asJson([...before].filter((name) => !after.has(name)));
    await db.$executeRaw`DELETE FROM Media WHERE userId = ${userId} AND name IN (SELECT value FROM json_each(${names}))`;
  });
}
