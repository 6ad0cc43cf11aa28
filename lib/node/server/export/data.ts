// Everything that a user has stored, as one JSON file: the rows of each table under its name, one on a line.
import 'server-only';
import type { OwnCard } from '#prisma/generated/client.ts';
import { cardRanges } from '../cards/stats/log.ts';
import { type Database, database } from '../db.ts';
import { eachMediaFile } from './media.ts';

/** Raise this when a table or column is renamed, removed or changes its meaning. */
const formatVersion = 1;

type Row = Readonly<Record<string, unknown>>;
type Parts = AsyncIterable<readonly Row[]>;
type Tables = Readonly<Record<string, readonly Row[]>>;

/** Parses the columns that hold JSON. */
function parsed<Stored extends Row>(rows: readonly Stored[], ...columns: (keyof Stored)[]): readonly Row[] {
  return rows.map((row) => ({
    ...row,
    ...Object.fromEntries(columns.map((column) => [column, JSON.parse(String(row[column]))])),
  }));
}

const omit = { userId: true } as const;

async function smallTables(db: Database, userId: string): Promise<Tables> {
  const own = { where: { userId }, omit };
  return {
    User: await db.user.findMany({
      where: { id: userId },
      omit: { passwordHash: true, sessionVersion: true, resetHash: true, resetUntil: true },
    }),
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
  };
}

const rowsPerPart = 1000;

async function* ownCardRows(db: Database, userId: string): Parts {
  for (let after: string | undefined = ''; after !== undefined; ) {
    const rows: Omit<OwnCard, 'userId'>[] = await db.ownCard.findMany({
      where: { userId, id: { gt: after } },
      omit,
      orderBy: { id: 'asc' },
      take: rowsPerPart,
    });
    yield parsed(rows, 'tags');
    after = rows.at(-1)?.id;
  }
}

async function* stateRows(db: Database, userId: string): Parts {
  for await (const cardId of cardRanges(db, userId, rowsPerPart)) {
    yield db.cardState.findMany({ where: { userId, cardId }, omit });
  }
}

async function* logRows(db: Database, userId: string): Parts {
  for await (const cardId of cardRanges(db, userId, rowsPerPart)) {
    yield parsed(await db.reviewLog.findMany({ where: { userId, cardId }, omit }), 'memory');
  }
}

async function* mediaRows(db: Database, userId: string): Parts {
  for await (const { name, bytes } of eachMediaFile(db, userId)) {
    yield [{ name, bytes: Buffer.from(bytes).toString('base64') }];
  }
}

/** Read in parts. The log comes after the states, so it has every event that a state's version counts. */
const largeTables = { OwnCard: ownCardRows, CardState: stateRows, ReviewLog: logRows, Media: mediaRows };

const linesOf = (rows: readonly Row[]): string => rows.map((row) => `\n  ${JSON.stringify(row)}`).join();

async function* piecesOf(db: Database, userId: string, small: Tables, now: number): AsyncGenerator<string> {
  yield `{"format":"fencepost","version":${formatVersion},"exportedAt":"${new Date(now).toISOString()}","tables":{\n`;
  yield Object.entries(small)
    .map(([name, rows]) => `"${name}":[${linesOf(rows)}]`)
    .join(',\n');
  for (const [name, partsOf] of Object.entries(largeTables)) {
    yield `,\n"${name}":[`;
    let comma = '';
    for await (const rows of partsOf(db, userId)) {
      if (rows.length === 0) continue;
      yield comma + linesOf(rows);
      comma = ',';
    }
    yield ']';
  }
  yield '\n}}\n';
}

export async function dataFile(userId: string, now: number): Promise<AsyncIterable<string>> {
  const db = await database();
  return piecesOf(db, userId, await smallTables(db, userId), now);
}
