// Makes a card of a miss, for today's review. The same miss always leads to the same card.
import 'server-only';
import { z } from 'zod';
import { cardOfPoint, cardOfRule } from '#lib/node/course/misses/course-card.ts';
import { missText } from '#lib/node/course/misses/miss-text.ts';
import { transact } from '#lib/node/store/database.ts';
import { viewerOrGuest } from '../session/viewer.ts';
import { bringMissedCards } from './reviews.ts';
import { bringText } from './texts.ts';

const id = z.string().min(1).max(80);
const named = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal(['quiz', 'drill']), id, seed: z.int().nonnegative().optional() }),
  z.strictObject({ kind: z.literal('level'), id }),
  z.strictObject({ kind: z.literal(['prediction', 'point', 'follow-up', 'rule', 'attack']), id, of: id }),
]);

type Result = { readonly kind: string; readonly ids?: readonly string[] };
const unknown: Result = { kind: 'no-such-miss' };

async function bringCard(cardId: string | undefined, id: string, now: number): Promise<Result> {
  if (!cardId) return unknown;
  await transact((await viewerOrGuest()).id, (tx) => bringMissedCards(tx, [cardId], id, now));
  return { kind: 'saved', ids: [cardId] };
}

/** Repeating it changes nothing, and with the same `eventId` not even after a review. */
export async function saveMiss(sent: unknown, eventId: string, now: number): Promise<Result> {
  const { data: miss } = named.safeParse(sent);
  if (!miss) return unknown;
  if (miss.kind === 'point') return bringCard(cardOfPoint(miss.of, miss.id), eventId, now);
  if (miss.kind === 'rule') return bringCard(cardOfRule(miss.of, miss.id), eventId, now);
  const text = missText(miss);
  return text ? bringText((await viewerOrGuest()).id, text, eventId, now) : unknown;
}
