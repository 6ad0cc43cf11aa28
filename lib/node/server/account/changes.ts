// Changes to an account. Each names the session version that allowed it, and does nothing if that session has ended
// meanwhile.
import 'server-only';
import { transact } from '#lib/node/store/database.ts';
import { findProfile, hasResetHash, isUniqueViolation, saveUser, type UserChange } from '#lib/node/store/users.ts';
import { beginDeparture } from '#lib/node/store/whole-user/departures.ts';
import { newVersion, type Session } from '../session/session.ts';
import { noteSignOut } from '../session/sign-outs.ts';
import { findViewer } from '../session/viewer.ts';
import { finishDeletion } from './deletion.ts';
import { hashPassword } from './password.ts';

export type ChangeResult = ({ readonly kind: 'saved' } & Session) | { readonly kind: 'signed-out' | 'email-taken' };

/** With `resetHash`, it is a link for a new password that allows the change, and that link must still hold. */
export type Permit = Session & { readonly resetHash?: string };

/** Also ends a link for a new password. Returns the session that follows. */
async function change({ userId, version, resetHash }: Permit, data: UserChange): Promise<ChangeResult> {
  try {
    return await transact(userId, async (tx) => {
      if ((await findProfile(tx))?.sessionVersion !== version) return { kind: 'signed-out' };
      if (resetHash && !(await hasResetHash(tx, resetHash))) return { kind: 'signed-out' };
      await saveUser(tx, { ...data, resetHash: null, resetUntil: null });
      return { kind: 'saved', userId, version: data.sessionVersion ?? version };
    });
  } catch (error) {
    if (isUniqueViolation(error)) return { kind: 'email-taken' };
    throw error;
  }
}

export const changePassword = async (permit: Permit, password: string): Promise<ChangeResult> =>
  change(permit, { passwordHash: await hashPassword(password), sessionVersion: newVersion() });

export const changeEmail = (session: Session, email: string): Promise<ChangeResult> => change(session, { email });

/**
 * “Sign out everywhere”. A link for a new password stays valid, or a thief could cancel it. A guest is deleted, since
 * they could no longer export or delete their data.
 */
export async function endSessions(current: Session): Promise<void> {
  const who = await findViewer(current);
  if (!who) return;
  const ended = { ...current, userId: who.id };
  // First, or another device could take its ended session for a lost one.
  await noteSignOut(ended, Date.now());
  const left = await transact(ended.userId, async (tx) => {
    const user = await findProfile(tx);
    // For the 0, see `findViewer`.
    if (!user || ![ended.version, 0].includes(user.sessionVersion)) return null;
    await (user.guest ? beginDeparture(tx, null) : saveUser(tx, { sessionVersion: newVersion() }));
    return user;
  });
  // Another device may have merged the guest meanwhile.
  if (!left) await endSessions(current);
  if (left?.guest) await finishDeletion(ended.userId);
}
