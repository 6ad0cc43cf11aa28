// The table Evening: the steps of each evening that a learner has begun.
import { stepSchema } from '#lib/plan/step-schema.ts';
import type { Step } from '#lib/plan/types.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import { inMs } from './sql.ts';

export type Outcome = 'done' | 'moved';
/** Older releases store the headings at which reading starts and stops; null for the beginning and the end. */
type OldLessonStep = {
  readonly kind: 'lesson';
  readonly slug: string;
  readonly from: string | null;
  readonly until: string | null;
  readonly minutes: number;
};
export type LessonStep = Extract<Step, { kind: 'lesson' }> | OldLessonStep;
/** `moved`: postponed to another evening. Without an outcome, the learner's progress decides. */
export type StoredStep = (Step | OldLessonStep) & { readonly outcome?: Outcome | undefined };

export type StoredEvening = {
  readonly date: string;
  readonly startedAt: number;
  readonly steps: readonly StoredStep[];
};

const stepsSchema = stepSchema.array();

const select = `SELECT date, steps, ${inMs('startedAt')} FROM Evening WHERE userId = :userId`;

async function selectEvenings(owner: Owner, sql: string, date = ''): Promise<readonly StoredEvening[]> {
  const { query, userId } = await connect(owner);
  const rows = await query<[string, string, number]>(sql, { userId, date });
  return rows.map(([date, steps, startedAt]) => ({ date, startedAt, steps: stepsSchema.parse(JSON.parse(steps)) }));
}

export const listEvenings = (owner: Owner): Promise<readonly StoredEvening[]> =>
  selectEvenings(owner, `${select} ORDER BY date`);

export async function findEvening(owner: Owner, date: string): Promise<StoredEvening | null> {
  return (await selectEvenings(owner, `${select} AND date = :date`, date))[0] ?? null;
}

/** A new evening starts `now`, and an evening whose steps all have an outcome ends now. */
export async function saveEvening(
  { prisma, userId }: Transaction,
  date: string,
  steps: readonly StoredStep[],
  now: number,
): Promise<void> {
  const update = {
    steps: JSON.stringify(steps),
    endedAt: steps.every(({ outcome }) => outcome) ? new Date(now) : null,
  };
  const create = { userId, date, startedAt: new Date(now), ...update };
  await prisma.evening.upsert({ where: { userId_date: { userId, date } }, create, update });
}

export async function deleteEvening({ prisma, userId }: Transaction, date: string): Promise<void> {
  await prisma.evening.deleteMany({ where: { userId, date } });
}
