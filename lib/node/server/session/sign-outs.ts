// Tells a session that the learner ended from one that was lost. A restore or a new password also ends a cookie, but
// must not delete drafts.
import 'server-only';
import { findSurvivor, listMergedGuests } from '#lib/node/store/whole-user/departures.ts';
import { listDevices } from '#lib/node/store/whole-user/devices.ts';
import { type DeviceSession, isOldDevice, type Session, sessionSeconds } from './session.ts';
import { makeThrottle } from './throttle.ts';

/** The table of limits outlives a deleted user, and holds only hashes. */
const signOuts = makeThrottle(sessionSeconds * 1000);
const keyOf = ({ userId, version }: Session): string => `sign-out of ${userId} ${version}`;

/** For all devices, also those that still know the user as a guest. */
export async function noteSignOut(ended: Session, now: number): Promise<void> {
  const guests = [ended.userId, ...(await listMergedGuests(ended.userId))].map((userId) => ({ userId, version: 0 }));
  for (const key of new Set([ended, ...guests].map(keyOf))) await signOuts.take(key, 1, now);
}

async function listSignedOut(userId: string): Promise<readonly string[]> {
  return (await listDevices(await findSurvivor(userId))).filter((one) => one.isSignedOut).map(({ id }) => id);
}

export const wasSignedOut = async (ended: DeviceSession, now: number): Promise<boolean> =>
  (await signOuts.isFull(keyOf(ended), 1, now)) || (await listSignedOut(ended.userId)).includes(ended.device);

/** A proof or a guest key of an earlier release may belong to any device of that time, so each of them ends it. */
export const hasOldSignOut = async (userId: string): Promise<boolean> =>
  (await listSignedOut(userId)).some(isOldDevice);
