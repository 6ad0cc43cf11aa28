// How long the code's timers last in a search, whose ticks are coarse. They may fire late, which keeps it small.
import type { Ms } from '../types/index.ts';
import { type CodeHistory, type CodeRequest, type CodeTimer, callOf } from './history.ts';

export type WaitSettings = {
  /** So many of the code's milliseconds make one tick, the engine's millisecond. */
  readonly msPerTick: number;
  /** In ticks: a client that keeps waiting for the lock asks no more often. */
  readonly minBackOff: Ms;
  /** In the code's milliseconds. */
  readonly lease: Ms;
};

/** The search cannot store much longer times. */
const MAX_TIMER = 2 ** 28;
/** So many waits of a call keep their length. */
const EXACT_WAITS = 2;

export function ticksOfTimer(settings: WaitSettings, history: CodeHistory, { ms, by }: CodeTimer): Ms {
  const { msPerTick, minBackOff, lease } = settings;
  const { hasWorked, waits } = callOf(history, by);
  // Rounding must not make a renewal miss a lease that it would have met, nor the one after a failed renewal.
  const tries = hasWorked && msPerTick > 1 && 2 * ms < lease ? 2 : 1;
  const latest = ms < lease ? Math.max(1, Math.floor(Math.ceil(lease / msPerTick) / tries) - 1) : MAX_TIMER;
  const ticks = Math.min(Math.ceil(ms / msPerTick), latest);
  return !hasWorked && waits > EXACT_WAITS ? Math.max(ticks, minBackOff) : ticks;
}

/** Does the code ask for the lock again and again without a timer? If messages take no tick, time would stand still. */
export function isSpinning(history: CodeHistory, request: CodeRequest): boolean {
  const since: CodeRequest[] = [];
  for (let one: CodeHistory | null = history; one; one = one.before) {
    const own = one.actions.filter((action) => action.do !== 'cancel' && action.by === request.by);
    since.unshift(...own.filter((action) => action.do === 'redis'));
    if (own.some((action) => action.do !== 'redis') || callOf(one, request.by).hasReturned) break;
  }
  const headOf = ({ calls, line }: CodeRequest): string => `${line} ${calls[0]?.slice(0, 2)}`;
  const countOf = (one: CodeRequest): number => since.filter((other) => headOf(other) === headOf(one)).length;
  const first = since.find((one) => countOf(one) > EXACT_WAITS + 1);
  return first !== undefined && headOf(first) === headOf(request);
}
