// The table Plan: the interview that a learner prepares for.
import { type Depth, depths } from '#lib/cards/card.ts';
import { defaultDepth } from '#lib/cards/depth.ts';
import { dateAt, isDate, isZone } from '#lib/day.ts';
import { type Outcome, outcomes, type Settings } from '#lib/plan/types.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import { inMs } from './sql.ts';

export type StoredSettings = Settings & {
  readonly zone: string;
  /** Lessons and practice questions that the learner wants to keep, whatever else the plan leaves out. */
  readonly kept: readonly string[];
  readonly startedOn: string;
  readonly outcome: Outcome | null;
  readonly isStopped: boolean;
};

const select = `SELECT interview, minutes, level, zone, kept, outcome, stoppedAt IS NOT NULL, ${inMs('changedAt')},
  coalesce(startedOn, (SELECT min(date) FROM Evening WHERE userId = :userId)) FROM Plan WHERE userId = :userId`;

type Row = [string | null, number, string, string, string, string | null, number, number, string | null];

/** Null if the learner has not chosen any. */
export async function findSettings(owner: Owner): Promise<StoredSettings | null> {
  const { query, userId } = await connect(owner);
  const [row] = await query<Row>(select, { userId });
  if (!row) return null;
  const [interview, minutes, level, storedZone, kept, outcome, isStopped, changedAt, startedOn] = row;
  const zone = isZone(storedZone) ? storedZone : 'UTC';
  return {
    interview: interview !== null && isDate(interview) ? interview : null,
    minutes,
    level: depths.find((depth) => depth === level) ?? defaultDepth,
    zone,
    startedOn: startedOn ?? dateAt(changedAt, zone),
    outcome: outcomes.find((one) => one === outcome) ?? null,
    isStopped: Boolean(isStopped),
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
  const { interview, minutes, level, zone, kept, startedOn, outcome, isStopped } = settings;
  const changedAt = new Date(now);
  const row = {
    ...{ interview, minutes, level, zone, startedOn, outcome, changedAt },
    kept: JSON.stringify(kept),
    stoppedAt: isStopped ? changedAt : null,
  };
  await prisma.plan.upsert({ where: { userId }, create: { userId, ...row }, update: row });
}
