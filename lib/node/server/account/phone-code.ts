// The code that carries a learner to another device. It is signed and not stored. The signature covers the learner's
// session version and device, so whatever ends a session also ends its codes.
import 'server-only';
import { findSettings } from '#lib/node/store/plans.ts';
import { findProfile, leavingVersion } from '#lib/node/store/users.ts';
import { settingsInWords } from '#lib/plan/posts.ts';
import { type PhoneArrival, type PhonePreview, type PhoneRefusal, phoneCodeMinutes } from '#lib/sync/phone.ts';
import { type DeviceSession, deviceId, isSignatureOf, session, signatureOf } from '../session/session.ts';
import { makeThrottle } from '../session/throttle.ts';
import { findViewer, type Viewer, viewer } from '../session/viewer.ts';
import { joinSession } from './devices.ts';

/** The phone makes `pressId`. With the same id, it may repeat a press whose reply was lost. */
type Scan = { readonly code: string; readonly pressId: string };
type Checked = {
  readonly kind: 'valid';
  readonly opens: DeviceSession;
  readonly learner: Viewer;
  readonly onPhone: Viewer | null;
  readonly isRepeat: boolean;
};

const lifeMs = phoneCodeMinutes * 60_000;
/** A use is remembered for longer than its code lives, since the clocks of two processes may differ. */
const uses = makeThrottle(3 * lifeMs);
const keyOf = (code: string, ...press: readonly string[]): string => `use of ${code} ${press.join(' ')}`;

const claimOf = ({ userId, version, device }: DeviceSession, madeAt: string): string =>
  `phone ${userId} ${version} ${madeAt} ${device}`;

/** Null for a visitor. */
export async function makePhoneCode(now: number): Promise<string | null> {
  const current = await session();
  const who = await findViewer(current);
  if (!current || !who) return null;
  const madeAt = now.toString(36);
  // After a restore, a guest's cookie may name another version: see `findViewer`.
  const version = who.guest ? 0 : current.version;
  const signature = signatureOf(claimOf({ ...current, userId: who.id, version }, madeAt));
  return [who.id, madeAt, current.device, signature].join('.');
}

async function check({ code, pressId }: Scan, now: number): Promise<Checked | PhoneRefusal> {
  const [, userId = '', madeAt = '', shownOn = '', signature = ''] =
    /^([\w-]+)\.(\w+)\.(?:([\w-]+)\.)?([\w-]+)$/.exec(code) ?? [];
  const stored = (await findProfile(userId))?.sessionVersion ?? leavingVersion;
  // A guest may have been merged since they showed the code.
  const maker = { userId, version: stored === leavingVersion ? 0 : stored, device: shownOn };
  const learner = isSignatureOf(claimOf(maker, madeAt), signature) && (await findViewer(maker));
  if (!learner) return { kind: 'invalid' };
  if (Math.abs(now - Number.parseInt(madeAt, 36)) >= lifeMs) return { kind: 'expired' };
  const onPhone = await viewer();
  // If the phone's cookie will open the learner too, the phone keeps its id, so that one sign-out ends both cookies.
  const kept = onPhone && (learner.guest || !onPhone.guest) ? await session() : null;
  const device = kept?.device ?? deviceId(keyOf(code, pressId));
  const isUsed = await uses.isFull(keyOf(code), 1, now);
  if (isUsed && !(await uses.isFull(keyOf(code, pressId, device), 1, now))) return { kind: 'used' };
  if (onPhone && !onPhone.guest && onPhone.id !== learner.id) return { kind: 'other-account' };
  return { kind: 'valid', opens: { ...maker, device }, learner, onPhone, isRepeat: isUsed };
}

async function planInWords(who: Viewer | null): Promise<string | null> {
  const settings = who && (await findSettings(who.id));
  return settings && settingsInWords(settings);
}

/** Only reads, so opening a link does not use its code. */
export async function previewPhoneCode(scan: Scan, now: number): Promise<PhonePreview | PhoneRefusal> {
  const checked = await check(scan, now);
  if (checked.kind !== 'valid') return checked;
  const { learner, onPhone } = checked;
  const [ofCode, ofPhone] = await Promise.all([learner, onPhone].map(planInWords));
  return {
    kind: 'ready',
    account: learner.guest ? null : (learner.email ?? learner.name ?? 'the other device’s user'),
    phone: onPhone ? (onPhone.id === learner.id ? 'same-learner' : 'guest') : 'new',
    plans: ofCode && ofPhone && ofCode !== ofPhone ? { ofCode, ofPhone } : null,
  };
}

/** Gives this browser the code's learner, and adds its guest's work to theirs. */
export async function redeemPhoneCode(
  { keepsPlan, ...scan }: Scan & { readonly keepsPlan: boolean },
  now: number,
): Promise<PhoneArrival | PhoneRefusal> {
  const checked = await check(scan, now);
  if (checked.kind !== 'valid') return checked;
  const { opens, isRepeat } = checked;
  if (!isRepeat) {
    if (!(await uses.take(keyOf(scan.code), 1, now))) return { kind: 'used' };
    await uses.take(keyOf(scan.code, scan.pressId, opens.device), 1, now);
  }
  const learner = await joinSession(opens, { keepsPlan });
  return learner ? { kind: 'carried', id: learner.id, guest: learner.guest } : { kind: 'invalid' };
}
