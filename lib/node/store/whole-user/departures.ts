// Users on their way out: those being deleted, and guests whose rows are moving to an account. That takes many
// transactions, so the user's row says so, and the work can go on after a crash.
import { connect, database, type Owner, type Transaction } from '../database.ts';
import { findProfile, leavingVersion } from '../users.ts';

/** `movesTo` is the account that gets the user's rows; null if they are deleted. */
export type Departure = { readonly userId: string; readonly movesTo: string | null };

/** Ends all sessions and ways to sign in, and frees the e-mail and the identities. */
export async function beginDeparture({ prisma, userId }: Transaction, movesTo: string | null): Promise<void> {
  const secrets = { email: null, passwordHash: null, resetHash: null, resetUntil: null };
  await prisma.user.updateMany({
    where: { id: userId },
    data: { ...secrets, sessionVersion: leavingVersion, name: null, movesTo },
  });
  await prisma.oAuthAccount.deleteMany({ where: { userId } });
  // Guests who are still moving to this user follow them.
  if (movesTo) await prisma.user.updateMany({ where: { movesTo: userId }, data: { movesTo } });
}

export async function isMovingTo(owner: Owner, movesTo: string): Promise<boolean> {
  const { prisma, userId } = await connect(owner);
  return (await prisma.user.count({ where: { id: userId, sessionVersion: leavingVersion, movesTo } })) > 0;
}

/** Neither leaving nor gone. */
export const isStaying = async (owner: Owner): Promise<boolean> =>
  ((await findProfile(owner))?.sessionVersion ?? leavingVersion) !== leavingVersion;

export async function listDepartures(): Promise<readonly Departure[]> {
  const { prisma } = (await database()).reader;
  const users = await prisma.user.findMany({
    where: { sessionVersion: leavingVersion },
    select: { id: true, movesTo: true },
  });
  return users.map(({ id, movesTo }) => ({ userId: id, movesTo }));
}
