// The table Evening: the steps of each evening that a learner has begun, and its first tries.

import type * as z from 'zod';
import { chapterNow } from '#content/path.ts';
import { stepSchema } from '#lib/plan/step-schema.ts';
import type { Step } from '#lib/plan/types.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import { inMs } from './sql.ts';

export type StepOutcome = 'done' | 'moved';
/** Older releases store the headings at which reading starts and stops; null for the beginning and the end. */
type OldLessonStep = {
  readonly kind: 'lesson';
  readonly slug: string;
  readonly from: string | null;
  readonly until: string | null;
  readonly minutes: number;
};
export type LessonStep = Extract<Step, { kind: 'lesson' }> | OldLessonStep;
export type StoredStep = (Step | OldLessonStep) & {
  /** `moved`: postponed to another evening. Without an outcome, the learner's progress decides. */
  readonly outcome?: StepOutcome | undefined;
  /** For a lesson: what the learner said to its question before reading it. */
  readonly firstTry?: string | undefined;
};

export type FirstTry = { readonly slug: string; readonly text: string };

export type StoredEvening = {
  readonly date: string;
  readonly startedAt: number;
  /** Empty if the evening has only first tries, and is still to begin. */
  readonly steps: readonly StoredStep[];
  readonly tries: readonly FirstTry[];
};

/** A first try without a step of its own is written as a lesson with nothing to read, which every release can parse. */
export const isOnlyTry = (step: StoredStep): boolean =>
  'passages' in step && step.passages.length === 0 && step.minutes === 0;

export const triesIn = (steps: readonly StoredStep[]): readonly FirstTry[] =>
  steps.flatMap((step) => (step.kind === 'lesson' && step.firstTry ? { slug: step.slug, text: step.firstTry } : []));

/** The different texts of the tries at this chapter. */
export const textsFor = (tries: readonly FirstTry[], slug: string): readonly string[] => [
  ...new Set(tries.flatMap((one) => (chapterNow(one.slug) === chapterNow(slug) ? one.text : []))),
];

/** The steps as they are written, with the tries that they lack. */
export function withTries(steps: readonly StoredStep[], tries: readonly FirstTry[]): readonly StoredStep[] {
  const all = [...steps];
  for (const { slug, text: firstTry } of tries) {
    if (textsFor(triesIn(all), slug).includes(firstTry)) continue;
    const at = all.findIndex(
      (one) => one.kind === 'lesson' && chapterNow(one.slug) === chapterNow(slug) && !one.firstTry,
    );
    if (at >= 0) all[at] = { ...all[at]!, firstTry };
    else all.push({ minutes: 0, outcome: 'moved', kind: 'lesson', slug, passages: [], firstTry });
  }
  return all;
}

const stepsSchema = stepSchema.array();

type WrittenStep = z.output<typeof stepSchema>;

/** Every release writes a puzzle as a `level`. */
function fromWritten(step: WrittenStep): StoredStep {
  if (step.kind !== 'level') return step;
  const { level: puzzle, ...rest } = step;
  return { ...rest, kind: 'puzzle', puzzle };
}

function toWritten(step: StoredStep): StoredStep | WrittenStep {
  if (step.kind !== 'puzzle') return step;
  const { puzzle: level, ...rest } = step;
  return { ...rest, kind: 'level', level };
}

type Row = [date: string, startedAt: number, steps: string];

const selectEvenings = `SELECT date, ${inMs('startedAt')}, steps FROM Evening WHERE userId = :userId`;

function fromRow([date, startedAt, steps]: Row): StoredEvening {
  const all = stepsSchema.parse(JSON.parse(steps)).map(fromWritten);
  return { date, startedAt, steps: all.filter((step) => !isOnlyTry(step)), tries: triesIn(all) };
}

export async function listEvenings(owner: Owner): Promise<readonly StoredEvening[]> {
  const { query, userId } = await connect(owner);
  return (await query<Row>(`${selectEvenings} ORDER BY date`, { userId })).map(fromRow);
}

export async function findEvening(owner: Owner, date: string): Promise<StoredEvening | null> {
  const { query, userId } = await connect(owner);
  const [row] = await query<Row>(`${selectEvenings} AND date = :date`, { userId, date });
  return row ? fromRow(row) : null;
}

/**
 * Replaces the steps, and keeps every first try. An evening starts `now` with its first steps, and ends now if they all
 * have an outcome.
 */
export async function saveEvening(
  tx: Transaction,
  date: string,
  steps: readonly StoredStep[],
  now: number,
  newTries: readonly FirstTry[] = [],
): Promise<void> {
  const { prisma, userId } = tx;
  const before = await findEvening(tx, date);
  const update = {
    steps: JSON.stringify(withTries(steps, [...(before?.tries ?? []), ...newTries]).map(toWritten)),
    startedAt: new Date(before?.steps.length ? before.startedAt : now),
    endedAt: steps.length > 0 && steps.every(({ outcome }) => outcome) ? new Date(now) : null,
  };
  const create = { userId, date, ...update };
  await prisma.evening.upsert({ where: { userId_date: { userId, date } }, create, update });
}

export async function deleteEvening({ prisma, userId }: Transaction, date: string): Promise<void> {
  await prisma.evening.deleteMany({ where: { userId, date } });
}
