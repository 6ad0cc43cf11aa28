// GET /api/deck: all that a review needs without a network, as the `DeckCopy` of lib/browser/deck-copy.ts. A
// browser that has the course says so with `?course=`, and gets only the ids of its cards (lib/sync/deck-by-ids.ts).
import { createHash } from 'node:crypto';
import type { Card } from '#lib/cards/card.ts';
import { guidOfMiss, questionCardId } from '#lib/cards/miss.ts';
import { facesOf } from '#lib/node/course/card-faces.ts';
import { leechParagraphs } from '#lib/node/course/card-paragraph.ts';
import { allCards, retiredCards } from '#lib/node/course/cards.ts';
import { lessonTitles, perCourse } from '#lib/node/course/lessons.ts';
import { missesOnPage, missesWithoutOptions } from '#lib/node/course/misses/all-misses.ts';
import { cardOfMiss } from '#lib/node/course/misses/course-card.ts';
import { questionCardsAmong } from '#lib/node/course/misses/question-cards.ts';
import { pathLessons } from '#lib/node/course/path.ts';
import { givingWay } from '#lib/node/give-way.ts';
import { wholeDeck } from '#lib/node/server/cards/deck.ts';
import { shownNotes } from '#lib/node/server/cards/notes.ts';
import { backingsOf } from '#lib/node/server/cards/review/card-extras.ts';
import { jsonRoute } from '#lib/node/server/http/json-route.ts';
import { loadToday } from '#lib/node/server/plan/due-cards.ts';
import { readSlugs } from '#lib/node/server/progress/progress.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { inChunks } from '#lib/node/store/sql.ts';
import { visitorId } from '#lib/sync/operation.ts';

/** The part that is the same for every learner. `digest` is the hash of that very part. */
const sharedPart = perCourse(() => {
  const cards = allCards();
  const faces = facesOf([...cards, ...retiredCards()]);
  const missCards = Object.fromEntries(missesWithoutOptions.map((miss) => [guidOfMiss(miss), cardOfMiss(miss)]));
  // Only the chapters are ready offline, and all questions would be too much to send.
  const questions = questionCardsAmong(pathLessons().flatMap(missesOnPage).map(questionCardId));
  const fields = { faces, missCards, questions, lessonTitles: lessonTitles(), backings: backingsOf(cards) };
  const digest = createHash('sha256')
    .update(JSON.stringify([cards, fields]))
    .digest('base64url');
  return { cards: new Set(cards), fields, digest };
});

const cardsPerSlice = 50;

/** A visitor gets the course's cards, and does not become a guest. */
export const GET = jsonRoute(async (request) => {
  const viewerId = (await viewer())?.id ?? visitorId;
  const today = await learnerDay(Date.now());
  const { learner, tonight } = await loadToday(viewerId, today);
  const deck = await wholeDeck(viewerId, today, learner);
  const { cards, fields, digest } = sharedPart();
  const hasCourse = new URL(request.url).searchParams.get('course') === digest;
  const sent = (card: Card): Card | string => (hasCourse && cards.has(card) ? card.id : card);
  const backings = hasCourse ? {} : { ...fields.backings };
  const paragraphs = {};
  const ofLessons = deck.filter(({ card }) => card.lesson);
  for await (const some of givingWay(inChunks(ofLessons, cardsPerSlice))) {
    Object.assign(backings, backingsOf(some.map(({ card }) => card).filter((card) => !cards.has(card))));
    Object.assign(paragraphs, leechParagraphs(some));
  }
  const inDeck = new Set(deck.map(({ card }) => card));
  return {
    ...(!hasCourse && fields),
    course: digest,
    viewerId,
    // The pages of earlier releases read this key.
    learner: { ...learner, wrongAt: {} },
    tonight,
    deck: deck.map((item) => ({ ...item, card: sent(item.card) })),
    others: [...cards].filter((card) => !inDeck.has(card)).map(sent),
    backings,
    paragraphs,
    notes: await shownNotes(viewerId),
    read: await readSlugs(viewerId),
    weights: await findWeights(viewerId),
  };
});
