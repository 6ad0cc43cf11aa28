// The user who sends the request. Every read and every write starts here.
import 'server-only';
import { createHash, randomUUID } from 'node:crypto';
import { cache } from 'react';
import { transact } from '#lib/node/store/database.ts';
import { findProfile, saveUser } from '#lib/node/store/users.ts';
import { findSurvivor } from '#lib/node/store/whole-user/departures.ts';
import { type ThisRequest, thisRequest } from '../request/this-request.ts';
import { mayBecomeGuest } from './limits.ts';
import {
  type DeviceSession,
  deviceId,
  renewSession,
  type Session,
  session,
  startSession,
  takeOverSession,
} from './session.ts';
import { hasOldSignOut, wasSignedOut } from './sign-outs.ts';

export type Viewer = {
  readonly id: string;
  readonly email: string | null;
  readonly name: string | null;
  readonly guest: boolean;
};

/**
 * Null if the user is deleted, or has ended this session. The session of a merged guest opens the guest who has their
 * work now, and never an account.
 */
export async function findViewer(of: (Session & Partial<DeviceSession>) | null): Promise<Viewer | null> {
  if (!of) return null;
  const user = await findProfile(of.userId, of.device);
  if (user) {
    const { sessionVersion, ...profile } = user;
    // A restore can turn an account back into the guest that it was. Its cookie is then the only way to that progress.
    if (sessionVersion === of.version || (sessionVersion === 0 && user.guest)) return { id: of.userId, ...profile };
  }
  const userId = await findSurvivor(of.userId);
  const survivor = userId === of.userId ? null : await findViewer({ ...of, userId, version: 0 });
  return survivor?.guest ? survivor : null;
}

const pinned = new WeakMap<ThisRequest, Viewer>();

/** For a request with many saves. If the session ended between two of them, the rest would go to a new guest. */
export const pinViewer = (request: ThisRequest, who: Viewer): void => void pinned.set(request, who);

/** The viewer of this request, or null for a visitor who has not saved anything yet. */
export const viewer = cache(async (): Promise<Viewer | null> => {
  const request = thisRequest();
  const who = (request && pinned.get(request)) ?? (await findViewer(await session()));
  // A page cannot set a cookie, but each page asks /api/me, which can.
  if (who && request?.canSetCookies) await takeOverSession();
  return who;
});

/** Fails the whole request, which the front answers with 429. The browser keeps its work, as after any failure. */
function refuseGuest(): never {
  const request = thisRequest();
  if (request) request.isLimited = true;
  const reason = `${request?.address} has made too many guests; see GUESTS_PER_HOUR.`;
  throw Object.assign(new Error(reason), { stack: reason });
}

const firstSessionOf = (userId: string): DeviceSession => ({ userId, version: 0, device: deviceId(userId) });

/** The key leads to its guest as long as their first cookie does. The id is a hash, since pages and exports show it. */
async function newGuestSession(): Promise<DeviceSession> {
  const key = thisRequest()?.guestKey;
  if (!key) return firstSessionOf(randomUUID());
  const first = firstSessionOf(createHash('sha256').update(key).digest('hex').slice(0, 32));
  const userId = await findSurvivor(first.userId);
  const isOpen = (await findProfile(userId))
    ? (await findViewer(first))?.guest && !(await hasOldSignOut(userId))
    : !(await wasSignedOut(first, Date.now()));
  return isOpen ? { ...first, userId } : firstSessionOf(randomUUID());
}

/** The viewer. A visitor becomes a guest when they first save something. */
export async function viewerOrGuest(): Promise<Viewer> {
  const known = await viewer();
  if (known) {
    await renewSession(await session(), Date.now());
    return known;
  }
  const { userId: id, version, device } = await newGuestSession();
  if (!(await findProfile(id))) {
    if (!(await mayBecomeGuest(Date.now()))) refuseGuest();
    await transact(id, (tx) => saveUser(tx));
  }
  await startSession(id, version, device);
  return { id, email: null, name: null, guest: true };
}
