// The engine counts in ticks, and a search stays small if a lease has at most 30. So the longer the lease of the code,
// the more of its milliseconds make one tick. A message still takes milliseconds, which is then no tick at all.
import { type CodeSettings, type Ms, type TimeWindow, USUAL } from '#lib/lock/index.ts';
import { shortDuration } from '#lib/units.ts';

export type TimeScale = Pick<CodeSettings, 'msPerTick' | 'minBackOff' | 'lease'>;

/** Up to this, a tick is a millisecond. */
const maxPlainLease = 4 * USUAL.ttl;

export function scaleFor(lease: Ms): TimeScale {
  const minMsPerTick = lease <= maxPlainLease ? 1 : lease / USUAL.ttl;
  const power = 10 ** Math.floor(Math.log10(minMsPerTick));
  const msPerTick = power * ([1, 2, 3, 5].find((round) => round * power >= minMsPerTick) ?? 10);
  return { msPerTick, minBackOff: Math.max(1, Math.round(lease / msPerTick / 3)), lease };
}

export const ticksOf = ({ msPerTick }: TimeScale, ms: Ms): Ms => Math.ceil(ms / msPerTick);

export const networkOf = ({ msPerTick }: TimeScale, [fastest, slowest]: TimeWindow): TimeWindow => [
  Math.floor(fastest / msPerTick),
  Math.floor(slowest / msPerTick),
];

export const durationOf = ({ msPerTick }: TimeScale, ticks: Ms): string => shortDuration((ticks * msPerTick) / 1000);
