// Opens a mistake on the card of a miss: the course's card for it, or else one that is written for it.
import 'server-only';
import * as z from 'zod';
import type { Miss } from '#lib/cards/miss.ts';
import { cardOfMiss } from '#lib/node/course/misses/course-card.ts';
import { isHistory } from '#lib/node/course/misses/histories.ts';
import { missText } from '#lib/node/course/misses/miss-text.ts';
import { transact } from '#lib/node/store/database.ts';
import { viewerOrGuest } from '../session/viewer.ts';
import { bringMissedCards } from './reviews.ts';
import { bringText } from './texts.ts';

const id = z.string().min(1).max(80);
const seed = z.int().nonnegative().optional();
const named = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('quiz'), id, seed, isShared: z.boolean().optional() }),
  z.strictObject({ kind: z.literal('drill'), id, seed }),
  z.strictObject({ kind: z.literal(['level', 'exercise']), id }),
  z.strictObject({ kind: z.literal(['prediction', 'point', 'blank', 'follow-up', 'rule', 'attack']), id, of: id }),
]);

type Result = { readonly kind: string; readonly ids?: readonly string[] };
const unknown: Result = { kind: 'no-such-miss' };

/** A history is too long for a card of its own. */
const wantsOwnCard = (miss: Miss): boolean => miss.kind === 'quiz' && !miss.isShared && !isHistory(miss.id);

async function bringCard(cardId: string, id: string, now: number): Promise<Result> {
  await transact((await viewerOrGuest()).id, (tx) => bringMissedCards(tx, [cardId], id, now));
  return { kind: 'saved', ids: [cardId] };
}

/** Repeating it changes nothing, and with the same `eventId` not even after a review. */
export async function saveMiss(sent: unknown, eventId: string, now: number): Promise<Result> {
  const { data: miss } = named.safeParse(sent);
  if (!miss) return unknown;
  const cardId = cardOfMiss(miss);
  if (cardId && !wantsOwnCard(miss)) return bringCard(cardId, eventId, now);
  const text = missText(miss);
  return text ? bringText((await viewerOrGuest()).id, text, eventId, now) : unknown;
}
