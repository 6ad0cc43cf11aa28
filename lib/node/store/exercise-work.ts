// The table ExerciseWork: a learner's first review of each exercise, whether they passed it, and their draft.
import type { CodeDraft, ExerciseResult } from '#lib/practice/code/result.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import type { ExerciseWork } from './generated/client.ts';
import { inMs } from './sql.ts';

/** `at` is the time of the first review, or else of the pass. */
export type DatedResult = ExerciseResult & { readonly at: number };

const selectResults = `SELECT exerciseId, CASE WHEN wasRight THEN 'right' WHEN NOT wasRight THEN 'missed' END,
  passedAt IS NOT NULL, ${inMs('coalesce(reviewedAt, passedAt)')} FROM ExerciseWork
  WHERE userId = :userId AND coalesce(reviewedAt, passedAt) IS NOT NULL ORDER BY exerciseId`;

/** Of the exercises that were reviewed or passed. */
export async function listExerciseResults(owner: Owner): Promise<readonly DatedResult[]> {
  const { query, userId } = await connect(owner);
  const rows = await query<[string, ExerciseResult['review'], number, number]>(selectResults, { userId });
  return rows.map(([exercise, review, isPassed, at]) => ({ exercise, review, isPassed: isPassed === 1, at }));
}

export async function findCodeDraft(owner: Owner, exerciseId: string): Promise<CodeDraft | null> {
  const { prisma, userId } = await connect(owner);
  const row = await prisma.exerciseWork.findFirst({ where: { userId, exerciseId } });
  return row?.draftedAt ? { source: row.draft, at: row.draftedAt.getTime() } : null;
}

type Columns = Partial<Omit<ExerciseWork, 'userId' | 'exerciseId'>>;

/** Creates the row if it is missing, and changes it if `isChanged` says so. */
async function change(
  { prisma, userId }: Transaction,
  exerciseId: string,
  columns: Columns,
  isChanged: (row: ExerciseWork) => boolean,
): Promise<void> {
  const where = { userId_exerciseId: { userId, exerciseId } };
  const row = await prisma.exerciseWork.findUnique({ where });
  if (row && !isChanged(row)) return;
  await prisma.exerciseWork.upsert({ where, create: { userId, exerciseId, ...columns }, update: columns });
}

/** The earliest review stays, in whatever order they arrive. */
export const saveFirstReview = (tx: Transaction, id: string, wasRight: boolean, at: number): Promise<void> =>
  change(tx, id, { wasRight, reviewedAt: new Date(at) }, ({ reviewedAt }) => !reviewedAt || at < +reviewedAt);

export const saveFirstPass = (tx: Transaction, id: string, at: number): Promise<void> =>
  change(tx, id, { passedAt: new Date(at) }, ({ passedAt }) => !passedAt || at < +passedAt);

/** A draft that has `waited` does not replace a newer one. Any other is the newest, whatever its clock says. */
export const saveCodeDraft = (tx: Transaction, id: string, { source, at }: CodeDraft, waited: boolean): Promise<void> =>
  change(tx, id, { draft: source, draftedAt: new Date(at) }, ({ draftedAt }) => !waited || at >= +(draftedAt ?? 0));
