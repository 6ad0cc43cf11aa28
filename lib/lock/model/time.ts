// Arithmetic with instants. An actor must not keep a point in time as a bare number. The search compares worlds by how
// far each instant is from now, so it would confuse worlds with different leases left (search/sameness.ts). All times
// are whole milliseconds.
import type { Deadline, Drift, Instant, Json, LocalClock, Ms, NodeState } from '../types/index.ts';

/** Large but finite, because a world must be valid JSON, which has no infinity. */
export const FOREVER: Ms = 1e15;

export const ZERO: Instant = { $at: 0 };

export function at(ms: Ms): Instant {
  return { $at: ms };
}

export function later(instant: Instant, by: Ms): Instant {
  return by >= FOREVER || instant.$at >= FOREVER ? { $at: FOREVER } : { $at: instant.$at + by };
}

export function latest(a: Instant, b: Instant): Instant {
  return a.$at >= b.$at ? a : b;
}

export function deadline(instant: Instant): Deadline {
  return { $until: instant.$at };
}

export function instantOf(deadline: Deadline): Instant {
  return { $at: deadline.$until };
}

/**
 * A deadline is over at the very instant that it names. Servers and clients both use this function, so there is no
 * millisecond in which the server has given the lock away and the old holder still believes in it.
 */
export function isOver(deadline: Deadline, now: Instant): boolean {
  return deadline.$until <= now.$at;
}

export function isInstant(value: unknown): value is Instant {
  return typeof value === 'object' && value !== null && typeof (value as { $at?: unknown }).$at === 'number';
}

export function isDeadline(value: unknown): value is Deadline {
  return typeof value === 'object' && value !== null && typeof (value as { $until?: unknown }).$until === 'number';
}

/** The same value with all its instants moved. Tests use it to show that only differences in time matter. */
export function shift<T>(value: T, by: Ms): T {
  return shiftJson(value as Json, by) as T;
}

function shiftJson(value: Json, by: Ms): Json {
  if (isInstant(value)) return later(value, by);
  if (isDeadline(value)) return deadline(later(instantOf(value), by));
  if (Array.isArray(value)) return value.map((part: Json) => shiftJson(part, by));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, shiftJson(part, by)]));
}

// ---- wrong clocks ---------------------------------------------------------------------------------------------------

/** The clocks of a node at true time `now`. */
export function localClock(node: NodeState, now: Instant): LocalClock {
  const monotonic = node.drift === null ? now : readDrifting(node.drift, now);
  return { monotonic, wall: node.wallOffset === 0 ? monotonic : later(monotonic, node.wallOffset) };
}

function readDrifting({ since, rate: [ticks, per] }: Drift, now: Instant): Instant {
  return later(since, Math.floor(((now.$at - since.$at) * ticks) / per));
}

/** How much true time passes while a drifting clock counts `length`, rounded up. FOREVER stays FOREVER. */
export function drifted(length: Ms, { rate: [ticks, per] }: Drift): Ms {
  return length >= FOREVER / 2 ? FOREVER : Math.ceil((length * per) / ticks);
}
