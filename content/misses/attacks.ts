// What the card of a lost attack says went wrong. The attack itself points at a picture, which a card does not have.
import type { Target, ThreatId } from '#lib/practice/attack/target.ts';

export function attackQuestions({ actor, write }: Target): Readonly<Record<ThreatId, string>> {
  const second = `What stops the second ${write}?`;
  return {
    'slow-renewal': 'Your lease ends before its first renewal. What do you change?',
    minority: 'A grant counts before a majority has it, and the leader dies. What do you change?',
    race: `Two ${actor}s read at the same moment, and both act on it. ${second}`,
    overrun: `The work outlasts the lease, and another ${actor} starts. What do you change?`,
    'long-hold': 'A row stays locked while the customer pays, and all others wait. What do you change?',
    'slow-clock': `One ${actor} has a slow clock and starts after the job is done. ${second}`,
    pause: `Your ${actor} freezes and wakes up after another has done the work. What keeps the data correct?`,
    'late-release': `Your ${actor} freezes past its lease, then releases the lock. What protects the next holder’s lock?`,
    crash: `Your ${actor} crashes while it holds the lock. What lets the next one in?`,
    'blocking-crash': `Your ${actor} crashes while it holds a lock, and all others wait. What do you change?`,
    restart: `Your ${actor} sends the ${write}, crashes before the reply and tries again. ${second}`,
    'lost-reply': `The reply to a ${write} is lost, and your ${actor} tries again. ${second}`,
    failover: `Redis fails over and grants the lock to a second ${actor}. What keeps the data correct?`,
  };
}

/** The other threats are met by the remedy of the question. */
export const attackAnswers: { readonly [threat in ThreatId]?: string } = {
  'slow-renewal': 'The lease lasts 30 seconds, and the holder renews it every 10 seconds.',
  minority: 'I run five servers with a Raft log, and reply once three of the five have stored the grant.',
  crash: 'The step that takes the lock also sets a TTL of 30 seconds. The holder renews it every 10 seconds.',
  'late-release': 'I release with one script that deletes the key only if it still holds my random value.',
  'long-hold': 'I drop the lock. A conditional update records the hold and commits before the customer pays.',
};
