// The code that carries a learner to another device. It is signed and not stored. The signature covers the learner's
// session version, so whatever ends their sessions also ends their codes.
import 'server-only';
import { findSettings } from '#lib/node/store/plans.ts';
import { findProfile } from '#lib/node/store/users.ts';
import { settingsInWords } from '#lib/plan/posts.ts';
import {
  type CarriedPlace,
  type PhoneArrival,
  type PhonePreview,
  type PhoneRefusal,
  phoneCodeMinutes,
} from '#lib/sync/phone.ts';
import { packPlace, unpackPlace } from '../lessons/carried-place.ts';
import { runningEvening } from '../plan/tonight.ts';
import { isSignatureOf, type Session, session, signatureOf, startSession } from '../session/session.ts';
import { makeThrottle } from '../session/throttle.ts';
import { findViewer, type Viewer, viewer } from '../session/viewer.ts';
import { learnerDay } from '../session/zone.ts';
import { mergeGuest } from './merge-guest.ts';

/** The phone makes `pressId`. With the same id, it may repeat a press whose reply was lost. */
type Scan = { readonly code: string; readonly pressId: string };
type Checked = {
  readonly kind: 'valid';
  readonly opens: Session;
  readonly learner: Viewer;
  readonly onPhone: Viewer | null;
  readonly isRepeat: boolean;
  readonly packedPlace: string;
};

const lifeMs = phoneCodeMinutes * 60_000;
/** A use is remembered for longer than its code lives, since the clocks of two processes may differ. */
const uses = makeThrottle(3 * lifeMs);
const keyOf = (code: string, pressId = ''): string => `use of ${code} ${pressId}`;

const claimOf = ({ userId, version }: Session, madeAt: string, packedPlace: string): string =>
  `phone ${userId} ${version} ${madeAt} ${packedPlace}`;

/** Null for a visitor. */
export async function makePhoneCode(now: number, place: CarriedPlace | null = null): Promise<string | null> {
  const current = await session();
  const who = await findViewer(current);
  if (!current || !who) return null;
  const madeAt = now.toString(36);
  // After a restore, a guest's cookie may name another version: see `findViewer`.
  const version = who.guest ? 0 : current.version;
  const packedPlace = packPlace(place);
  const signature = signatureOf(claimOf({ userId: who.id, version }, madeAt, packedPlace));
  return [who.id, madeAt, packedPlace, signature].filter(Boolean).join('.');
}

async function check({ code, pressId }: Scan, now: number): Promise<Checked | PhoneRefusal> {
  const [, userId = '', madeAt = '', packedPlace = '', signature = ''] =
    /^([\w-]+)\.(\w+)\.(?:([\w-]+)\.)?([\w-]+)$/.exec(code) ?? [];
  const profile = await findProfile(userId);
  if (!profile) return { kind: 'invalid' };
  const opens = { userId, version: profile.sessionVersion };
  if (!isSignatureOf(claimOf(opens, madeAt, packedPlace), signature)) return { kind: 'invalid' };
  if (Math.abs(now - Number.parseInt(madeAt, 36)) >= lifeMs) return { kind: 'expired' };
  const isUsed = await uses.isFull(keyOf(code), 1, now);
  if (isUsed && !(await uses.isFull(keyOf(code, pressId), 1, now))) return { kind: 'used' };
  const onPhone = await viewer();
  if (onPhone && !onPhone.guest && onPhone.id !== userId) return { kind: 'other-account' };
  return { kind: 'valid', opens, learner: { id: userId, ...profile }, onPhone, isRepeat: isUsed, packedPlace };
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
  { keepsPlan, place: ownPlace, ...scan }: Scan & { readonly keepsPlan: boolean; readonly place: CarriedPlace | null },
  now: number,
): Promise<PhoneArrival | PhoneRefusal> {
  const checked = await check(scan, now);
  if (checked.kind !== 'valid') return checked;
  const { opens, learner, onPhone, isRepeat, packedPlace } = checked;
  if (!isRepeat) {
    if (!(await uses.take(keyOf(scan.code), 1, now))) return { kind: 'used' };
    await uses.take(keyOf(scan.code, scan.pressId), 1, now);
  }
  await mergeGuest(onPhone?.id ?? null, learner.id, { keepsPlan });
  // The learner may have left meanwhile. Their ended session must not replace the phone's.
  if (!(await findViewer(opens))) return { kind: 'invalid' };
  await startSession(opens.userId, opens.version);
  const evening = await runningEvening(learner.id, await learnerDay(now));
  const lesson = evening?.steps.find(({ kind, state }) => kind === 'lesson' && state === 'open');
  const place = unpackPlace(packedPlace, ownPlace, lesson?.id);
  return { kind: 'carried', id: learner.id, guest: learner.guest, ...(place && { place }) };
}
