// What learners predicted about demos. Every prediction is stored; the caller gets from the engine whether it was right. Being certain and
// wrong shows what a learner most needs to learn, so the cards of that lesson go to the front of today's review (reviews.ts).
import 'server-only';
import { isBeyond } from '#lib/cards/depth.ts';
import { lessonAsking } from '#lib/node/course/lessons.ts';
import type { Predicted, Sureness } from '#lib/quiz/calibration.ts';
import { appendEvent } from '../cards/reviews.ts';
import { database } from '../db.ts';
import { depthOf } from '../plan/depth.ts';

export type NewPrediction = {
  /** Made by the client; saving it again changes nothing. */
  readonly id: string;
  readonly demo: string;
  readonly question: string;
  readonly given: string;
  readonly sureness: Sureness;
  readonly correct: boolean;
  /** It was made without a network, so its cards may have newer reviews. */
  readonly waited?: boolean;
};

type PredictionResult =
  | {
      readonly kind: 'saved';
      readonly correct: boolean;
      /** The cards that were added to the review. */
      readonly brought: number;
    }
  | { readonly kind: 'id-taken' };

export async function storePrediction(userId: string, wanted: NewPrediction, now: number): Promise<PredictionResult> {
  const { id, demo: demoId, question, given, sureness, correct } = wanted;
  const db = await database();
  const kept = await db.prediction.upsert({
    where: { id },
    create: { id, userId, demoId, question, given, sureness, correct, at: new Date(now) },
    update: {},
  });
  const same = kept.userId === userId && kept.demoId === demoId && kept.question === question && kept.given === given;
  if (!same) return { kind: 'id-taken' };
  const brought = kept.sureness === 3 && !kept.correct ? await bringCardsOf(userId, wanted, now) : 0;
  return { kind: 'saved', correct: kept.correct, brought };
}

/** Repeating it adds nothing twice, because the ids of its rows are derived from the prediction's id. */
async function bringCardsOf(
  userId: string,
  { id, demo, question, waited }: NewPrediction,
  now: number,
): Promise<number> {
  const depth = await depthOf(userId);
  const cards = lessonAsking(demo, question)?.cards.filter((card) => !isBeyond(card.depth, depth)) ?? [];
  for (const card of cards) {
    await appendEvent(
      userId,
      { id: `${id} ${card.id}`, cardId: card.id, kind: 'bring', seenVersion: 'any', waited },
      now,
    );
  }
  return cards.length;
}

export type KeptPrediction = Predicted & { readonly demo: string; readonly question: string; readonly given: string };

export async function predictionsOf(userId: string): Promise<readonly KeptPrediction[]> {
  const db = await database();
  const rows = await db.prediction.findMany({ where: { userId }, orderBy: [{ at: 'asc' }, { id: 'asc' }] });
  return rows.map(({ demoId: demo, question, given, sureness, correct, at }) => ({
    key: `${demo} ${question}`,
    demo,
    question,
    given,
    sureness: sureness as Sureness,
    correct,
    at: at.getTime(),
  }));
}
