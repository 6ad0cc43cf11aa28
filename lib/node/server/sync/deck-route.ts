// GET /api/deck: all that a review needs without a network, as the `DeckCopy` of lib/browser/deck-copy.ts. Most of it
// is the course, which is the same for every learner, so that part is turned into JSON once. A browser that has it says
// so with `?course=`, and gets only the ids of its cards (lib/sync/deck-by-ids.ts).
import 'server-only';
import { createHash } from 'node:crypto';
import type { Card } from '#lib/cards/card.ts';
import type { LocalDay } from '#lib/day.ts';
import { facesOf } from '#lib/node/course/card-faces.ts';
import { leechParagraphs } from '#lib/node/course/card-paragraph.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { allLessons, lessonTitles, perCourse } from '#lib/node/course/lessons.ts';
import { allPointCards } from '#lib/node/course/practice/point-cards.ts';
import { givingWay } from '#lib/node/give-way.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { findNotes } from '#lib/node/store/notes.ts';
import { inChunks } from '#lib/node/store/sql.ts';
import { findDeckStamp } from '#lib/node/store/summaries/stamps.ts';
import { visitorId } from '#lib/sync/operation.ts';
import type { StoredDeck } from '#lib/sync/stored-deck.ts';
import { wholeDeck } from '../cards/deck.ts';
import { backingsOf } from '../cards/review/card-extras.ts';
import { loadToday } from '../plan/due-cards.ts';
import { readSlugs } from '../progress/progress.ts';
import type { PlainRequest } from '../request/posted-json.ts';
import type { PreparedJson } from '../request/prepared-json.ts';
import { viewer } from '../session/viewer.ts';
import { learnerDay } from '../session/zone.ts';

const digestOf = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('base64url');

/** The JSON of an object without its braces. */
const fieldsOf = (object: object): string => JSON.stringify(object).slice(1, -1);

/** `start` leaves the object of backings open for the learner's other cards. */
type CourseJson = { readonly start: Buffer; readonly cards: ReadonlyMap<Card, Buffer> };

function jsonOfCourse(fields: object, backings: object, sent: (card: Card) => unknown): CourseJson {
  return {
    start: Buffer.from(`{${fieldsOf(fields)},"backings":{${fieldsOf(backings)}`),
    cards: new Map(allCards().map((card) => [card, Buffer.from(JSON.stringify(sent(card)))])),
  };
}

export const courseJson = perCourse(() => {
  const [fields, backings] = [{ lessonTitles: lessonTitles(), faces: facesOf(allCards()) }, backingsOf(allCards())];
  /** The same in every process of a site. */
  const course = digestOf([fields, backings, allLessons().map(({ body }) => body), allCards(), allPointCards()]);
  return {
    digest: course,
    whole: jsonOfCourse({ course, ...fields }, backings, (card) => card),
    byIds: jsonOfCourse({ course }, {}, ({ id }) => id),
  };
});

const cardsPerSlice = 50;

async function deckJson(
  course: CourseJson,
  viewerId: string,
  today: LocalDay,
  { learner, tonight }: Pick<StoredDeck, 'learner' | 'tonight'>,
): Promise<readonly Buffer[]> {
  const [deck, notes, read, weights] = await Promise.all([
    wholeDeck(viewerId, today, learner),
    findNotes(viewerId),
    readSlugs(viewerId),
    findWeights(viewerId),
  ]);
  const [backings, paragraphs, entries] = [{}, {}, [] as Buffer[]];
  for await (const some of givingWay(inChunks(deck, cardsPerSlice))) {
    const ofLessons = some.filter(({ card }) => card.lesson);
    Object.assign(backings, backingsOf(ofLessons.map(({ card }) => card).filter((card) => !course.cards.has(card))));
    Object.assign(paragraphs, leechParagraphs(ofLessons));
    for (const { card, ...state } of some) {
      const start = Buffer.from(`${entries.length > 0 ? '},' : ''}{${fieldsOf(state)},"card":`);
      entries.push(start, course.cards.get(card) ?? Buffer.from(JSON.stringify(card)));
    }
  }
  const inDeck = new Set(deck.map(({ card }) => card));
  const others = [...course.cards].filter(([card]) => !inDeck.has(card)).map(([, json]) => json);
  const comma = Buffer.from(',');
  const rest = { viewerId, learner, tonight, notes, read, weights, paragraphs };
  return [
    course.start,
    Buffer.from(
      `${fieldsOf(backings).replace(/^"/, course === courseJson().whole ? ',"' : '"')}},${fieldsOf(rest)},"deck":[`,
    ),
    ...entries,
    Buffer.from(`${entries.length > 0 ? '}' : ''}],"others":[`),
    ...others.flatMap((json) => [comma, json]).slice(1),
    Buffer.from(']}'),
  ];
}

/** A visitor gets the course's cards, and does not become a guest. */
export async function sendDeck(request: PlainRequest): Promise<PreparedJson> {
  const viewerId = (await viewer())?.id ?? visitorId;
  const today = await learnerDay(Date.now());
  const { learner, tonight } = await loadToday(viewerId, today);
  const { digest, whole, byIds } = courseJson();
  const course = new URL(request.url).searchParams.get('course') === digest ? byIds : whole;
  const etag = `W/"${digestOf([digest, viewerId, today, learner, tonight, await findDeckStamp(viewerId)])}"`;
  const isKnown = request.headers.get('if-none-match') === etag;
  return { etag, parts: isKnown ? null : await deckJson(course, viewerId, today, { learner, tonight }) };
}
