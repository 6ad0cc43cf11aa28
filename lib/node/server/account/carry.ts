// Moves a guest's own cards, notes, media and parameters to the account they sign in to, which may have some of the same.
import 'server-only';
import type { Transaction } from '../db.ts';

/** Of a card that both have, the newer text stays. Two notes on the same thing are joined. */
export async function carryWritings(db: Transaction, guestId: string, accountId: string): Promise<void> {
  await db.$executeRaw`
    DELETE FROM OwnCard WHERE userId = ${accountId} AND changedAt <
      (SELECT changedAt FROM OwnCard guest WHERE guest.userId = ${guestId} AND guest.id = OwnCard.id)`;
  await db.$executeRaw`UPDATE OR IGNORE OwnCard SET userId = ${accountId} WHERE userId = ${guestId}`;
  await db.$executeRaw`UPDATE OR IGNORE Media SET userId = ${accountId} WHERE userId = ${guestId}`;
  await db.$executeRaw`
    INSERT INTO Note (userId, about, text, changedAt)
    SELECT ${accountId}, about, text, changedAt FROM Note WHERE userId = ${guestId}
    ON CONFLICT DO UPDATE SET text = text || char(10, 10) || excluded.text, changedAt = max(changedAt, excluded.changedAt)
    WHERE text <> excluded.text`;
}

/** An account that has reviews keeps its parameters, because the guest's were not tested on them. */
export async function carryFit(db: Transaction, guestId: string, accountId: string): Promise<void> {
  if (await db.reviewLog.findFirst({ where: { userId: accountId }, select: { id: true } })) return;
  await db.$executeRaw`UPDATE OR IGNORE Fit SET userId = ${accountId} WHERE userId = ${guestId}`;
}
