// Creates accounts. Signing up adds an e-mail and a password to the guest's own user, so no rows move. When a guest signs in to an account
// that exists, the guest's rows move to it, and the state of each card is folded again from both histories.
import 'server-only';
import { randomUUID } from 'node:crypto';
import { env } from '#lib/node/env.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { carryLogs } from '../cards/card-log.ts';
import { database, type Transaction } from '../db.ts';
import { storeReading } from '../lessons/reading.ts';
import { carryLevels } from '../levels/levels.ts';
import { carryPlan } from '../plan/plan.ts';
import { newVersion, type Session } from '../session/session.ts';
import { carryFit, carryWritings } from './carry.ts';
import { isTakenError } from './changes.ts';
import { hashPassword } from './password.ts';

type SignUpResult = ({ readonly kind: 'saved' } & Session) | { readonly kind: 'email-taken' | 'has-account' };

export const isSignUpOpen = (): boolean => env().SIGN_UP === 'open';

/** Adds e-mail and password to a guest, whose cookies end. Without a guest, it makes a new user. */
export async function signUp(guestId: string | null, email: string, password: string): Promise<SignUpResult> {
  const db = await database();
  const data = { email, passwordHash: await hashPassword(password) };
  try {
    return await db.$transaction(async (transaction): Promise<SignUpResult> => {
      if (guestId && !(await isGuest(transaction, guestId))) return { kind: 'has-account' };
      return { kind: 'saved', ...(await makeAccount(transaction, guestId, data)) };
    });
  } catch (error) {
    if (isTakenError(error)) return { kind: 'email-taken' };
    throw error;
  }
}

type NewAccount = Pick<Prisma.UserCreateInput, 'email' | 'passwordHash' | 'name'>;

async function makeAccount(db: Transaction, guestId: string | null, data: NewAccount): Promise<Session> {
  const { id, sessionVersion } = await (guestId
    ? db.user.update({ where: { id: guestId }, data: { ...data, sessionVersion: newVersion() } })
    : db.user.create({ data: { ...data, id: randomUUID() } }));
  return { userId: id, version: sessionVersion };
}

type Identity = { readonly provider: string; readonly providerAccountId: string };

export async function ownerOf({ provider, providerAccountId }: Identity): Promise<Session | null> {
  const db = await database();
  const user = await db.user.findFirst({ where: { accounts: { some: { provider, providerAccountId } } } });
  return user && { userId: user.id, version: user.sessionVersion };
}

/** Finds the user of a GitHub or Google identity: its owner, or else this browser's guest, or else a new user. */
export async function userOfOAuth(
  { name, ...identity }: Identity & { readonly name: string | null },
  currentUserId: string | null,
): Promise<Session> {
  const owner = await ownerOf(identity);
  if (owner) {
    if (currentUserId) await carryOver(currentUserId, owner.userId);
    return owner;
  }
  return (await database()).$transaction(async (transaction) => {
    // A guest gets the identity. A user who has an account does not: the identity gets a new user.
    const guestId = currentUserId !== null && (await isGuest(transaction, currentUserId)) ? currentUserId : null;
    const session = await makeAccount(transaction, guestId, { name });
    await transaction.oAuthAccount.create({ data: { ...identity, userId: session.userId } });
    return session;
  });
}

async function isGuest(db: Transaction, userId: string): Promise<boolean> {
  const user = await db.user.findUnique({
    where: { id: userId },
    select: { email: true, _count: { select: { accounts: true } } },
  });
  return user !== null && user.email === null && user._count.accounts === 0;
}

/** Moving thousands of reviews takes a second or two, and much longer on a slow machine. */
const carryOverLimits = { timeout: 60_000 };

/** Moves a guest's rows to an account and deletes the guest. Does nothing if the first user is not a guest. */
export async function carryOver(guestId: string, accountId: string): Promise<void> {
  const db = await database();
  if (guestId === accountId) return;
  await db.$transaction(async (transaction) => {
    if (!(await isGuest(transaction, guestId))) return;
    await carryWritings(transaction, guestId, accountId);
    await carryFit(transaction, guestId, accountId);
    await carryLogs(transaction, guestId, accountId);
    const move = { where: { userId: guestId }, data: { userId: accountId } };
    await transaction.quizAnswer.updateMany(move);
    await transaction.attempt.updateMany(move);
    await transaction.prediction.updateMany(move);
    for (const { slug, at } of await transaction.lessonRead.findMany({ where: { userId: guestId } })) {
      await storeReading(transaction, accountId, slug, at);
    }
    await carryLevels(transaction, guestId, accountId);
    await carryPlan(transaction, guestId, accountId);
    await transaction.user.delete({ where: { id: guestId } });
  }, carryOverLimits);
}
