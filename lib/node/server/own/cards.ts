// Reads the cards that a learner wrote or imported.
import 'server-only';
import { createHash } from 'node:crypto';
import { cardById } from '#lib/node/content/cards.ts';
import { type Card, isOwnId, ownPrefix } from '#lib/study/card.ts';
import type { OwnCard } from '#prisma/generated/client.ts';
import type { Transaction } from '../db.ts';

export function ownCardId(guid: string, gap: number): string {
  return `${ownPrefix}${createHash('sha256').update(guid).digest('hex').slice(0, 20)}-${gap}`;
}

export function cardOfRow({
  id,
  gap,
  front,
  back,
  tags,
  lesson,
}: Pick<OwnCard, 'id' | 'gap' | 'front' | 'back' | 'tags' | 'lesson'>): Card {
  return {
    id,
    kind: gap > 0 ? 'cloze' : 'question',
    question: front,
    answer: back,
    cites: [],
    depth: 'mid',
    tags: JSON.parse(tags) as readonly string[],
    lesson: lesson ?? '',
    heading: null,
    own: { gap },
  };
}

/** A card of the course, or one of this learner's own. */
export async function findCard(db: Transaction, userId: string, id: string): Promise<Card | undefined> {
  if (!isOwnId(id)) return cardById(id);
  const row = await db.ownCard.findUnique({ where: { userId_id: { userId, id } } });
  return row ? cardOfRow(row) : undefined;
}
