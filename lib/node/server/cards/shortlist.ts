// The own cards that can be asked today. A learner may have 20,000, so the database picks a few evenings' worth, without their texts.
import 'server-only';
import { ownPrefix } from '#lib/cards/card.ts';
import { newCardsPerDay } from '#lib/cards/schedule/queue.ts';
import { cardsPerMore } from '#lib/cards/schedule/review.ts';
import type { Day } from '#lib/day.ts';
import { makeMemo } from '#lib/memo.ts';
import { type Read, storedTime } from '../reader.ts';

const byDue = (part: string): string => `SELECT * FROM (SELECT cardId FROM CardState INDEXED BY CardState_userId_due_idx
  WHERE userId = :userId AND NOT aside AND cardId GLOB '${ownPrefix}*' AND ${part} LIMIT :most)`;

/** Cards that just fell due fade fastest, the oldest have waited longest, and a plan may ask the next ones early. */
const scheduled = ['due < :end ORDER BY due DESC', 'due < :end ORDER BY due', 'due >= :end ORDER BY due']
  .map(byDue)
  .join(' UNION ');

const fresh = `SELECT id FROM OwnCard WHERE userId = :userId
  AND NOT EXISTS (SELECT 1 FROM CardState WHERE userId = :userId AND cardId = id)
  ORDER BY createdAt, id LIMIT ${newCardsPerDay + cardsPerMore + 1}`;

const totals = `SELECT count(*), (SELECT count(*) FROM CardState WHERE userId = :userId),
  (SELECT id || createdAt FROM OwnCard ORDER BY rowid DESC LIMIT 1) FROM OwnCard WHERE userId = :userId`;

const existing = `SELECT OwnCard.id FROM json_each(:ids) CROSS JOIN OwnCard ON userId = :userId AND OwnCard.id = value
  ORDER BY createdAt, OwnCard.id`;

/** Those of the ids that name own cards of this learner, oldest first. */
export const ownAmong = (read: Read, userId: string, ids: readonly string[]): readonly string[] =>
  read<[string]>(existing, { userId, ids: JSON.stringify([...new Set(ids)]) }).flat();

/** No index has the order of new cards, so finding them reads every card. */
const freshIds = makeMemo<readonly string[]>(200);

/** `most` is the number of cards in an evening, and `wanted` are listed in any case. */
export function ownShortlist(
  read: Read,
  userId: string,
  today: Day,
  { most, wanted }: { readonly most: number; readonly wanted: readonly string[] },
): { readonly ids: readonly string[]; readonly total: number } {
  const stamp = read<[total: number, begun: number, newest: string]>(totals, { userId })[0]!;
  const [total] = stamp;
  if (total === 0) return { ids: [], total };
  const ids = [
    ...wanted,
    ...read<[string]>(scheduled, { userId, end: storedTime(today.end), most }).flat(),
    ...freshIds(`${userId} ${stamp}`, () => read<[string]>(fresh, { userId }).flat()),
  ];
  return { ids: ownAmong(read, userId, ids), total };
}
