import { expect, test } from 'vitest';
import { newMemory } from '#lib/cards/schedule/schedule.ts';
import { leechParagraphs, paragraphOf } from './card-paragraph.ts';
import { allCards, cardById } from './cards.ts';

const card = cardById('leases-missed-one')!;

test('a card finds its paragraph, even if another stands between them', () => {
  expect(paragraphOf(card)).toContain('a pause can start just before a renewal is due');
});

test('nearly every card of the course has a paragraph', { tags: 'slow' }, () => {
  expect(allCards().filter(paragraphOf).length / allCards().length).toBeGreaterThan(0.95);
});

test('an example of what not to say is never offered', () => {
  const question = 'Our pauses are 50 milliseconds and the lease is 30 seconds, so this cannot happen.';
  expect(paragraphOf({ ...card, lesson: 'pauses', question, answer: '' }) ?? '').not.toContain('cannot happen');
});

test('only cards that have a lesson and many lapses get a paragraph', () => {
  const lapsed = (lapses: number) => ({ ...newMemory(0), lapses });
  const cards = [
    { card, memory: lapsed(5) },
    { card: cardById('leases-third')!, memory: lapsed(1) },
    { card: { ...card, id: 'own_a-0', lesson: '' }, memory: lapsed(9) },
  ];
  expect(Object.keys(leechParagraphs(cards))).toEqual([card.id]);
});
