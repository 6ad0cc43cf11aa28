// Everything that a user has stored, as one JSON file: the rows of each table under its name, one on a line.
import 'server-only';
import { type Database, database, type Transaction } from './db.ts';
import { eachMediaFile } from './export-media.ts';

/** Raise this when a table or column is renamed, removed or changes its meaning. */
const formatVersion = 1;

type Row = Readonly<Record<string, unknown>>;
type Tables = Readonly<Record<string, readonly Row[]>>;

/** Parses the columns that hold JSON. */
function parsed<Stored extends Row>(rows: readonly Stored[], ...columns: (keyof Stored)[]): readonly Row[] {
  return rows.map((row) => ({
    ...row,
    ...Object.fromEntries(columns.map((column) => [column, JSON.parse(String(row[column]))])),
  }));
}

async function tablesOf(db: Transaction, userId: string): Promise<Tables> {
  const own = { where: { userId }, omit: { userId: true } } as const;
  return {
    User: await db.user.findMany({ where: { id: userId }, omit: { passwordHash: true } }),
    OAuthAccount: await db.oAuthAccount.findMany(own),
    Plan: parsed(await db.plan.findMany(own), 'kept'),
    Evening: parsed(await db.evening.findMany(own), 'steps'),
    LessonRead: await db.lessonRead.findMany(own),
    Note: await db.note.findMany(own),
    QuizAnswer: parsed(await db.quizAnswer.findMany(own), 'given'),
    Prediction: await db.prediction.findMany(own),
    LevelResult: await db.levelResult.findMany(own),
    Attempt: parsed(await db.attempt.findMany(own), 'blanks', 'ticked', 'interview'),
    Fit: parsed(await db.fit.findMany(own), 'weights'),
    OwnCard: parsed(await db.ownCard.findMany(own), 'tags'),
    CardState: await db.cardState.findMany(own),
    ReviewLog: parsed(await db.reviewLog.findMany({ ...own, orderBy: { at: 'asc' } }), 'memory'),
  };
}

const line = (row: Row): string => `\n  ${JSON.stringify(row)}`;

async function* piecesOf(db: Database, userId: string, tables: Tables, now: number): AsyncGenerator<string> {
  yield `{"format":"fencepost","version":${formatVersion},"exportedAt":"${new Date(now).toISOString()}","tables":{\n`;
  for (const [name, rows] of Object.entries(tables)) yield `"${name}":[${rows.map(line).join(',')}],\n`;
  yield '"Media":[';
  let comma = '';
  for await (const { name, bytes } of eachMediaFile(db, userId)) {
    yield comma + line({ name, bytes: Buffer.from(bytes).toString('base64') });
    comma = ',';
  }
  yield ']\n}}\n';
}

export async function dataFile(userId: string, now: number): Promise<AsyncIterable<string>> {
  const db = await database();
  // In one transaction, so that each card's state agrees with its log.
  const tables = await db.$transaction((transaction) => tablesOf(transaction, userId));
  return piecesOf(db, userId, tables, now);
}
