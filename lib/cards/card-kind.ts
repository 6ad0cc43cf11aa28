// The kind of a card in words, shown above its question.
import type { Card, CardKind } from './card.ts';
import { depthWord } from './depth.ts';

const cardKinds: Readonly<Record<CardKind, string>> = {
  question: 'Recall card',
  cloze: 'Fill the gap',
  number: 'Say the number',
  sum: 'Work it out',
  which: 'Name the lock',
  next: 'What happens next?',
  command: 'Recall the command',
};

/** With the level of interview that it is for, unless it is for all. */
export function cardKindWords({ kind, depth, diagram }: Pick<Card, 'kind' | 'depth' | 'diagram'>): string {
  return (diagram ? 'Complete the diagram' : cardKinds[kind]) + depthWord(depth);
}
