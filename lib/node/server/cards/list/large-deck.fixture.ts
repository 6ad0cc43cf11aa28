// A made-up deck that spans several slices, with cards in every standing.
import { randomUUID } from 'node:crypto';
import type { CardEvent } from '#lib/cards/schedule/fold.ts';
import { dayAt } from '#lib/day.ts';
import { transact } from '#lib/node/store/database.ts';
import { saveOwnRows } from '#lib/node/store/own-cards.ts';
import { chance } from '#lib/seeded-random.ts';
import { dayMs } from '#lib/time.ts';
import { storeEvents } from '../card-log.ts';
import { ownCardId } from '../cards.ts';

export const now = Date.UTC(2026, 2, 21, 20);
export const today = dayAt(now, 'UTC');

const fronts = ["J'écoute", 'Who holds the `lease`?', '100% of a_b'];
const tagLists = [['french'], ['french', 'verbs'], ['fr', 'say"french"'], []];

export async function addDeck(userId: string, size: number): Promise<void> {
  const draw = chance(size);
  const rows = Array.from({ length: size }, (_, at) => {
    // Two cards in seven are the gaps of one text.
    const gap = at % 7 < 2 ? (at % 7) + 1 : 0;
    const text = gap === 2 ? at - 1 : at;
    return {
      id: ownCardId(`${text}`, gap),
      guid: `${text}`,
      gap,
      front: `${fronts[text % fronts.length]}${gap > 0 ? ' {{c1::one}} {{c2::two}}' : ''}`,
      back: 'Because.',
      tags: JSON.stringify(tagLists[text % tagLists.length]),
      lesson: text % 41 === 0 ? 'fencing' : null,
      // Slices end among cards of the same time.
      createdAt: new Date(now - 90 * dayMs + Math.floor(at / 30)),
      changedAt: new Date(now),
    };
  });
  const changes = rows.flatMap(({ id: cardId }) => {
    const event = (seen: number) => ({ id: randomUUID(), seen, at: now - draw(14) * dayMs });
    const grade: CardEvent = { ...event(0), kind: 'grade', grade: draw(20) === 0 ? 1 : 4 };
    const added: CardEvent[] = draw(2) === 0 ? [grade] : [];
    if (draw(20) === 0) added.push({ ...event(added.length), kind: draw(2) ? 'aside' : 'bring' });
    return added.length > 0 ? { cardId, log: [], added } : [];
  });
  await transact(userId, async (tx) => {
    await saveOwnRows(tx, rows);
    await storeEvents(tx, changes);
  });
}
