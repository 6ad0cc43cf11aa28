// The same few queries for every table of a user, to export, merge or delete all that they have.
import { connect, type Owner, type Transaction } from '../database.ts';
import type { Prisma } from '../generated/client.ts';
import { inChunks } from '../sql.ts';

type Stored = { [Name in Prisma.ModelName]: Prisma.TypeMap['model'][Name]['payload']['scalars'] };

/** Every model of the schema that has a `userId`, except for who may sign in. */
export type UserTable = Exclude<
  { [Name in Prisma.ModelName]: 'userId' extends keyof Stored[Name] ? Name : never }[Prisma.ModelName],
  'OAuthAccount'
>;
export type UserRow<Name extends UserTable> = Readonly<Omit<Stored[Name], 'userId'>>;
/** The rows that have one of these values in this column. */
export type Among<Name extends UserTable> = readonly [column: keyof UserRow<Name>, values: readonly unknown[]];

/** The column that tells a user's rows apart; null if there is only one row. */
const keys: { readonly [Name in UserTable]: keyof UserRow<Name> | null } = {
  Plan: null,
  Fit: null,
  Evening: 'date',
  LessonRead: 'slug',
  Note: 'about',
  QuizAnswer: 'id',
  Prediction: 'id',
  LevelResult: 'levelId',
  ExerciseWork: 'exerciseId',
  Attempt: 'id',
  Draft: 'id',
  OwnCard: 'id',
  CardState: 'cardId',
  ReviewLog: 'id',
  Media: 'name',
};

type Count = Promise<{ readonly count: number }>;
/** What Prisma's models have in common. Its own types cannot be indexed by a type parameter. */
type Model<Name extends UserTable> = {
  findMany(query: object): Promise<UserRow<Name>[]>;
  count(query: object): Promise<number>;
  createMany(query: object): Count;
  updateMany(query: object): Count;
  deleteMany(query: object): Count;
};

async function open<Name extends UserTable>(
  owner: Owner,
  table: Name,
  among?: Among<Name>,
): Promise<{ readonly model: Model<Name>; readonly where: object }> {
  const { prisma, userId } = await connect(owner);
  const name = (table[0]!.toLowerCase() + table.slice(1)) as Uncapitalize<UserTable>;
  return { model: prisma[name] as never, where: { userId, ...(among && { [among[0]]: { in: among[1] } }) } };
}

function amongRows<Name extends UserTable>(table: Name, rows: readonly UserRow<Name>[]): Among<Name> | undefined {
  const key = keys[table];
  return key ? [key, rows.map((row) => row[key])] : undefined;
}

const omit = { userId: true };

export async function findRows<Name extends UserTable>(
  owner: Owner,
  table: Name,
  among?: Among<Name>,
): Promise<readonly UserRow<Name>[]> {
  const { model, where } = await open(owner, table, among);
  return model.findMany({ where, omit });
}

/** In no order, so that the database need not sort the table. */
export async function findSomeRows<Name extends UserTable>(
  owner: Owner,
  table: Name,
  take: number,
): Promise<readonly UserRow<Name>[]> {
  const { model, where } = await open(owner, table);
  return model.findMany({ where, omit, take });
}

/** All rows in the order of their keys, `size` at a time. */
export async function* eachSlice<Name extends UserTable>(
  userId: string,
  table: Name,
  size: number,
): AsyncGenerator<readonly UserRow<Name>[]> {
  const { model, where } = await open(userId, table);
  const key: keyof UserRow<Name> | null = keys[table];
  if (!key) return yield model.findMany({ where, omit });
  for (let after = {}; ;) {
    const rows = await model.findMany({ where: { ...where, ...after }, omit, orderBy: { [key]: 'asc' }, take: size });
    yield rows;
    if (rows.length < size) return;
    after = { [key]: { gt: rows.at(-1)![key] } };
  }
}

export async function countRows(owner: Owner, table: UserTable): Promise<number> {
  const { model, where } = await open(owner, table);
  return model.count({ where });
}

export async function deleteRows<Name extends UserTable>(
  tx: Transaction,
  table: Name,
  rows: readonly UserRow<Name>[],
): Promise<void> {
  for (const some of inChunks(rows)) {
    const { model, where } = await open(tx, table, amongRows(table, some));
    await model.deleteMany({ where });
  }
}

/** Returns how many it deleted. */
export async function deleteSomeRows(tx: Transaction, table: UserTable, limit: number): Promise<number> {
  const { model, where } = await open(tx, table);
  return (await model.deleteMany({ where, limit })).count;
}

/** Replaces the rows that have the same keys. */
export async function saveRows<Name extends UserTable>(
  tx: Transaction,
  table: Name,
  rows: readonly UserRow<Name>[],
): Promise<void> {
  await deleteRows(tx, table, rows);
  const { model } = await open(tx, table);
  if (rows.length > 0) await model.createMany({ data: rows.map((row) => ({ ...row, userId: tx.userId })) });
}

/** The other user must have no rows with the same keys. */
export async function moveRows<Name extends UserTable>(
  from: Transaction,
  to: Transaction,
  table: Name,
  among: Among<Name>,
): Promise<void> {
  const { model, where } = await open(from, table, among);
  if (among[1].length > 0) await model.updateMany({ where, data: { userId: to.userId } });
}
