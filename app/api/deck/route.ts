import { createHash, randomUUID } from 'node:crypto';
import type { DeckCopy } from '#lib/browser/deck-copy.ts';
import type { LocalDay } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { wholeDeck } from '#lib/node/server/cards/deck.ts';
import { loadExtras } from '#lib/node/server/cards/review/card-extras.ts';
import { loadToday } from '#lib/node/server/plan/due-cards.ts';
import { readSlugs } from '#lib/node/server/progress/progress.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { findNotes } from '#lib/node/store/notes.ts';
import { findDeckStamp } from '#lib/node/store/summaries/stamps.ts';
import { visitorId } from '#lib/sync/operation.ts';

export const dynamic = 'force-dynamic';

/** The course can change only with a restart. */
const processId = randomUUID();

async function loadDeckCopy(
  viewerId: string,
  today: LocalDay,
  { learner, tonight }: Pick<DeckCopy, 'learner' | 'tonight'>,
): Promise<DeckCopy> {
  const deck = await wholeDeck(viewerId, today, learner);
  const inDeck = new Set(deck.map(({ card }) => card.id));
  const others = allCards().filter(({ id }) => !inDeck.has(id));
  const ofCourse = [
    ...deck.filter(({ card }) => card.lesson),
    ...others.map((card) => ({ card, memory: null, version: 0 })),
  ];
  const [extras, notes, read] = await Promise.all([
    loadExtras(viewerId, ofCourse),
    findNotes(viewerId),
    readSlugs(viewerId),
  ]);
  return { ...extras, viewerId, deck, others, learner, tonight, notes, read };
}

/** All that a review needs without a network. A visitor gets the course's cards, and does not become a guest. */
export async function GET(request: Request): Promise<Response> {
  const viewerId = (await viewer())?.id ?? visitorId;
  const today = await learnerDay(Date.now());
  const { learner, tonight } = await loadToday(viewerId, today);
  const state = JSON.stringify([processId, viewerId, today, learner, tonight, await findDeckStamp(viewerId)]);
  const headers = {
    'Cache-Control': 'private, no-store',
    ETag: `W/"${createHash('sha256').update(state).digest('base64url')}"`,
  };
  if (request.headers.get('if-none-match') === headers.ETag) return new Response(null, { status: 304, headers });
  return Response.json(await loadDeckCopy(viewerId, today, { learner, tonight }), { headers });
}
