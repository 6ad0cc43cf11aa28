// Saved answers to practice questions. Every function takes the viewer's id and reads only that viewer's rows. The paragraph is stored, so
// an old attempt still reads the same after the template changes.
import 'server-only';
import { judgeTemplate } from '#lib/node/course/practice/judge-template.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import type { Interview } from '#lib/practice/interview/interview.ts';
import { parseBlanks } from '#lib/practice/template/blanks-url.ts';
import { assemble, type Blanks } from '#lib/practice/template/template.ts';
import { database } from '../db.ts';
import { bringPointCards } from './point-cards.ts';

type SaveResult =
  | { readonly kind: 'saved'; readonly id: string; readonly questionId: string }
  | { readonly kind: 'no-such-question' }
  /** This id belongs to another answer, which stays as it is. */
  | { readonly kind: 'id-taken' };

export type Attempt = {
  readonly id: string;
  readonly questionId: string;
  readonly blanks: Blanks;
  readonly paragraph: string;
  readonly seconds: number;
  readonly ticked: readonly number[];
  readonly at: Date;
  /** Given in free words, and not in the template. */
  readonly isSpoken: boolean;
  readonly mistakes: number | null;
  readonly interview: Interview | null;
  /** The interview as it is stored, for the condition of the next write. */
  readonly interviewJson: string | null;
};

/** The stored blanks of a spoken answer. The template always stores the names of its blanks. */
export const NO_BLANKS = '{}';

export const isUnfinished = (attempt: Attempt): boolean => attempt.isSpoken && attempt.interview?.stage !== 'end';
export const isUnfinishedRow = (row: Row): boolean => isUnfinished(fromRow(row));

type TickResult = { readonly kind: 'saved' } | { readonly kind: 'no-such-attempt' };

/** A learner's results at one question. `best` is null until a point was ticked in some attempt. */
export type QuestionResult = { readonly attempts: number; readonly best: number | null; readonly last: Date };

type Row = {
  id: string;
  questionId: string;
  blanks: string;
  paragraph: string;
  seconds: number;
  ticked: string;
  createdAt: Date;
  mistakes: number | null;
  interview: string | null;
};

function toJson(blanks: Blanks): string {
  const { useCase, cost, check, outage, lock, reason, ttlSeconds, heartbeatSeconds, fencing, notes } = blanks;
  // The same names as in the address, so that one parser reads both; always in this order, so that equal answers are equal text.
  return JSON.stringify({
    useCase,
    lock,
    reason,
    ttl: ttlSeconds,
    heartbeat: heartbeatSeconds,
    fencing,
    notes,
    cost,
    check,
    outage,
  });
}

function fromJson(text: string): Blanks {
  const kept = JSON.parse(text) as Record<string, unknown>;
  return parseBlanks(
    Object.fromEntries(
      Object.entries(kept).map(([name, value]) => [name, typeof value === 'number' ? String(value) : value]),
    ),
  );
}

function fromRow({ blanks, ticked, createdAt, ...row }: Row): Attempt {
  return {
    ...row,
    blanks: fromJson(blanks),
    ticked: JSON.parse(ticked) as number[],
    at: createdAt,
    isSpoken: blanks === NO_BLANKS,
    interview: JSON.parse(row.interview ?? 'null') as Interview | null,
    interviewJson: row.interview,
  };
}

const columns = {
  id: true,
  questionId: true,
  blanks: true,
  paragraph: true,
  seconds: true,
  ticked: true,
  createdAt: true,
  mistakes: true,
  interview: true,
} as const;

/** Saves a filled template, and makes cards of its missed points. The client makes the `id`; saving it again changes nothing. */
export async function storeAttempt(
  userId: string,
  input: { id: string; questionId: string; blanks: Blanks; seconds: number },
  now: number,
): Promise<SaveResult> {
  const question = questionById(input.questionId);
  if (!question) return { kind: 'no-such-question' };
  const blanks = toJson(input.blanks);
  const { points, findings } = judgeTemplate(question, input.blanks);
  const db = await database();
  const kept = await db.attempt.upsert({
    where: { id: input.id },
    create: {
      id: input.id,
      userId,
      questionId: question.id,
      blanks,
      paragraph: assemble(input.blanks, question.words),
      seconds: input.seconds,
      ticked: JSON.stringify(question.points.flatMap(({ id }, at) => (points.includes(id) ? [at] : []))),
      mistakes: findings.filter(({ severity }) => severity === 'wrong').length,
      createdAt: new Date(now),
    },
    update: {},
    select: { userId: true, questionId: true, blanks: true },
  });
  const isSameAnswer = toJson(fromJson(kept.blanks)) === blanks;
  const same = kept.userId === userId && kept.questionId === question.id && isSameAnswer;
  if (!same) return { kind: 'id-taken' };
  const missed = question.points.map(({ id }) => id).filter((id) => !points.includes(id));
  await bringPointCards(userId, question.id, missed, input.id, now);
  return { kind: 'saved', id: input.id, questionId: question.id };
}

export async function attemptOf(userId: string, questionId: string, id: string): Promise<Attempt | null> {
  const db = await database();
  const row = await db.attempt.findFirst({ where: { id, userId, questionId }, select: columns });
  return row && fromRow(row);
}

/** The learner's latest attempts at one question or at all of them, newest first. */
export async function attemptsAt(userId: string, questionId?: string): Promise<readonly Attempt[]> {
  const db = await database();
  const rows = await db.attempt.findMany({
    where: { userId, ...(questionId !== undefined && { questionId }) },
    orderBy: [{ createdAt: 'desc' }, { id: 'asc' }],
    take: 20,
    select: columns,
  });
  return rows.map(fromRow);
}

export async function resultsByQuestion(userId: string): Promise<Readonly<Record<string, QuestionResult>>> {
  const db = await database();
  const rows = await db.attempt.findMany({
    where: { userId },
    select: { questionId: true, ticked: true, createdAt: true },
  });
  const found: Record<string, QuestionResult> = {};
  for (const row of rows) {
    const points = (JSON.parse(row.ticked) as number[]).length;
    const before = found[row.questionId];
    const best = Math.max(before?.best ?? 0, points);
    found[row.questionId] = {
      attempts: (before?.attempts ?? 0) + 1,
      best: best === 0 ? null : best,
      last: before && before.last > row.createdAt ? before.last : row.createdAt,
    };
  }
  return found;
}

/** Saves which points of the rubric the learner found in the answer, and replaces the earlier ticks. */
export async function storeTicks(userId: string, id: string, ticked: readonly number[]): Promise<TickResult> {
  const db = await database();
  const attempt = await db.attempt.findFirst({
    where: { id, userId, blanks: { not: NO_BLANKS } },
    select: { questionId: true },
  });
  if (!attempt) return { kind: 'no-such-attempt' };
  const points = questionById(attempt.questionId)?.points.length ?? 0;
  const known = [...new Set(ticked)].filter((at) => at < points).sort((a, b) => a - b);
  const { count } = await db.attempt.updateMany({ where: { id, userId }, data: { ticked: JSON.stringify(known) } });
  return count === 1 ? { kind: 'saved' } : { kind: 'no-such-attempt' };
}
