// A session of plain new cards.
import { dayAt } from '#lib/day.ts';
import type { Card } from '../card.ts';
import { startSession } from './session-state.ts';

export const start = Date.UTC(2026, 0, 1, 8);
export const today = dayAt(start, 'Europe/Berlin');

export const cardOf = (id: string): Card => ({
  id,
  kind: 'question',
  question: `${id}?`,
  answer: 'a',
  cites: ['kleppmann'],
  depth: 'mid',
  tags: [],
  lesson: 'fencing',
  heading: null,
});
export const fresh = (...ids: string[]) => ids.map((id) => ({ card: cardOf(id), memory: null, version: 0 }));
export const begin = (...ids: string[]) => startSession(fresh(...ids), start, today);
