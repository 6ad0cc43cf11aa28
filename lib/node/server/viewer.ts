// The user who sends the request. Every read and every write starts here.
import 'server-only';
import { randomUUID } from 'node:crypto';
import { cache } from 'react';
import { renewSession, sessionUserId, startSession } from './account/session.ts';
import { database } from './db.ts';
import { reader } from './reader.ts';

export type Viewer = {
  readonly id: string;
  readonly email: string | null;
  readonly name: string | null;
  readonly guest: boolean;
};

/** The viewer of this request, or null for a visitor who has not saved anything yet. */
export const viewer = cache(async (): Promise<Viewer | null> => {
  const id = await sessionUserId();
  if (!id) return null;
  const sql = 'SELECT email, name, (SELECT count(*) FROM OAuthAccount WHERE userId = :id) FROM User WHERE id = :id';
  const [user] = (await reader())<[string | null, string | null, number]>(sql, { id });
  if (!user) return null;
  const [email, name, accounts] = user;
  return { id, email, name, guest: email === null && accounts === 0 };
});

/** The viewer. A visitor becomes a guest when they first save something. */
export async function viewerOrGuest(): Promise<Viewer> {
  const known = await viewer();
  if (known) {
    await renewSession(Date.now());
    return known;
  }
  const db = await database();
  const { id } = await db.user.create({ data: { id: randomUUID() }, select: { id: true } });
  await startSession(id);
  return { id, email: null, name: null, guest: true };
}
