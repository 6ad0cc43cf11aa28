// Counts tries within a sliding window. Kept in memory, since one process serves the site; a restart clears it.
import 'server-only';

export type Throttle = {
  /** Counts a try, unless the key has had `allowed` tries within the window. Returns whether it did. */
  take(key: string, allowed: number, now: number): boolean;
  /** Takes back the newest try. */
  refund(key: string): void;
  clear(key: string): void;
};

const maxKeys = 10_000;

export function makeThrottle(windowMs: number): Throttle {
  const tries = new Map<string, number[]>();
  return {
    take(key, allowed, now) {
      // A try from the future was counted by a wrong clock.
      const recent = (tries.get(key) ?? []).filter((at) => Math.abs(now - at) < windowMs);
      if (recent.length >= allowed) return false;
      tries.delete(key);
      // Limit memory by dropping the key whose last try is oldest.
      if (tries.size >= maxKeys) tries.delete(tries.keys().next().value ?? '');
      tries.set(key, [...recent, now]);
      return true;
    },
    refund: (key) => void tries.get(key)?.pop(),
    clear: (key) => void tries.delete(key),
  };
}
