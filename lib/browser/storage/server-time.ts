'use client';
// The server's time, as far as this browser can tell. The learner's own clock may be wrong by minutes or days, so it
// only measures how long ago the server last sent its time.
import { readLocal, writeLocal } from './local-store.ts';

const key = 'fencepost-clock';

/** How far the server's clock is ahead of this one; null until the server has sent its time. */
let aheadMs: number | null = null;
let isMeasured = false;

/** After a longer round trip, it is unclear when the server read its clock. */
const maxTripMs = 10_000;

/** Takes the time from an answer of the server. `sentAt` and `receivedAt` are by this browser's clock. */
export function noteServerTime(serverTime: number, sentAt: number, receivedAt: number): void {
  const trip = receivedAt - sentAt;
  if (trip < 0 || trip > maxTripMs) return;
  aheadMs = serverTime - (sentAt + trip / 2);
  isMeasured = true;
  writeLocal(key, { aheadMs, serverTime });
}

/** The last measurement of any page, for a start without a network. The clock may have been set back since. */
function storedAheadMs(): number {
  const stored = readLocal(key) as { aheadMs: number; serverTime: number } | null;
  return (stored && Math.max(stored.aheadMs, stored.serverTime - Date.now())) || 0;
}

/** Takes a time that is known to have passed, unless the server has said better. */
export function catchUpTo(past: number): void {
  if (!isMeasured && past > serverTime()) aheadMs = past - Date.now();
}

/** The server's time: never before `madeAt`, when it rendered the page. Until measured, that counts as now. */
export function serverTime(madeAt?: number): number {
  if (madeAt !== undefined) aheadMs ??= madeAt - Date.now();
  return Math.max(madeAt ?? 0, Math.round(Date.now() + (aheadMs ?? storedAheadMs())));
}
