// Changes to an account. Each names the session version that allowed it, and does nothing if that session has ended meanwhile.
import 'server-only';
import { database } from '../db.ts';
import { newVersion, type Session } from '../session/session.ts';
import { hashPassword } from './password.ts';

export type ChangeResult = ({ readonly kind: 'saved' } & Session) | { readonly kind: 'signed-out' | 'email-taken' };

export const isTakenError = (error: unknown): boolean => (error as { code?: string }).code === 'P2002';

type Change = { readonly email?: string; readonly passwordHash?: string; readonly sessionVersion?: number };

/** Also ends a link for a new password. Returns the session that follows. */
async function change({ userId, version }: Session, data: Change): Promise<ChangeResult> {
  const db = await database();
  try {
    const { count } = await db.user.updateMany({
      where: { id: userId, sessionVersion: version },
      data: { ...data, resetHash: null, resetUntil: null },
    });
    return count === 1 ? { kind: 'saved', userId, version: data.sessionVersion ?? version } : { kind: 'signed-out' };
  } catch (error) {
    if (isTakenError(error)) return { kind: 'email-taken' };
    throw error;
  }
}

export const changePassword = async (session: Session, password: string): Promise<ChangeResult> =>
  change(session, { passwordHash: await hashPassword(password), sessionVersion: newVersion() });

export const changeEmail = (session: Session, email: string): Promise<ChangeResult> => change(session, { email });

/** A link for a new password stays valid, or a thief could cancel it. */
export async function endSessions({ userId, version }: Session): Promise<void> {
  const db = await database();
  // For the 0, see `selectUser` in viewer.ts.
  const where = { id: userId, sessionVersion: { in: [version, 0] } };
  await db.user.updateMany({ where, data: { sessionVersion: newVersion() } });
}
