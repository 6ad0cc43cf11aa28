// One press on a button that signs in. If this browser has a guest's progress, the learner first says whose it is.
import type { GuestChoice, Me } from '#lib/sync/me.ts';
import { hasGuestProgress } from '../hand-over.ts';
import { refreshMe } from '../me.ts';
import { ownedBy, unsent } from '../outbox/operation-store.ts';
import { outbox } from '../outbox/outbox.ts';
import { userNamedIn, visitor } from '../storage/browser-user.ts';
import { isTabOutdated } from '../storage/tab-reset.ts';
import { followServer, sendWaitingWork } from '../switch-user.ts';
import { type AuthResult, fetchViewer, signInWithPassword, signInWithProvider } from './session.ts';

export type SignInWay = { readonly email: string; readonly password: string } | { readonly provider: string };

const follow = (me: Me): Promise<boolean> => followServer(userNamedIn(me), refreshMe, me);

/** That makes a guest. If it happened during the sign-in, the browser would get no proof of them. */
async function sendVisitorsWork(): Promise<void> {
  await outbox.flush();
  if (ownedBy(visitor.id, unsent).length > 0) throw new Error('/api/reviews did not answer');
}

/** Before a sign-in or a sign-up. False if the learner has yet to choose. Rejects if the server does not answer. */
export async function prepareForAccount(choice: GuestChoice | null): Promise<boolean> {
  if (choice === 'leave') await sendVisitorsWork();
  const before = await fetchViewer();
  await follow(before);
  if (isTabOutdated() || (!choice && (before.who?.guest || hasGuestProgress()))) return false;
  // The account's cookie replaces the guest's, so only their proof will lead back to them.
  if (choice === 'leave') await sendWaitingWork();
  return true;
}

/** Rejects if the server does not answer. `needs-choice`: nothing was sent. */
export async function signIn(
  way: SignInWay,
  choice: GuestChoice | null,
): Promise<AuthResult | { kind: 'needs-choice' }> {
  if (!(await prepareForAccount(choice))) return { kind: 'needs-choice' };
  if ('provider' in way) return signInWithProvider(way.provider, choice);
  const result = await signInWithPassword(way.email, way.password, choice);
  // The next page would do this too, but only after it has shown the former user's evening.
  if (result.kind === 'accepted') await fetchViewer().then(follow, () => null);
  return result;
}
