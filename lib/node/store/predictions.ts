// The table Prediction: what a learner expected of a demo before it ran.
import type { Predicted } from '#lib/quiz/calibration.ts';
import type { Sureness } from '#lib/quiz/sureness.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import type { Prediction } from './generated/client.ts';

export type StoredPrediction = Predicted & { readonly demo: string; readonly question: string; readonly given: string };

function fromRow({ demoId: demo, question, given, sureness, correct, at }: Prediction): StoredPrediction {
  return {
    key: `${demo} ${question}`,
    demo,
    question,
    given,
    sureness: sureness as Sureness,
    correct,
    at: at.getTime(),
  };
}

/** Oldest first. */
export async function listPredictions(owner: Owner): Promise<readonly StoredPrediction[]> {
  const { prisma, userId } = await connect(owner);
  return (await prisma.prediction.findMany({ where: { userId }, orderBy: [{ at: 'asc' }, { id: 'asc' }] })).map(
    fromRow,
  );
}

/** Adding an id again changes nothing. Returns what is stored, or null if the id belongs to another prediction. */
export async function addPrediction(
  { prisma, userId }: Transaction,
  id: string,
  { demo: demoId, question, given, sureness, correct, at }: Omit<StoredPrediction, 'key'>,
): Promise<StoredPrediction | null> {
  const create = { id, userId, demoId, question, given, sureness, correct, at: new Date(at) };
  const row = await prisma.prediction.upsert({ where: { id }, create, update: {} });
  const isSame = row.userId === userId && row.demoId === demoId && row.question === question && row.given === given;
  return isSame ? fromRow(row) : null;
}
