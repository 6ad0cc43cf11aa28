'use server';
// Saves and deletes a learner's own cards.
import * as z from 'zod';
import { problemWith } from '#lib/cards/own-card.ts';
import { isKnownLesson } from '#lib/node/course/moved.ts';
import { deleteOwnCards } from '#lib/node/server/cards/card-deletion.ts';
import { deleteAll } from '#lib/node/server/cards/list/bulk.ts';
import { fromListAddress } from '#lib/node/server/cards/review/address.ts';
import { storeText, textOfCard } from '#lib/node/server/cards/texts.ts';
import { action, refuseOthers } from '#lib/node/server/session/action.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';

const name = z.string().min(1).max(80);

const edited = z.strictObject({
  viewerId: name,
  // Broken Unicode would give different guids the same card id.
  guid: z.string().regex(/^\P{Surrogate}{1,1000}$/u),
  front: z.string(),
  back: z.string(),
  tags: z.array(z.string().min(1)).readonly(),
  lesson: name.nullable().transform((slug) => (slug && isKnownLesson(slug) ? slug : null)),
  changedAt: z.int().nullable(),
});

export const saveCard = action(
  edited,
  (viewer, text) => storeText(viewer.id, text, Date.now()),
  async (input, who) => {
    const message = problemWith(input);
    return message ? ({ kind: 'bad-input', message } as const) : refuseOthers(input, who);
  },
);

const named = z.strictObject({ viewerId: name, cardId: name });

/** Deletes the card's text, and so the cards of its other gaps too. */
export const deleteCard = action(
  named,
  async (viewer, { cardId }) => {
    await deleteOwnCards(viewer.id, [(await textOfCard(viewer.id, cardId))?.ids ?? []]);
    return { kind: 'saved' } as const;
  },
  refuseOthers,
);

const listed = z.strictObject({ viewerId: name, address: z.string().max(4000), count: z.int().positive() });

/** Deletes the own cards of a filtered list, if they are still as many as the learner confirmed. */
export const deleteListed = action(
  listed,
  async (viewer, { address, count }) => {
    const asked = fromListAddress(address);
    const today = await learnerDay(Date.now());
    const isDone = asked.kind === 'choice' && (await deleteAll(viewer.id, asked.choice, count, today));
    return { kind: isDone ? 'saved' : 'stale' } as const;
  },
  refuseOthers,
);
