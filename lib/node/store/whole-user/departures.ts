// Users on their way out: those being deleted, and guests whose rows are moving to an account. That takes many
// transactions, so the user's row says so, and the work can go on after a crash. The table MergedGuest then keeps
// where a guest went.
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
  if (!movesTo) return;
  // Guests who are still moving to this user follow them, as do those who have arrived, and all their devices.
  await prisma.user.updateMany({ where: { movesTo: userId }, data: { movesTo } });
  const handOver = { where: { ownerId: userId }, data: { ownerId: movesTo } };
  await prisma.device.updateMany(handOver);
  await prisma.mergedGuest.updateMany(handOver);
  // During an update, the release before can make a merged guest again from their key.
  await prisma.mergedGuest.deleteMany({ where: { id: { in: [userId, movesTo] } } });
  await prisma.mergedGuest.create({ data: { id: userId, ownerId: movesTo } });
}

/** The id of the user who has this user's work now: the same id, unless they were merged. */
export async function findSurvivor(id: string): Promise<string> {
  const { prisma } = await connect(id);
  return (await prisma.mergedGuest.findFirst({ where: { id } }))?.ownerId ?? id;
}

export async function listMergedGuests(ownerId: string): Promise<readonly string[]> {
  const { prisma } = await connect(ownerId);
  return (await prisma.mergedGuest.findMany({ where: { ownerId } })).map(({ id }) => id);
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
