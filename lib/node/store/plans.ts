// The table Plan: the interview that a learner prepares for.
import { type Depth, depths } from '#lib/cards/card.ts';
import { defaultDepth } from '#lib/cards/depth.ts';
import { isDate, isZone } from '#lib/day.ts';
import type { Settings } from '#lib/plan/types.ts';
import { connect, type Owner, type Transaction } from './database.ts';

export type StoredSettings = Settings & {
  readonly zone: string;
  /** Lessons and practice questions that the learner wants to keep, whatever else the plan leaves out. */
  readonly kept: readonly string[];
};

const select = 'SELECT interview, minutes, level, zone, kept FROM Plan WHERE userId = :userId';

/** Null if the learner has not chosen any. */
export async function findSettings(owner: Owner): Promise<StoredSettings | null> {
  const { query, userId } = await connect(owner);
  const [row] = await query<[string | null, number, string, string, string]>(select, { userId });
  if (!row) return null;
  const [interview, minutes, level, zone, kept] = row;
  return {
    interview: interview !== null && isDate(interview) ? interview : null,
    minutes,
    level: depths.find((depth) => depth === level) ?? defaultDepth,
    zone: isZone(zone) ? zone : 'UTC',
    kept: JSON.parse(kept) as readonly string[],
  };
}

/** The level of the learner's plan, or a newcomer's level. */
export const findDepth = async (owner: Owner): Promise<Depth> => (await findSettings(owner))?.level ?? defaultDepth;

export async function saveSettings(
  { prisma, userId }: Transaction,
  settings: StoredSettings,
  now: number,
): Promise<void> {
  const { interview, minutes, level, zone, kept } = settings;
  const row = { interview, minutes, level, zone, kept: JSON.stringify(kept), changedAt: new Date(now) };
  await prisma.plan.upsert({ where: { userId }, create: { userId, ...row }, update: row });
}

/** A user who has a plan keeps it. */
export async function movePlan({ prisma, userId }: Transaction, to: Transaction): Promise<void> {
  if (!(await findSettings(to))) await prisma.plan.updateMany({ where: { userId }, data: { userId: to.userId } });
}
