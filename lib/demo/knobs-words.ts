// What each knob is, in a few plain words, and the values that it offers.

import {
  type BackendId,
  backends,
  type FaultKind,
  LIMITS,
  type Ms,
  questionOf,
  type Scenario,
  type TimeWindow,
  takesLock,
  type Wording,
} from '#lib/lock/index.ts';
import { isRealLength, minRealLength, termsOf } from '#lib/story/terms.ts';

export const lockTitles: { readonly [id: BackendId]: string } = Object.fromEntries(
  Object.values(backends).map(({ id, title }) => [id, title]),
);

/** The name of each fault, and what it does. */
export const faultTexts: { readonly [kind in FaultKind]: readonly [name: string, what: string] } = {
  pause: ['Pause', 'a client freezes for a while without noticing'],
  crash: ['Crash', 'a client dies and stays down'],
  restart: ['Restart', 'a crashed node restarts with the data on its disk'],
  wipe: ['Wipe', 'a server restarts with an empty disk'],
  partition: ['Partition', 'a client is cut off from the lock service'],
  heal: ['Heal', 'the network recovers'],
  loss: ['Loss', 'a message never arrives'],
  delay: ['Delay', 'a message arrives much later'],
  duplicate: ['Duplicate', 'a message arrives twice'],
  clockJump: ['Clock jump', 'a server’s clock jumps forward'],
  clockRate: ['Clock rate', 'a server’s clock runs too fast or too slow'],
  failover: ['Failover', 'another server takes over'],
  disconnect: ['Disconnect', 'a connection breaks, and its server notices'],
  evict: ['Eviction', 'a full server drops the lock’s key'],
  break: ['Forced unlock', 'an operator breaks the lock by hand'],
};

/** What the setting `ttl` is in this system. Null if it has no effect. */
export function timeLimitOf(scenario: Scenario): string | null {
  const { backend, options, idles } = questionOf(scenario, 'no-lost-update');
  if (!takesLock(scenario) || !backend.expires(options)) return null;
  if (idles) return backend.holdsData?.(options) ? null : 'idle timeout';
  const { hold } = termsOf({ backend: backend.id, options });
  return hold === 'session' ? 'session timeout' : hold;
}

export function timesWords(n: number): string {
  return n === 0 ? 'never' : n === 1 ? 'once' : n === 2 ? 'twice' : `${n} times`;
}

const lengths: readonly Ms[] = [
  1, 2, 3, 5, 8, 10, 15, 20, 25, 30, 35, 40, 45, 50, 60, 70, 80, 100, 120, 150, 200, 300, 500, 1000, 2000, 5000, 10_000,
  30_000, 60_000,
];

/** The stops of a slider: round lengths within the limits, and the current value. */
export function stops(now: Ms, min: Ms, max: Ms): readonly Ms[] {
  const within = [min, ...lengths].filter((length) => min <= length && length <= max);
  return [...new Set([...within, now])].sort((a, b) => a - b);
}

/** They stay on one side of `minRealLength`, so that turning the lease never changes the scale of the other times. */
export function ttlStops(now: Ms): readonly Ms[] {
  return isRealLength(now) ? stops(now, minRealLength, LIMITS.lengthMs) : stops(now, 1, minRealLength - 1);
}

export const maxWork: Ms = Math.min(500, LIMITS.lengthMs);

const networkChoices: readonly TimeWindow[] = [
  [1, 1],
  [1, 2],
  [2, 3],
  [5, 10],
  [1, 20],
  [20, 30],
  [1, 100],
];

export function networks(now: TimeWindow): readonly TimeWindow[] {
  const known = networkChoices.some((one) => one.join() === now.join());
  return known ? networkChoices : [...networkChoices, now].sort((a, b) => a[0] - b[0] || a[1] - b[1]);
}

export function rangeWords([from, to]: TimeWindow, { time, scale }: Wording): string {
  return from === to ? time(to) : `${scale > 1 ? from : time(from)} to ${time(to)}`;
}
