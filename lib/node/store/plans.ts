// The table Plan: the interview that a learner prepares for.
import { type Depth, depths } from '#lib/cards/card.ts';
import { defaultDepth } from '#lib/cards/depth.ts';
import { dateAt, isDate, isZone } from '#lib/day.ts';
import { type InterviewOutcome, outcomes, type PlanPromise, type PlanSettings } from '#lib/plan/types.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import { inMs } from './sql.ts';

export type StoredSettings = PlanSettings & {
  readonly zone: string;
  /** Lessons and practice questions that the learner wants to keep, whatever else the plan leaves out. */
  readonly kept: readonly string[];
  readonly startedOn: string;
  readonly outcome: InterviewOutcome | null;
  readonly isStopped: boolean;
};

type SettingsRow = [
  interview: string | null,
  minutes: number,
  level: string,
  kept: string,
  zone: string,
  outcome: string | null,
  isStopped: number,
  changedAt: number,
  startedOn: string | null,
];

/** A plan of an older release has no first day. */
const selectSettings = `SELECT interview, minutes, level, kept, zone, outcome, stoppedAt IS NOT NULL,
  ${inMs('changedAt')}, coalesce(startedOn, (SELECT min(date) FROM Evening WHERE userId = :userId))
  FROM Plan WHERE userId = :userId`;

/** Null if the learner has not chosen any. */
export async function findSettings(owner: Owner): Promise<StoredSettings | null> {
  const { query, userId } = await connect(owner);
  const [row] = await query<SettingsRow>(selectSettings, { userId });
  if (!row) return null;
  const [interview, minutes, level, kept, storedZone, outcome, isStopped, changedAt, startedOn] = row;
  const zone = isZone(storedZone) ? storedZone : 'UTC';
  return {
    interview: interview !== null && isDate(interview) ? interview : null,
    minutes,
    level: depths.find((depth) => depth === level) ?? defaultDepth,
    zone,
    startedOn: startedOn ?? dateAt(changedAt, zone),
    outcome: outcomes.find((one) => one === outcome) ?? null,
    isStopped: isStopped === 1,
    kept: JSON.parse(kept) as readonly string[],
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
  const { query, userId } = await connect(owner);
  const [row] = await query<[string | null]>('SELECT promised FROM Plan WHERE userId = :userId', { userId });
  return JSON.parse(row?.[0] ?? 'null') as PlanPromise | null;
}

export async function savePromise({ prisma, userId }: Transaction, promise: PlanPromise): Promise<void> {
  await prisma.plan.updateMany({ where: { userId }, data: { promised: JSON.stringify(promise) } });
}
