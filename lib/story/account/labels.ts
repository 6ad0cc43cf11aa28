// The labels that a mark has in every picture, in its system's own terms.
import type { Voice } from '../run.ts';
import type { RunMark } from './marks.ts';
import type { MarkWords } from './timeline-of.ts';

const fault = (...labels: string[]): MarkWords => ({ labels, isFault: true });

/** Holds, reads and writes are worded by the scene of their picture. */
export function usualLabels(mark: RunMark, voice: Voice): MarkWords {
  const { terms, words, duration } = voice;
  switch (mark.kind) {
    case 'frozen':
      return { labels: [`frozen ${duration(mark.lasts)}`] };
    case 'down':
      return { labels: ['crashed'] };
    case 'cut off':
      return { labels: [terms.hold === null ? 'cut off' : 'cut off from the lock'] };
    case 'waiting':
      return { labels: ['waits'] };
    case 'both':
      return { labels: [bothWords(voice)] };
    case 'no copy':
      return { labels: ['no copy', 'lag'] };
    case 'copy':
      return { labels: ['copy'] };
    case 'expiry':
      return {
        labels: [
          `${words.expires ?? (terms.hold === 'lease' ? 'expires' : (terms.ends ?? 'ends'))}${mark.isEarly ? ' early' : ''}`,
        ],
      };
    case 'clock':
      if (mark.rate) return fault(`clock runs ${mark.rate[0] > mark.rate[1] ? 'fast' : 'slow'}`);
      return fault(
        `clock jumps ${duration(Math.abs(mark.by ?? 0))} ${(mark.by ?? 0) > 0 ? 'ahead' : 'back'}`,
        'clock jumps',
      );
    case 'failover':
      return fault(...failoverLabels(mark.forgets, voice));
    case 'crash':
      return fault(mark.forgets ? 'crashes and forgets it' : 'crashes');
    // A database comes back without its locks, but with its data.
    case 'restart':
      return fault(mark.forgets && terms.hold === 'lease' ? 'restarts empty' : 'restarts');
    case 'server frozen':
      return fault(`frozen ${duration(mark.lasts)}`);
    case 'server cut off':
      return fault('cut off');
    case 'disconnection':
      return fault('connection drops');
    case 'eviction':
      return fault('evicted');
    case 'deletion':
      return fault('deleted by hand');
    case 'lost request':
      return fault(`${words.request ?? 'request'} lost`);
    case 'lost reply':
      return fault('reply lost');
    case 'late reply':
      return fault('reply delayed');
    case 'deadlock':
      return fault('deadlock: aborted');
    case 'retry':
      return { labels: ['retries'], tone: 'strong' };
    default:
      return { labels: [] };
  }
}

export const bothWords = ({ terms }: Voice): string =>
  terms.hold === null ? 'both work at once' : 'both think they hold it';

function failoverLabels(forgets: boolean, { terms }: Voice): string[] {
  if (terms.afterDeath === 'election') return ['elects a new leader', 'new leader'];
  if (terms.afterDeath === 'standby') return ['new consumer'];
  return [forgets && terms.afterDeath === 'replica' ? 'dies before copying it' : 'fails over'];
}

/** A row lock has no lease that could drain, even if the database ends idle transactions. */
export const drains = ({ terms }: Voice): boolean => terms.ends !== null && terms.hold !== 'transaction';
