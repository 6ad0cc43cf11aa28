// Every row of one user, table by table, without secrets and with its JSON parsed.
import { setImmediate } from 'node:timers/promises';
import { listCardRanges } from './card-states.ts';
import { connect } from './database.ts';
import { eachMediaFile } from './media.ts';

export type ExportedRow = Readonly<Record<string, unknown>>;
/** The rows of a table come in parts, since some tables are large. */
type Parts = AsyncIterable<readonly ExportedRow[]> | Iterable<readonly ExportedRow[]>;

const rowsPerPart = 1000;
const omit = { userId: true } as const;

function parsed<Row extends ExportedRow>(rows: readonly Row[], ...columns: (keyof Row)[]): readonly ExportedRow[] {
  return rows.map((row) => ({
    ...row,
    ...Object.fromEntries(columns.map((column) => [column, JSON.parse(String(row[column]))])),
  }));
}

async function* ownCardParts(userId: string): AsyncGenerator<readonly ExportedRow[]> {
  const { prisma } = await connect(userId);
  for (let after: string | undefined = ''; after !== undefined; ) {
    const where: { userId: string; id: { gt: string } } = { userId, id: { gt: after } };
    const rows = await prisma.ownCard.findMany({ where, omit, orderBy: { id: 'asc' }, take: rowsPerPart });
    yield parsed(rows, 'tags');
    after = rows.at(-1)?.id;
  }
}

type InRange = { where: { userId: string; cardId: { gte: string; lte: string } }; omit: typeof omit };

async function* cardParts(
  userId: string,
  read: (range: InRange) => Promise<readonly ExportedRow[]>,
): AsyncGenerator<readonly ExportedRow[]> {
  for (const { first, last } of await listCardRanges(userId, rowsPerPart)) {
    yield read({ where: { userId, cardId: { gte: first, lte: last } }, omit });
    await setImmediate();
  }
}

async function* mediaParts(userId: string): AsyncGenerator<readonly ExportedRow[]> {
  for await (const { name, bytes } of eachMediaFile(userId))
    yield [{ name, bytes: Buffer.from(bytes).toString('base64') }];
}

export async function exportTables(userId: string): Promise<Readonly<Record<string, Parts>>> {
  const { prisma } = await connect(userId);
  const own = { where: { userId }, omit };
  const secrets = { passwordHash: true, sessionVersion: true, resetHash: true, resetUntil: true };
  return {
    User: [await prisma.user.findMany({ where: { id: userId }, omit: secrets })],
    OAuthAccount: [await prisma.oAuthAccount.findMany(own)],
    Plan: [parsed(await prisma.plan.findMany(own), 'kept')],
    Evening: [parsed(await prisma.evening.findMany(own), 'steps')],
    LessonRead: [await prisma.lessonRead.findMany(own)],
    Note: [await prisma.note.findMany(own)],
    QuizAnswer: [parsed(await prisma.quizAnswer.findMany(own), 'given')],
    Prediction: [await prisma.prediction.findMany(own)],
    LevelResult: [await prisma.levelResult.findMany(own)],
    ExerciseWork: [await prisma.exerciseWork.findMany(own)],
    Attempt: [parsed(await prisma.attempt.findMany(own), 'blanks', 'ticked', 'interview')],
    Fit: [parsed(await prisma.fit.findMany(own), 'weights')],
    OwnCard: ownCardParts(userId),
    CardState: cardParts(userId, (range) => prisma.cardState.findMany(range)),
    // After the states, so that it has every event that a state's version counts.
    ReviewLog: cardParts(userId, async (range) => parsed(await prisma.reviewLog.findMany(range), 'memory')),
    Media: mediaParts(userId),
  };
}
