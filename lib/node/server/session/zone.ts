// The learner's time zone, which decides what day it is for them. The browser sends it in a small cookie
// (lib/browser/storage/head-scripts.ts) that does not identify the learner.
import 'server-only';
import { cache } from 'react';
import { dayAt, type LocalDay, zoneNamed } from '#lib/day.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { cookieJar } from '../request/this-request.ts';
import { viewer } from './viewer.ts';

const zoneCookie = 'fencepost-zone';

/** The browser's zone; until it has sent one, the zone of the learner's last plan; else UTC. */
export const learnerZone = cache(async (): Promise<string> => {
  const said = zoneNamed((await cookieJar()).get(zoneCookie)?.value ?? '');
  if (said) return said;
  const who = await viewer();
  if (!who) return 'UTC';
  return zoneNamed((await findSettings(who.id))?.zone ?? '') ?? 'UTC';
});

/** The viewer's day. */
export async function learnerDay(now: number): Promise<LocalDay> {
  return dayAt(now, await learnerZone());
}
