// Every row of one user, table by table, without secrets and with its JSON parsed.
import { listCardRanges } from '../card-states.ts';
import { connect } from '../database.ts';
import { eachMediaFile } from '../media.ts';
import { eachSlice, type UserRow, type UserTable } from './rows.ts';

export type ExportedRow = Readonly<Record<string, unknown>>;
/** The rows of a table come in parts, since some tables are large. */
type Parts = AsyncIterable<readonly ExportedRow[]> | Iterable<readonly ExportedRow[]>;

const rowsPerPart = 100;
const eventsPerPart = 1000;
const omit = { userId: true } as const;

function parsed<Stored extends ExportedRow>(rows: readonly Stored[], columns: (keyof Stored)[]): ExportedRow[] {
  return rows.map((row) => ({
    ...row,
    ...Object.fromEntries(columns.map((column) => [column, JSON.parse(String(row[column]))])),
  }));
}

async function* logParts(userId: string): AsyncGenerator<readonly ExportedRow[]> {
  const { prisma } = await connect(userId);
  const orderBy = [{ cardId: 'asc' as const }, { version: 'asc' as const }];
  for (const { first, last } of await listCardRanges(userId, eventsPerPart)) {
    const where = { userId, cardId: { gte: first, lte: last } };
    yield parsed(await prisma.reviewLog.findMany({ where, omit, orderBy }), ['memory']);
  }
}

async function* draftParts(userId: string): AsyncGenerator<readonly ExportedRow[]> {
  for await (const rows of eachSlice(userId, 'Draft', rowsPerPart))
    yield parsed(rows, ['value']).filter(({ value }) => value !== null);
}

async function* mediaParts(userId: string): AsyncGenerator<readonly ExportedRow[]> {
  for await (const { name, bytes } of eachMediaFile(userId))
    yield [{ name, bytes: Buffer.from(bytes).toString('base64') }];
}

export async function exportTables(
  userId: string,
): Promise<Readonly<Record<UserTable | 'User' | 'OAuthAccount', Parts>>> {
  const { prisma } = await connect(userId);
  const secrets = { passwordHash: true, sessionVersion: true, movesTo: true, resetHash: true, resetUntil: true };
  async function* parts<Name extends UserTable>(
    table: Name,
    ...json: (keyof UserRow<Name>)[]
  ): AsyncGenerator<ExportedRow[]> {
    for await (const rows of eachSlice(userId, table, rowsPerPart)) yield parsed(rows, json);
  }
  return {
    // A consent holds for this site alone.
    User: [await prisma.user.findMany({ where: { id: userId }, omit: { ...secrets, modelConsent: true } })],
    OAuthAccount: [await prisma.oAuthAccount.findMany({ where: { userId }, omit })],
    Plan: parts('Plan', 'kept', 'promised'),
    Evening: parts('Evening', 'steps'),
    LessonRead: parts('LessonRead'),
    Note: parts('Note'),
    QuizAnswer: parts('QuizAnswer', 'given'),
    Prediction: parts('Prediction'),
    LevelResult: parts('LevelResult'),
    ExerciseWork: parts('ExerciseWork'),
    Attempt: parts('Attempt', 'blanks', 'ticked', 'interview'),
    Draft: draftParts(userId),
    Fit: parts('Fit', 'weights'),
    OwnCard: parts('OwnCard', 'tags'),
    CardState: parts('CardState'),
    // After the states, so that it has every event that a state's version counts.
    ReviewLog: logParts(userId),
    Media: mediaParts(userId),
  };
}
