// Counts tries within a sliding window. They are in the database, so they hold for all processes of a site.
import 'server-only';
import { changeTries, findTries } from '#lib/node/store/site/throttles.ts';
import { signatureOf } from './session.ts';

export type Throttle = {
  /** Counts a try, unless the key has had `allowed` tries within the window. Returns whether it did. */
  take(key: string, allowed: number, now: number): Promise<boolean>;
  /** Whether `take` would refuse. It only reads. */
  isFull(key: string, allowed: number, now: number): Promise<boolean>;
  /** Takes back the newest try. */
  refund(key: string): Promise<void>;
  /** For a lease, which is a key with one try: starts its window again, unless it was cleared. */
  renew(key: string, now: number): Promise<void>;
  clear(key: string): Promise<void>;
};

/** A key has an address or an e-mail, or a password typed into the wrong field. So only its signature is stored. */
export function makeThrottle(windowMs: number): Throttle {
  const change = (key: string, next: (times: readonly number[]) => readonly number[] | null): Promise<boolean> =>
    changeTries(signatureOf(key), (before) => {
      const times = next(before);
      return times && { times, until: (times.at(-1) ?? 0) + windowMs };
    });
  // A try from the future was counted by a wrong clock.
  const within = (times: readonly number[], now: number): readonly number[] =>
    times.filter((at) => Math.abs(now - at) < windowMs);
  return {
    isFull: async (key, allowed, now) => within(await findTries(signatureOf(key)), now).length >= allowed,
    take: (key, allowed, now) =>
      change(key, (times) => {
        const recent = within(times, now);
        return recent.length < allowed ? [...recent, now] : null;
      }),
    refund: async (key) => void (await change(key, (times) => times.slice(0, -1))),
    renew: async (key, now) => void (await change(key, (times) => (times.length > 0 ? [now] : null))),
    clear: async (key) => void (await change(key, () => [])),
  };
}
