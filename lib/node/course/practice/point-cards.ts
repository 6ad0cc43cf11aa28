// The card of each point of a rubric. No lesson shows it. A missed point returns as its question, so only the misses
// of earlier releases have this card.
import type { Card } from '#lib/cards/card.ts';
import type { Point } from '#lib/practice/rubric.ts';
import { pointCardSides } from '../diagrams/drawings.ts';
import { allQuestions } from './questions.ts';

const prefix = 'practice-';

const pointCardId = (questionId: string, pointId: string): string => `${prefix}${questionId}-${pointId}`;

export function pointCard(questionId: string, { id, card, level, section }: Point): Card {
  const [lesson, anchor] = section.split('#') as [string, string];
  return {
    id: pointCardId(questionId, id),
    kind: 'question',
    question: card.q,
    answer: card.a,
    remember: card.remember,
    cites: [],
    depth: level,
    tags: [],
    lesson,
    heading: anchor === 'intro' ? null : anchor,
    practice: questionId,
    ...pointCardSides(questionId, id),
  };
}

export function allPointCards(): readonly Card[] {
  return allQuestions().flatMap(({ id, points }) => points.map((point) => pointCard(id, point)));
}

/** Reads the rubrics only if one of the ids can be a point's card. */
export function pointCardsAmong(ids: readonly string[]): readonly Card[] {
  const wanted = new Set(ids.filter((id) => id.startsWith(prefix)));
  // Drawing a card's picture takes long, so only the wanted ones are made.
  return (wanted.size === 0 ? [] : allQuestions()).flatMap(({ id, points }) =>
    points.flatMap((point) => (wanted.has(pointCardId(id, point.id)) ? pointCard(id, point) : [])),
  );
}
