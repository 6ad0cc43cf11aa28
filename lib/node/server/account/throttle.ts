// Slows down password guessing: after ten failures for one e-mail within 15 minutes, further tries are refused until the oldest failure is
// 15 minutes old. Kept in memory, since one process serves the site; a restart clears it.
import 'server-only';

const windowMs = 15 * 60_000;
const allowed = 10;
const mostKeys = 10_000;
const tries = new Map<string, number[]>();

const recent = (key: string, now: number) => (tries.get(key) ?? []).filter((at) => at > now - windowMs);

export function isThrottled(key: string, now: number): boolean {
  return recent(key, now).length >= allowed;
}

/** Counts a try before the password is checked, so that parallel tries count too. `clearTries` clears the count. */
export function recordTry(key: string, now: number): void {
  // Limit memory by dropping the key whose last failure is oldest.
  if (tries.size >= mostKeys) tries.delete(tries.keys().next().value ?? '');
  const times = [...recent(key, now), now];
  tries.delete(key);
  tries.set(key, times);
}

export function clearTries(key: string): void {
  tries.delete(key);
}
