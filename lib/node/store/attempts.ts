// The table Attempt: saved answers to practice questions. The paragraph is stored, so an old attempt still reads the
// same after the template changes.

import {
  conversationOf,
  inCurrentFormat,
  isFormer,
  type StoredInterview,
} from '#lib/practice/interview/stored-format.ts';
import type { Score } from '#lib/practice/verdict/score.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import type { Attempt as AttemptRow } from './generated/client.ts';
import { byDialect, inMs } from './sql.ts';

export type DatedScore = Score & { readonly questionId: string; readonly at: Date };

/** A template's `level`, and its `choices` as a query. An older one has a key for each of its blanks. */
type StoredBlanks = Readonly<Record<string, unknown>>;

export type Attempt = DatedScore & {
  readonly id: string;
  readonly blanks: StoredBlanks;
  readonly paragraph: string;
  readonly seconds: number;
  /** Given in free words, and not in the template. */
  readonly isSpoken: boolean;
  readonly interview: StoredInterview | null;
  /** In place of the interview, if that has a former format. Only its stored score counts. */
  readonly transcript: StoredInterview | null;
};

export const isUnfinished = (attempt: Attempt): boolean => attempt.isSpoken && conversationOf(attempt)?.stage !== 'end';

/** The stored blanks of a spoken answer. */
const noBlanks = '{}';

function fromRow({ userId: _, blanks, ticked, createdAt, interview, ...row }: AttemptRow): Attempt {
  const stored = interview ? inCurrentFormat(JSON.parse(interview), row.mistakes !== null) : null;
  return {
    ...row,
    blanks: JSON.parse(blanks) as StoredBlanks,
    ticked: JSON.parse(ticked) as number[],
    at: createdAt,
    isSpoken: blanks === noBlanks,
    ...(stored && isFormer(stored) ? { interview: null, transcript: stored } : { interview: stored, transcript: null }),
  };
}

/** Also finds it by one of its `otherIds`. */
async function findById(owner: Owner, id: string): Promise<Attempt | null> {
  const { prisma, userId } = await connect(owner);
  const row = await prisma.attempt.findFirst({ where: { id, userId } });
  if (row) return fromRow(row);
  const merged = await prisma.attempt.findMany({ where: { userId, interview: { contains: '"otherIds":' } } });
  return merged.map(fromRow).find((one) => conversationOf(one)?.otherIds?.includes(id)) ?? null;
}

export async function findAttempt(owner: Owner, questionId: string, id: string): Promise<Attempt | null> {
  const attempt = await findById(owner, id);
  return attempt?.questionId === questionId ? attempt : null;
}

/** By id. */
export async function findAttempts(owner: Owner, ids: readonly string[]): Promise<ReadonlyMap<string, Attempt>> {
  const { prisma, userId } = await connect(owner);
  const rows = ids.length > 0 ? await prisma.attempt.findMany({ where: { id: { in: [...ids] }, userId } }) : [];
  return new Map(rows.map((row) => [row.id, fromRow(row)]));
}

/** The latest attempts at one question or at all of them, newest first. */
export async function listAttempts(owner: Owner, questionId?: string, take = 20): Promise<readonly Attempt[]> {
  const { prisma, userId } = await connect(owner);
  const where = { userId, ...(questionId !== undefined && { questionId }) };
  return (await prisma.attempt.findMany({ where, orderBy: [{ createdAt: 'desc' }, { id: 'asc' }], take })).map(fromRow);
}

/** Oldest first. */
export async function listAttemptsSince(owner: Owner, since: number): Promise<readonly Attempt[]> {
  const { prisma, userId } = await connect(owner);
  const where = { userId, createdAt: { gte: new Date(since) } };
  return (await prisma.attempt.findMany({ where, orderBy: { createdAt: 'asc' } })).map(fromRow);
}

export type ListedScore = DatedScore &
  Pick<Attempt, 'id' | 'isSpoken'> & { readonly untaught: readonly string[]; readonly isMock: boolean };

type ScoreRow = [
  id: string,
  questionId: string,
  ticked: string,
  mistakes: number | null,
  at: number,
  untaught: string | null,
  isMock: number,
  isSpoken: number,
];

/**
 * Prisma could only load and parse every whole interview, in each request that makes a plan. PostgreSQL refuses JSON
 * with some escapes, such as that of the character 0. The fields read here have none.
 */
const field = (name: string): string =>
  `(${byDialect('interview', `replace(interview, '\\u', '\\n')::json`)} ->> '${name}')`;
const isMock = `${field('mock')} IS NOT NULL`;
const selectScores = `SELECT id, questionId, ticked, mistakes, ${inMs('createdAt')},
  ${field('untaught')}, ${isMock}, blanks = '${noBlanks}'
  FROM Attempt WHERE userId = :userId ORDER BY createdAt, id`;

/** Of all attempts, oldest first. */
export async function listScores(owner: Owner): Promise<readonly ListedScore[]> {
  const { query, userId } = await connect(owner);
  return (await query<ScoreRow>(selectScores, { userId })).map(
    ([id, questionId, ticked, mistakes, at, untaught, mock, spoken]) => ({
      id,
      questionId,
      at: new Date(at),
      ticked: JSON.parse(ticked) as number[],
      mistakes,
      untaught: JSON.parse(untaught ?? '[]') as string[],
      isMock: mock === 1,
      isSpoken: spoken === 1,
    }),
  );
}

export async function findMock(owner: Owner, id: string): Promise<Attempt | null> {
  const attempt = await findById(owner, id);
  return attempt && conversationOf(attempt)?.mock ? attempt : null;
}

/** `blanks` is null for a spoken answer. */
type NewAttempt = Omit<Attempt, 'isSpoken' | 'blanks' | 'transcript'> & { readonly blanks: StoredBlanks | null };

/** Adding an id again changes nothing. False if the id belongs to another answer. */
export async function addAttempt(
  { prisma, userId }: Transaction,
  { blanks, at, ...attempt }: NewAttempt,
): Promise<boolean> {
  const create = {
    ...attempt,
    userId,
    blanks: blanks ? JSON.stringify(blanks) : noBlanks,
    ticked: JSON.stringify(attempt.ticked),
    interview: attempt.interview && JSON.stringify(attempt.interview),
    createdAt: at,
  };
  const row = await prisma.attempt.upsert({ where: { id: attempt.id }, create, update: {} });
  const isSame = blanks ? row.blanks === create.blanks : row.paragraph === attempt.paragraph;
  return isSame && row.userId === userId && row.questionId === attempt.questionId;
}

export async function updateAttempt(
  { prisma, userId }: Transaction,
  id: string,
  { blanks, interview, ticked, mistakes }: Partial<Pick<Attempt, 'blanks' | 'interview' | 'ticked' | 'mistakes'>>,
): Promise<void> {
  // `JSON.stringify` keeps undefined, and Prisma leaves such a column as it is.
  const data = {
    blanks: JSON.stringify(blanks),
    interview: JSON.stringify(interview),
    ticked: JSON.stringify(ticked),
    mistakes,
  };
  await prisma.attempt.updateMany({ where: { id, userId }, data });
}
