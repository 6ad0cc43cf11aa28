'use server';
// Starts a newcomer's deck.
import { z } from 'zod';
import { cardById } from '#lib/node/course/cards.ts';
import { appendEvent } from '#lib/node/server/cards/reviews.ts';
import { action } from '#lib/node/server/session/action.ts';

const cardId = z.string().min(1).max(80);

const noSuchCard = (id: string) => (cardById(id) ? null : ({ kind: 'no-such-card' } as const));

const several = z.strictObject({ cardIds: z.array(cardId).min(1).max(20) });

const runBring = action(
  several,
  async (viewer, input) => {
    for (const cardId of new Set(input.cardIds)) {
      const event = { id: crypto.randomUUID(), cardId, kind: 'bring', seenVersion: 'any' } as const;
      const result = await appendEvent(viewer.id, event, Date.now());
      if (result.kind !== 'saved') return result;
    }
    return { kind: 'saved' as const };
  },
  // All or none: refuse a list with an unknown card before adding the first.
  (input) => input.cardIds.map(noSuchCard).find((refused) => refused !== null) ?? null,
);

/** Adds several cards to today's queue: a newcomer's first ones. */
export async function bringCards(input: z.input<typeof several>) {
  return runBring(input);
}
