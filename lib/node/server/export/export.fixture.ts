// A learner with every kind of card in every state, and their package opened with plain SQL.
import { createHash, randomUUID } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import Sqlite from 'better-sqlite3';
import { unzipSync } from 'fflate';
import { cardGaps } from '#lib/cards/own-card.ts';
import { type CardEvent, fold } from '#lib/cards/schedule/fold.ts';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';
import { dayAt } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { questionCardsAmong } from '#lib/node/course/misses/question-cards.ts';
import { allPointCards } from '#lib/node/course/practice/point-cards.ts';
import { transact } from '#lib/node/store/database.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { storeEvents } from '../cards/card-log.ts';
import { ownCardId } from '../cards/cards.ts';
import { appendEvent } from '../cards/reviews.ts';
import type { Site } from '../fresh-site.fixture.ts';
import { deckPackage } from './deck.ts';

const began = Date.parse('2026-09-01T19:00:00.250Z');
/** Some cards are overdue, and some are due after the clocks change. */
export const now = Date.parse('2026-10-20T18:00:00Z');
export const today = dayAt(now, 'Europe/Berlin');

const bytes = Buffer.from('R0lGODlhAQABAAAAACwAAAAAAQABAAACAkQBADs=', 'base64');
export const picture = { name: `${createHash('sha256').update(bytes).digest('hex').slice(0, 32)}.gif`, bytes };

const ownTexts = [
  {
    guid: 'code',
    front: 'Is `a < b` _safe_?\n\n```js\nif (a < b) {\n  x();\n}\n```',
    back: 'Нет. 錠 <b>',
    lesson: 'fencing',
  },
  {
    guid: 'gaps',
    front: 'A {{c1::lease::noun}} needs a {{c3::**token**}}.',
    back: `![Lock](/api/media/${picture.name})`,
  },
  { guid: 'unseen', front: 'Never asked', back: 'Never answered' },
];

/** The grades of each card in turn: in review, with lapses, learning and relearning. */
const histories = ['333', '4', '33133', '3', '1', '41', '444', '1233', '41313', '422'];

/** Each grade is given when the card is due, or earlier if that is in the future. */
async function study(userId: string, cardId: string, grades: string, first: number): Promise<void> {
  const weights = await findWeights(userId);
  const log: CardEvent[] = [];
  for (const [seen, grade] of [...grades].entries()) {
    const at = Math.min(fold(cardId, log, weights)?.due ?? first, now - (9 - seen) * 60_000 - (first - began) / 1000);
    log.push({ id: randomUUID(), at, seen, kind: 'grade', grade: Number(grade) as GradeNumber });
  }
  await transact(userId, (tx) => storeEvents(tx, [{ cardId, log: [], added: log }]));
}

async function write(site: Site, userId: string): Promise<void> {
  const changedAt = new Date(began);
  const shared = { userId, tags: '["locks"]', createdAt: changedAt, changedAt };
  const data = ownTexts.flatMap((text) =>
    cardGaps(text.front).map((gap) => ({ ...text, ...shared, gap, id: ownCardId(text.guid, gap) })),
  );
  await site.db.ownCard.createMany({ data });
  await site.db.media.create({ data: { userId, ...picture } });
  for (const id of ['fencing-who-checks', ownCardId('gaps', 3)]) {
    await site.db.note.create({ data: { userId, about: `card:${id}`, text: 'Say <this>\nfirst', changedAt } });
  }
}

export async function studiedLearner(site: Site): Promise<string> {
  const userId = await site.newUser();
  await write(site, userId);
  const own = [ownCardId('code', 0), ownCardId('gaps', 1), ownCardId('gaps', 3)];
  const course = [
    ...questionCardsAmong(['missed-exercise-wallet-transfer', 'missed-quiz-sql-case-tips']),
    allPointCards()[0]!,
    ...allCards().slice(-23),
  ].map(({ id }) => id);
  for (const [at, cardId] of ['fencing-who-checks', ...own, ...course].entries()) {
    await study(userId, cardId, histories[at % histories.length]!, began + at * 7 * 3_600_000);
  }
  await site.db.lessonRead.create({ data: { userId, slug: 'seat-14a', at: new Date(began) } });
  for (const event of [{ kind: 'grade', grade: 1 }, { kind: 'undo' }, { kind: 'aside' }] as const) {
    await appendEvent(userId, { id: randomUUID(), cardId: 'fencing-who-checks', seenVersion: 'any', ...event }, now);
  }
  return userId;
}

export const exported = async (userId: string): Promise<Buffer> => buffer(await deckPackage(userId, today));

export function select(file: Uint8Array, sql: string): Record<string, string | number>[] {
  const db = new Sqlite(Buffer.from(unzipSync(file)['collection.anki2']!));
  try {
    return db.prepare<[], Record<string, string | number>>(sql).all();
  } finally {
    db.close();
  }
}
