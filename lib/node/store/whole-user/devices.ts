// The table Device: the browsers that share a guest, and those of any user that have signed out.
import { connect, type Owner, type Transaction } from '../database.ts';
import type { Device } from '../generated/client.ts';

export async function listDevices(owner: Owner): Promise<readonly Device[]> {
  const { prisma, userId: ownerId } = await connect(owner);
  return prisma.device.findMany({ where: { ownerId } });
}

/** A device that has signed out stays signed out. */
export async function saveDevice(
  { prisma, userId: ownerId }: Transaction,
  id: string,
  change: { readonly isSignedOut?: true } = {},
): Promise<void> {
  await prisma.device.upsert({ where: { id }, create: { id, ownerId, ...change }, update: { ownerId, ...change } });
}
