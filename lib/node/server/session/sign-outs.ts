// Remembers sign-outs for a month. A restore or a new password also ends a cookie, but must not delete drafts.
import 'server-only';
import type { Session } from './session.ts';
import { makeThrottle } from './throttle.ts';

const signOuts = makeThrottle(30 * 86_400_000);
const keyOf = ({ userId, version }: Session): string => `sign-out of ${userId} ${version}`;

export const noteSignOut = (ended: Session, now: number): Promise<boolean> => signOuts.take(keyOf(ended), 1, now);
export const wasSignedOut = (ended: Session, now: number): Promise<boolean> => signOuts.isFull(keyOf(ended), 1, now);
