// A guest has no password, so their browser stores a proof that opens their session again. The proof ends when the
// guest signs up, or its device signs out.
import 'server-only';
import type { Me } from '#lib/sync/me.ts';
import {
  cookieName,
  type DeviceSession,
  isSignatureOf,
  oldDeviceId,
  readCookie,
  session,
  sessionSeconds,
  setCookie,
  signatureOf,
} from '../session/session.ts';
import { hasOldSignOut } from '../session/sign-outs.ts';

const claimOf = (id: string, device: string): string => `proof ${id} ${device}`;
export const proofOf = (id: string, device: string): string => `${device}.${signatureOf(claimOf(id, device))}`;

/** The session that a proof stands for, which may have ended. A proof of an earlier release names no device. */
export async function provenSession(userId: string, proof: string): Promise<DeviceSession | null> {
  const [device = '', signature = ''] = proof.split('.');
  if (isSignatureOf(claimOf(userId, device), signature)) return { userId, version: 0, device };
  const isOld = isSignatureOf(`guest ${userId}`, proof) && !(await hasOldSignOut(userId));
  return isOld ? { userId, version: 0, device: oldDeviceId() } : null;
}

const heldName = (): string => cookieName('held-proof');

/**
 * To call before a new account's session replaces that of the guest whom it declines. The sign-up form works without
 * scripts, and then the browser has stored no proof. So a cookie holds one for the first page that runs them.
 */
export async function holdProof(guestId: string, accountDevice: string): Promise<void> {
  const guest = await session();
  if (guest)
    await setCookie(heldName(), [accountDevice, guestId, proofOf(guestId, guest.device)].join(' '), sessionSeconds);
}

/** Only for the session that has declined the guest. By a later one, the guest may have left this browser. */
export async function heldProof(): Promise<Me['declinedGuest']> {
  const [device, id, proof] = (await readCookie(heldName())).split(' ');
  return id && proof && device === (await session())?.device ? { id, proof } : undefined;
}
