// The user who sends the request. Every read and every write starts here.
import 'server-only';
import { createHash, randomUUID } from 'node:crypto';
import { cache } from 'react';
import { transact } from '#lib/node/store/database.ts';
import { findProfile, saveUser } from '#lib/node/store/users.ts';
import { thisRequest } from '../request/this-request.ts';
import { mayBecomeGuest } from './limits.ts';
import { renewSession, type Session, session, startSession, takeOverSession } from './session.ts';
import { wasSignedOut } from './sign-outs.ts';

export type Viewer = {
  readonly id: string;
  readonly email: string | null;
  readonly name: string | null;
  readonly guest: boolean;
};

/** Null if the user is deleted, or has ended this session. */
export async function findViewer(of: Session | null): Promise<Viewer | null> {
  const user = of && (await findProfile(of.userId));
  if (!of || !user) return null;
  const { sessionVersion, ...profile } = user;
  // A restore can turn an account back into the guest that it was. Its cookie is then the only way to that progress.
  const isCurrent = sessionVersion === of.version || (sessionVersion === 0 && user.guest);
  return isCurrent ? { id: of.userId, ...profile } : null;
}

/** The viewer of this request, or null for a visitor who has not saved anything yet. */
export const viewer = cache(async (): Promise<Viewer | null> => {
  const who = await findViewer(await session());
  // A page cannot set a cookie, but each page asks /api/me, which can.
  if (who && thisRequest()?.canSetCookies) await takeOverSession();
  return who;
});

/** Fails the whole request, which the front answers with 429. The browser keeps its work, as after any failure. */
function refuseGuest(): never {
  const request = thisRequest();
  if (request) request.isLimited = true;
  const reason = `${request?.address} has made too many guests; see GUESTS_PER_HOUR.`;
  throw Object.assign(new Error(reason), { stack: reason });
}

/** The key leads to its guest until that guest signs up or out. The id is a hash, since pages and exports show it. */
async function newGuestId(): Promise<string> {
  const key = thisRequest()?.guestKey;
  const id = key ? createHash('sha256').update(key).digest('hex').slice(0, 32) : randomUUID();
  const user = await findProfile(id);
  const isOpen = user
    ? user.guest && user.sessionVersion === 0
    : !(await wasSignedOut({ userId: id, version: 0 }, Date.now()));
  return isOpen ? id : randomUUID();
}

/** The viewer. A visitor becomes a guest when they first save something. */
export async function viewerOrGuest(): Promise<Viewer> {
  const known = await viewer();
  if (known) {
    await renewSession(await session(), Date.now());
    return known;
  }
  const id = await newGuestId();
  if (!(await findProfile(id))) {
    if (!(await mayBecomeGuest(Date.now()))) refuseGuest();
    await transact(id, (tx) => saveUser(tx));
  }
  await startSession(id);
  return { id, email: null, name: null, guest: true };
}
