import 'server-only';
import type { ShownEvening } from '#lib/plan/shown.ts';
import { viewer } from '../session/viewer.ts';
import { learnerDay } from '../session/zone.ts';
import { runningEvening } from './tonight.ts';

/** GET /api/tonight: the evening that the viewer has begun today, for the step bar; null if there is none. */
export async function sendTonight(): Promise<ShownEvening | null> {
  const who = await viewer();
  return who ? runningEvening(who.id, await learnerDay(Date.now())) : null;
}
