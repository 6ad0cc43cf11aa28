// Reads the cards that a learner wrote or imported.
import 'server-only';
import { createHash } from 'node:crypto';
import { type Card, isOwnId, ownPrefix } from '#lib/cards/card.ts';
import { cardById } from '#lib/node/course/cards.ts';
import type { OwnCard } from '#prisma/generated/client.ts';
import type { Read, Values } from '../statements.ts';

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

export function ownCards(read: Read, where: string, values: Values): readonly Card[] {
  const sql = `SELECT id, gap, front, back, tags, lesson FROM OwnCard WHERE userId = :userId AND ${where}`;
  return read<[string, number, string, string, string, string | null]>(sql, values).map(
    ([id, gap, front, back, tags, lesson]) => cardOfRow({ id, gap, front, back, tags, lesson }),
  );
}

/** A card of the course, or one of this learner's own. */
export function findCard(read: Read, userId: string, id: string): Card | undefined {
  return isOwnId(id) ? ownCards(read, 'id = :id', { userId, id })[0] : cardById(id);
}
