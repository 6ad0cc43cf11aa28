// The sentences for what happens to a client or a server, in the system's own terms.
import type { RunMark } from '../account/marks.ts';
import { storeLane, type Voice } from '../run.ts';

/** `label` is what the picture says at the mark. */
export function captionOf(mark: RunMark, label: string, voice: Voice): string | undefined {
  const { terms, words, duration } = voice;
  const who = subjectOf(mark, voice);
  switch (mark.kind) {
    case 'frozen':
    case 'server frozen':
      return `${who} freezes for ${duration(mark.lasts)}.`;
    case 'down':
      return `${who} crashes.`;
    case 'crash':
      return `${who} crashes${mark.forgets && terms.hold !== null ? ', and forgets the lock' : ''}.`;
    case 'restart':
      return `${who} ${label}.`;
    case 'failover':
      if (terms.afterDeath === 'standby') return 'Another consumer takes over.';
      if (terms.afterDeath !== 'replica') return `${who} ${label}.`;
      return `${who} dies${mark.forgets ? ' before the lock is copied' : ''}, and the ${words.servers?.[1] ?? 'replica'} takes over.`;
    case 'cut off':
    case 'server cut off':
      return `${who} is ${label}.`;
    case 'clock':
    case 'disconnection':
      return `${who}’s ${label}.`;
    case 'eviction':
      return `${who} evicts the key.`;
    case 'deletion':
      return 'An operator deletes the lock by hand.';
    case 'lost request':
      return `${who}’s ${words.request ?? 'request'} is lost.`;
    case 'lost reply':
      return `The reply to ${who} is lost.`;
    case 'late reply':
      return `The reply to ${who} is delayed.`;
    case 'deadlock':
      return `${who} is aborted.`;
    case 'expiry':
      return expiryCaption(voice.name(mark.who), label, voice);
    default:
      return undefined;
  }
}

function subjectOf({ who, lane }: RunMark, { terms, name }: Voice): string {
  if (lane === who) return name(who);
  if (lane === storeLane) return 'The store';
  if (terms.afterDeath === 'majority') return `Lock ${name(who)}`;
  return terms.afterDeath === 'replica' ? `The ${name(who)}` : terms.service.replace(/^the /, 'The ');
}

function expiryCaption(who: string, label: string, { terms, words }: Voice): string {
  if (terms.hold === 'transaction') return `The database rolls back ${who}’s transaction, which frees its lock.`;
  if (terms.hold === 'visibility timeout') return `The message is ${label}.`;
  if (terms.hold === 'session') return `${who}’s ${label}, which frees its lock.`;
  if (terms.hold === null) return `${who}’s turn ends.`;
  return words.expires ? `${who} loses the lock: ${label}.` : `${who}’s lock ${label}.`;
}
