// Makes a card of a miss, for today's review. The same miss always leads to the same card.
import { z } from 'zod';
import { pointCard } from '#lib/node/content/point-cards.ts';
import { questionById } from '#lib/node/content/questions.ts';
import { bringText } from '#lib/node/server/own-texts.ts';
import { appendEvent } from '#lib/node/server/reviews.ts';
import { viewerOrGuest } from '#lib/node/server/viewer.ts';
import { missText } from './miss-text.ts';

const id = z.string().min(1).max(80);
const named = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal(['quiz', 'drill']), id, seed: z.int().nonnegative().optional() }),
  z.strictObject({ kind: z.literal('level'), id }),
  z.strictObject({ kind: z.literal(['prediction', 'point', 'follow-up']), id, of: id }),
]);

type Result = { readonly kind: string; readonly ids?: readonly string[] };
const unknown: Result = { kind: 'no-such-miss' };

/** The course already has a card for each point of a rubric. */
async function bringPoint(questionId: string, pointId: string, now: number): Promise<Result> {
  const point = questionById(questionId)?.points.find((one) => one.id === pointId);
  if (!point) return unknown;
  const cardId = pointCard(questionId, point).id;
  const event = { id: crypto.randomUUID(), cardId, kind: 'bring', seenVersion: 'any' } as const;
  const { kind } = await appendEvent((await viewerOrGuest()).id, event, now);
  return { kind, ids: [cardId] };
}

export async function saveMiss(sent: unknown, now: number): Promise<Result> {
  const { data: miss } = named.safeParse(sent);
  if (!miss) return unknown;
  if (miss.kind === 'point') return bringPoint(miss.of, miss.id, now);
  const text = missText(miss);
  return text ? bringText((await viewerOrGuest()).id, text, now) : unknown;
}
