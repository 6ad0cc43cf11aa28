// Hears a design in an answer. The grader's points and mistakes carry the ideas; phrases add names, lengths and short
// fixes.
import { type Check, type Design, emptyDesign, isLeased, type Lock } from './design.ts';
import { hearLease } from './hear-lease.ts';
import { type Mention, mentions, plain, quote, stated } from './mention.ts';
import { checkPhrases, droppedLock, lockPhrases, renewal, unnamedLock } from './phrases.ts';
import type { Target } from './target.ts';

export type HeardIds = { readonly points: readonly string[]; readonly mistakes: readonly string[] };

type Named<Id> = { readonly id: Id; readonly mention?: Mention | undefined };
type HeardAnswer = {
  readonly target: Target;
  readonly text: string;
  /** What the mistakes mean, then what the points mean. */
  readonly meant: readonly Partial<Design>[];
  readonly before: Design;
};

/** What the text does not change stays as it was `before`. */
export function designIn(target: Target, original: string, heard: HeardIds, before: Design = emptyDesign): Design {
  const meant = [...heard.mistakes, ...heard.points].map((id) => target.means[id] ?? {});
  const answer: HeardAnswer = { target, text: plain(original), meant, before };
  const check = hearCheck(
    answer,
    heard.mistakes.flatMap((id) => target.cancels[id] ?? []),
  );
  const lock = hearLock(answer, check.id);
  const mention = (lock.id === before.lock ? check.mention : undefined) ?? lock.mention ?? check.mention;
  return {
    ...emptyDesign,
    ...(isLeased(lock.id) && hearTiming(answer)),
    lock: lock.id,
    check: check.id,
    said: mention ? quote(original, mention) : null,
  };
}

function namedIn<Id>(text: string, phrases: readonly (readonly [Id, RegExp])[]): Named<Id>[] {
  return phrases.map(([id, phrase]) => ({ id, mention: stated(text, phrase) })).filter(({ mention }) => mention);
}

function hearCheck({ target, text, meant, before }: HeardAnswer, cancelled: readonly Check[]): Named<Check> {
  const implied = [...meant, before].flatMap(({ check }): Named<Check>[] => (check ? [{ id: check }] : []));
  const named = namedIn(text, checkPhrases).filter(({ id }) => !target.ambiguous?.includes(id));
  const candidates = [...named, ...implied].filter(({ id }) => !cancelled.includes(id));
  const [effective] = target.accepts.flatMap((check) => candidates.filter(({ id }) => id === check));
  return effective ?? candidates[0] ?? { id: 'none' };
}

function hearLock({ target, text, meant, before }: HeardAnswer, check: Check): Named<Lock> {
  const dropped = mentions(text, droppedLock).findLast(({ rejected }) => !rejected);
  const isKept = ({ mention }: Named<Lock>) => (mention?.start ?? 0) >= (dropped?.end ?? 0);
  if (before.lock !== 'none' && dropped && !namedIn(text, lockPhrases).some(isKept)) return { id: 'none' };
  const named = namedIn(text, lockPhrases).filter(isKept);
  const implied = meant.find(({ lock }) => lock && lock !== 'lease')?.lock;
  // A lock that is held for too long is a transaction only if the answer names no lease.
  const isLongLease = implied === 'open-transaction' && named.some(({ id }) => isLeased(id));
  if (implied && !isLongLease) return { id: implied, mention: named.find(({ id }) => id === implied)?.mention };
  const chosen = named.find(({ id }) => id !== before.lock) ?? named[0];
  if (chosen) return chosen;
  if (before.lock !== 'none') return { id: before.lock };
  const mention = dropped ? undefined : stated(text, unnamedLock);
  const needsLock = mention || check === 'token' || check === 'owner' || meant.some(({ lock }) => lock === 'lease');
  if (!needsLock) return { id: 'none' };
  return { id: stated(text, /redis/) ? 'redis' : (target.usualLock ?? 'lease'), mention };
}

function hearTiming({ text, meant, before }: HeardAnswer): Pick<Design, 'leaseSeconds' | 'renews'> {
  const implied = meant.find((part) => 'leaseSeconds' in part)?.leaseSeconds;
  const lease = hearLease(text, before.leaseSeconds);
  const heard = lease === 'forever' && implied !== undefined ? null : lease;
  const renewals = mentions(text, renewal);
  const renews = renewals.length > 0 ? renewals.some(({ rejected }) => !rejected) : before.renews;
  // A mended answer that states the expiry has one, even if the old words are still there.
  const isMended = before.lock !== 'none' && meant.some(({ leaseSeconds }) => leaseSeconds === null);
  return {
    leaseSeconds: implied === 'forever' && !isMended ? implied : heard,
    renews: meant.find((part) => 'renews' in part)?.renews ?? renews,
  };
}
