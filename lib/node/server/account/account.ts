// Signing up and signing in. Signing up adds an e-mail and a password to the guest's own user, so no rows move. When a guest signs in to an
// account that exists, the guest's rows move to it, and the state of each card is folded again from both histories.
import 'server-only';
import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import { carryLogs } from '../card-log.ts';
import { database, type Transaction } from '../db.ts';
import { carryLevels } from '../levels.ts';
import { carryPlan } from '../plan.ts';
import { storeReading } from '../reading.ts';
import { carryFit, carryWritings } from './carry.ts';
import { hashPassword, verifyPassword } from './password.ts';
import { clearTries, isThrottled, recordTry } from './throttle.ts';

export const emailSchema = z
  .string()
  .trim()
  .toLowerCase()
  .max(254, 'That e-mail address is too long.')
  .pipe(z.email('That is not an e-mail address.'));

export const longestPassword = 200;

export const passwordSchema = z
  .string()
  .min(10, 'Use at least 10 characters.')
  .max(longestPassword, `Use at most ${longestPassword} characters.`);

type SignUpResult = { readonly kind: 'saved' } | { readonly kind: 'email-taken' } | { readonly kind: 'has-account' };

/** Lets the sign-up form refuse an e-mail before it creates a guest for a new visitor. */
export async function isEmailTaken(email: string): Promise<boolean> {
  const db = await database();
  return (await db.user.findUnique({ where: { email }, select: { id: true } })) !== null;
}

/** Adds e-mail and password to a user who has none. */
export async function signUp(userId: string, email: string, password: string): Promise<SignUpResult> {
  const db = await database();
  const passwordHash = await hashPassword(password);
  try {
    const { count } = await db.user.updateMany({ where: { id: userId, email: null }, data: { email, passwordHash } });
    return count === 1 ? { kind: 'saved' } : { kind: 'has-account' };
  } catch (error) {
    if ((error as { code?: string }).code === 'P2002') return { kind: 'email-taken' };
    throw error;
  }
}

type SignInResult =
  | { readonly kind: 'signed-in'; readonly userId: string; readonly email: string }
  | { readonly kind: 'wrong' }
  | { readonly kind: 'throttled' };

/** Checks e-mail and password. Does not say which of the two was wrong. */
export async function checkPassword(email: string, password: string, now: number): Promise<SignInResult> {
  if (isThrottled(email, now)) return { kind: 'throttled' };
  recordTry(email, now);
  const db = await database();
  const user = await db.user.findUnique({ where: { email }, select: { id: true, passwordHash: true } });
  if (await verifyPassword(password, user?.passwordHash ?? null)) {
    clearTries(email);
    return { kind: 'signed-in', userId: user?.id ?? '', email };
  }
  return { kind: 'wrong' };
}

/** Finds the user of a GitHub or Google identity: its owner, or else this browser's guest, or else a new user. */
export async function userOfOAuth(
  identity: { readonly provider: string; readonly providerAccountId: string; readonly name: string | null },
  currentUserId: string | null,
): Promise<string> {
  const db = await database();
  const { provider, providerAccountId, name } = identity;
  const key = { provider_providerAccountId: { provider, providerAccountId } };
  const owner = await db.oAuthAccount.findUnique({ where: key, select: { userId: true } });
  if (owner) {
    if (currentUserId) await carryOver(currentUserId, owner.userId);
    return owner.userId;
  }
  return db.$transaction(async (transaction) => {
    // A guest gets the identity. A user who has an account does not: the identity gets a new user.
    const takesIdentity = currentUserId !== null && (await isGuest(transaction, currentUserId));
    const guest = takesIdentity ? await transaction.user.findUnique({ where: { id: currentUserId } }) : null;
    const user = guest ?? (await transaction.user.create({ data: { id: randomUUID(), name } }));
    if (!user.name && name) await transaction.user.update({ where: { id: user.id }, data: { name } });
    await transaction.oAuthAccount.create({ data: { provider, providerAccountId, userId: user.id } });
    return user.id;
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
