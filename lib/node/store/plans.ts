// The table Plan: the interview that a learner prepares for.
import { type Depth, depths } from '#lib/cards/card.ts';
import { defaultDepth } from '#lib/cards/depth.ts';
import { dateAt, isDate, isZone } from '#lib/day.ts';
import { type InterviewOutcome, outcomes, type PlanPromise, type PlanSettings } from '#lib/plan/types.ts';
import { connect, type Owner, type Transaction } from './database.ts';

export type StoredSettings = PlanSettings & {
  readonly zone: string;
  /** Lessons and practice questions that the learner wants to keep, whatever else the plan leaves out. */
  readonly kept: readonly string[];
  readonly startedOn: string;
  readonly outcome: InterviewOutcome | null;
  readonly isStopped: boolean;
};

/** Null if the learner has not chosen any. */
export async function findSettings(owner: Owner): Promise<StoredSettings | null> {
  const { prisma, userId } = await connect(owner);
  const row = await prisma.plan.findFirst({ where: { userId }, omit: { promised: true } });
  if (!row) return null;
  const zone = isZone(row.zone) ? row.zone : 'UTC';
  // A plan of an older release has no first day.
  const startedOn =
    row.startedOn ?? (await prisma.evening.aggregate({ where: { userId }, _min: { date: true } }))._min.date;
  return {
    interview: row.interview !== null && isDate(row.interview) ? row.interview : null,
    minutes: row.minutes,
    level: depths.find((depth) => depth === row.level) ?? defaultDepth,
    zone,
    startedOn: startedOn ?? dateAt(row.changedAt.getTime(), zone),
    outcome: outcomes.find((one) => one === row.outcome) ?? null,
    isStopped: row.stoppedAt !== null,
    kept: JSON.parse(row.kept) as readonly string[],
  };
}

export async function findStoppedAt(owner: Owner): Promise<number | undefined> {
  const { prisma, userId } = await connect(owner);
  return (await prisma.plan.findFirst({ where: { userId }, select: { stoppedAt: true } }))?.stoppedAt?.getTime();
}

/** The level of the learner's plan, or a newcomer's level. */
export const findDepth = async (owner: Owner): Promise<Depth> => (await findSettings(owner))?.level ?? defaultDepth;

export async function saveSettings(
  { prisma, userId }: Transaction,
  settings: StoredSettings,
  now: number,
): Promise<void> {
  const { kept, isStopped, ...columns } = settings;
  const changedAt = new Date(now);
  const row = { ...columns, kept: JSON.stringify(kept), stoppedAt: isStopped ? changedAt : null, changedAt };
  await prisma.plan.upsert({ where: { userId }, create: { userId, ...row }, update: row });
}

/** Null before the first evening of a plan with a date. */
export async function findPromise(owner: Owner): Promise<PlanPromise | null> {
  const { prisma, userId } = await connect(owner);
  const row = await prisma.plan.findFirst({ where: { userId }, select: { promised: true } });
  return JSON.parse(row?.promised ?? 'null') as PlanPromise | null;
}

export async function savePromise({ prisma, userId }: Transaction, promise: PlanPromise): Promise<void> {
  await prisma.plan.updateMany({ where: { userId }, data: { promised: JSON.stringify(promise) } });
}
