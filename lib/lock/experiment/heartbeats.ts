// How often a holder renews its lease. Many libraries send heartbeats without being asked, and with `renew: 'auto'` an
// experiment does the same.
import { backends } from '../backends/registry.ts';
import { FOREVER } from '../model/time.ts';
import type { Choices, FaultChoice, FaultKind, Ms } from '../types/index.ts';
import { faultLengthOf } from './choices.ts';

/** Null means never. */
export function renewsEvery(choices: Choices): Ms | null {
  const { renew, ttl } = choices;
  if (renew === 'none') return null;
  if (renew === 'auto') return needsHeartbeats(choices) ? libraryPeriodOf(choices) : null;
  return renew === 'third' ? Math.max(1, Math.floor(ttl / 3)) : renew;
}

/** The period of the heartbeats that the lock's library sends by itself; null if it sends none. */
export function libraryPeriodOf({ lock, ttl, network: [, slowest], defaults }: Choices): Ms | null {
  const perTtl = backends[lock]?.heartbeatsPerTtl;
  if (perTtl === undefined || defaults !== undefined || ttl >= FOREVER || ttl < 2) return null;
  // A simulated lease may last only a few round trips. As in reality, a heartbeat is answered before the next is due.
  const roundTrip = Math.min(2 * slowest + 1, Math.floor(ttl / 3));
  return Math.max(1, Math.floor(ttl / perTtl), roundTrip);
}

/**
 * Heartbeats multiply the states of a search by 5 to 30, so they are left out where they cannot change the verdict: a
 * patient client takes one lock once, is done long before its lease ends, and no fault holds up only its work.
 */
function needsHeartbeats(choices: Choices): boolean {
  const { ttl, hold, minHold = 0, network, rounds = 1, twoLocks, patience, within, margin, faults } = choices;
  const work = Math.max(hold, minHold);
  const isShort = 6 * work <= ttl && work + 10 * network[1] <= ttl;
  const isPlain = rounds === 1 && !twoLocks && patience >= FOREVER && within === null && margin === null;
  return !(isShort && isPlain && hasPlainOptions(choices) && faults.every((fault) => isPlainFault(fault, choices)));
}

function hasPlainOptions({ options: { token, retry, replicas, timeout, onTimeout, ...others } }: Choices): boolean {
  const asksAgain = onTimeout === undefined ? timeout === undefined : onTimeout !== 'give-up';
  return asksAgain && Object.keys(others).length === 0;
}

/** These faults either leave a short turn alone, or stop its heartbeats too for longer than any session lasts. */
const PLAIN_FAULTS: readonly FaultKind[] = ['pause', 'crash', 'partition', 'loss', 'failover', 'clockJump'];

function isPlainFault({ kind, target = [], lasts, oneWay }: FaultChoice, choices: Choices): boolean {
  const hitsClients = [target].flat().every((id) => /^[A-D]$/.test(id));
  const isLong = lasts === undefined || lasts >= faultLengthOf(choices);
  return PLAIN_FAULTS.includes(kind) && hitsClients && isLong && (oneWay === undefined || kind === 'loss');
}
