// Notices when the server's clock has leapt ahead by more than a year. That time does not count against a session: otherwise a wrong
// clock would sign every user out, and a guest who then saved something would lose the cookie to their progress.
import 'server-only';
import { clockSlackMs } from '#lib/cards/schedule/wrong-clock.ts';
import { database } from '../db.ts';

const dayMs = 86_400_000;
const shortestLeapMs = 366 * dayMs;

export type Leap = { readonly from: number; readonly lengthMs: number };

/** Records that the site is running at this time. Returns the last leap, until the clock is back before its end. */
export async function noteTime(now: number): Promise<Leap | null> {
  const db = await database();
  const known = await db.clock.findFirst();
  let [leapFrom, leapTo] = [known?.leapFrom ?? null, known?.leapTo ?? null];
  if (!known || Math.abs(now - +known.seenAt) > dayMs) {
    if (known && now - +known.seenAt > shortestLeapMs) [leapFrom, leapTo] = [known.seenAt, new Date(now)];
    else if (leapTo && now < +leapTo) [leapFrom, leapTo] = [null, null];
    if (known && +known.seenAt - now > clockSlackMs) {
      console.error(
        `fencepost: The clock has gone back from ${known.seenAt.toISOString()}. Check it before anyone reviews.`,
      );
    }
    const row = { seenAt: new Date(now), leapFrom, leapTo };
    await db.clock.upsert({ where: { id: 'site' }, create: { id: 'site', ...row }, update: row });
  }
  // `seenAt` is up to a day old.
  return leapFrom && leapTo && { from: +leapFrom + dayMs, lengthMs: +leapTo - +leapFrom };
}
