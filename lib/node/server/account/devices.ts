// How one device joins a user, and leaves them alone. Another device may merge that user at any moment.
import 'server-only';
import { type Transaction, transact } from '#lib/node/store/database.ts';
import { isStaying } from '#lib/node/store/whole-user/departures.ts';
import { listDevices, saveDevice } from '#lib/node/store/whole-user/devices.ts';
import type { GuestWarning } from '#lib/sync/me.ts';
import { type DeviceSession, session, startSession } from '../session/session.ts';
import { findViewer, type Viewer } from '../session/viewer.ts';
import { mergeGuest } from './merge-guest.ts';

/** A transaction of the user whom the session opens. Null if it has ended. */
async function transactFor<Result>(
  current: DeviceSession,
  work: (tx: Transaction, who: Viewer) => Promise<Result>,
): Promise<Result | null> {
  const who = await findViewer(current);
  if (!who) return null;
  const done = await transact(who.id, async (tx) => (await isStaying(tx)) && { result: await work(tx, who) });
  return done ? done.result : transactFor(current, work);
}

/** Gives this browser the session, and adds its guest's work. Null if that session has ended. */
export async function joinSession(opens: DeviceSession, { keepsPlan = false } = {}): Promise<Viewer | null> {
  const own = await findViewer(await session());
  const learner = await findViewer(opens);
  if (!learner) return null;
  await mergeGuest(own?.id ?? null, learner.id, { keepsPlan });
  // The merge does nothing if one of the two has left meanwhile, so look again.
  if (own?.guest && own.id !== learner.id) return joinSession(opens, { keepsPlan });
  await startSession(learner.id, opens.version, opens.device);
  return learner;
}

/** Only for a device that has shown its cookie. One whose reply was lost would count without having a way in. */
export async function countDevice(current: DeviceSession): Promise<void> {
  await transactFor(current, (tx) => saveDevice(tx, current.device));
}

/**
 * Ends the device's cookies, proof and codes, or returns the warning that a guest has to see first. It deletes no work,
 * since the guest may have a device that was never counted.
 */
export function signOutDevice(current: DeviceSession, seen: GuestWarning | null): Promise<GuestWarning | null> {
  return transactFor(current, async (tx, who) => {
    if (who.guest && seen !== 'last-device') {
      const hasOther = (await listDevices(tx)).some(({ id, isSignedOut }) => id !== current.device && !isSignedOut);
      const warning = hasOther ? 'other-device' : 'last-device';
      if (warning !== seen) return warning;
    }
    await saveDevice(tx, current.device, { isSignedOut: true });
    return null;
  });
}
