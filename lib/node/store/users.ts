// The table User: guests and accounts.
import { connect, database, type Owner, type Transaction } from './database.ts';
import type { Prisma, User } from './generated/client.ts';

export type Login = Pick<User, 'id' | 'email' | 'passwordHash' | 'sessionVersion'>;
export type UserChange = Partial<Omit<User, 'id' | 'createdAt'>>;
export type Profile = Pick<User, 'email' | 'name' | 'sessionVersion'> & { readonly guest: boolean };

/** The session version of a user who is being deleted or merged. No cookie has it. */
export const leavingVersion = -1;

const selectProfile = `SELECT email, name, sessionVersion,
  email IS NULL AND sessionVersion <> ${leavingVersion}
  AND NOT EXISTS (SELECT 1 FROM OAuthAccount WHERE userId = :userId) FROM User WHERE id = :userId
  AND NOT EXISTS (SELECT 1 FROM Device WHERE Device.id = :device AND isSignedOut)`;

/** Null for a `device` that has signed out. Raw SQL, since every request waits for it, and it is only one query. */
export async function findProfile(owner: Owner, device = ''): Promise<Profile | null> {
  const { query, userId } = await connect(owner);
  const [row] = await query<[string | null, string | null, number, number]>(selectProfile, { userId, device });
  return row ? { email: row[0], name: row[1], sessionVersion: row[2], guest: row[3] === 1 } : null;
}

async function findLogin(where: Prisma.UserWhereInput): Promise<Login | null> {
  const select = { id: true, email: true, passwordHash: true, sessionVersion: true };
  return (await database()).reader.prisma.user.findFirst({ where, select });
}

export const findLoginByEmail = (email: string): Promise<Login | null> => findLogin({ email });

export const findLoginByReset = (resetHash: string, now: number): Promise<Login | null> =>
  findLogin({ resetHash, resetUntil: { gt: new Date(now) } });

export const findLoginByIdentity = (provider: string, providerAccountId: string): Promise<Login | null> =>
  findLogin({ accounts: { some: { provider, providerAccountId } } });

export const hasResetHash = async ({ prisma, userId: id }: Transaction, resetHash: string): Promise<boolean> =>
  (await prisma.user.count({ where: { id, resetHash } })) > 0;

/** Changes the user, or creates one. */
export async function saveUser({ prisma, userId: id }: Transaction, change: UserChange = {}): Promise<void> {
  await prisma.user.upsert({ where: { id }, create: { id, ...change }, update: change, select: { id: true } });
}

/** Null if the user has not chosen for this model. */
export async function findConsent(owner: Owner, modelId: string): Promise<boolean | null> {
  const { prisma, userId: id } = await connect(owner);
  const user = await prisma.user.findFirst({ where: { id }, select: { modelConsent: true } });
  const [choice, chosenFor] = user?.modelConsent?.split(' ') ?? [];
  return chosenFor === modelId ? choice === 'yes' : null;
}

export async function updateConsent(
  { prisma, userId: id }: Transaction,
  modelId: string,
  isAllowed: boolean,
): Promise<void> {
  await prisma.user.updateMany({ where: { id }, data: { modelConsent: `${isAllowed ? 'yes' : 'no'} ${modelId}` } });
}

/** A guest's refusal goes with their answers. Their consent does not replace the account's own choice. */
export async function moveConsent(guest: Transaction, { prisma, userId: id }: Transaction): Promise<void> {
  const data = await guest.prisma.user.findFirst({ where: { id: guest.userId }, select: { modelConsent: true } });
  if (!data?.modelConsent) return;
  await prisma.user.updateMany({
    where: { id, ...(data.modelConsent.startsWith('yes') && { modelConsent: null }) },
    data,
  });
}

/** Whether saving failed because another user has that e-mail or identity. */
export const isUniqueViolation = (error: unknown): boolean => (error as { code?: string }).code === 'P2002';

/** Every table refers to its user with ON DELETE CASCADE. */
export async function deleteUser({ prisma, userId }: Transaction): Promise<void> {
  await prisma.user.deleteMany({ where: { id: userId } });
}

/** Locks a second user's row, and returns the right to write their rows in the same transaction. */
export async function lockOtherUser(tx: Transaction, userId: string): Promise<Transaction> {
  await tx.prisma.user.updateMany({ where: { id: userId }, data: { sessionVersion: { increment: 0 } } });
  return { ...tx, userId };
}

const none = { none: {} };
/** Every guest has a device, and any transaction leaves a mark. */
type WorkRelation = Exclude<keyof Prisma.UserInclude, '_count' | 'devices' | 'lastWrites'>;
/** The type asks for every table that belongs to a user. */
const hasNoRows: Required<Pick<Prisma.UserWhereInput, WorkRelation>> = {
  accounts: none,
  attempts: none,
  cardStates: none,
  drafts: none,
  evenings: none,
  exerciseWork: none,
  fit: null,
  lessonsRead: none,
  levelResults: none,
  media: none,
  mergedGuests: none,
  notes: none,
  ownCards: none,
  plan: null,
  predictions: none,
  quizAnswers: none,
  reviewLogs: none,
};

export async function listEmptyGuests(createdBefore: number): Promise<readonly string[]> {
  const where = {
    email: null,
    sessionVersion: { not: leavingVersion },
    createdAt: { lt: new Date(createdBefore) },
    ...hasNoRows,
  };
  return (await (await database()).reader.prisma.user.findMany({ where, select: { id: true } })).map(({ id }) => id);
}

/** Returns 1, or 0 if the guest has saved something meanwhile. */
export async function deleteEmptyGuest({ prisma, userId }: Transaction): Promise<number> {
  return (await prisma.user.deleteMany({ where: { id: userId, email: null, ...hasNoRows } })).count;
}
