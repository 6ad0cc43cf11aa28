// The user who sends the request. Every read and every write starts here.
import 'server-only';
import { randomUUID } from 'node:crypto';
import { cache } from 'react';
import { database } from '../db.ts';
import { reader } from '../reader.ts';
import { thisRequest } from '../request/this-request.ts';
import { mayBecomeGuest } from './limits.ts';
import { renewSession, type Session, session, startSession } from './session.ts';

export type Viewer = {
  readonly id: string;
  readonly email: string | null;
  readonly name: string | null;
  readonly guest: boolean;
};

/** A restore can turn an account back into the guest that it was. The account's cookie is then the only way to that progress. */
const selectUser = `SELECT email, name, (SELECT count(*) FROM OAuthAccount WHERE userId = :id) AS accounts FROM User
  WHERE id = :id AND (sessionVersion = :version OR (sessionVersion = 0 AND email IS NULL AND accounts = 0))`;

/** Null if the user is deleted, or has ended this session. */
export async function userOf(of: Session | null): Promise<Viewer | null> {
  if (!of) return null;
  const { userId: id, version } = of;
  const [user] = (await reader())<[string | null, string | null, number]>(selectUser, { id, version });
  if (!user) return null;
  const [email, name, accounts] = user;
  return { id, email, name, guest: email === null && accounts === 0 };
}

/** The viewer of this request, or null for a visitor who has not saved anything yet. */
export const viewer = cache(async (): Promise<Viewer | null> => userOf(await session()));

/** Fails the whole request, which the front answers with 429. The browser keeps its work, as after any failure. */
function refuseGuest(): never {
  const request = thisRequest();
  if (request) request.isLimited = true;
  const reason = `${request?.address} has made too many guests; see GUESTS_PER_HOUR.`;
  throw Object.assign(new Error(reason), { stack: reason });
}

/** The viewer. A visitor becomes a guest when they first save something. */
export async function viewerOrGuest(): Promise<Viewer> {
  const known = await viewer();
  if (known) {
    await renewSession(Date.now());
    return known;
  }
  if (!mayBecomeGuest(Date.now())) refuseGuest();
  const db = await database();
  const { id } = await db.user.create({ data: { id: randomUUID() }, select: { id: true } });
  await startSession(id);
  return { id, email: null, name: null, guest: true };
}
