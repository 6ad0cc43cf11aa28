// How fast a timeline plays. The clock slows down so that each sentence can be read; the axis is never stretched.
import type { Ms } from '#lib/lock/index.ts';
import { grain, latestAt, nextSentenceAt, shownTime, type Timeline } from './timeline.ts';

/** `slow` leaves time to press, and `fast` is for a run that the reader has seen. */
export type Pace = 'slow' | 'steady' | 'fast';

/** `axis` is the least time for the whole axis, and `letter` the time to read one letter of a sentence. */
const paces: Record<Pace, { readonly axis: Ms; readonly letter: Ms }> = {
  slow: { axis: 36_000, letter: 45 },
  steady: { axis: 18_000, letter: 45 },
  fast: { axis: 12_000, letter: 24 },
};

/** Labels such as a countdown change about this often. Faster, they could not be read. */
const tickMs: Ms = 800;

export type Tick = { readonly at: Ms; readonly after: Ms };

/** The next moment at which the picture changes, and how long the clock takes to get there. */
export function nextTick(timeline: Timeline, now: Ms, pace: Pace): Tick {
  const { length, sentences, states } = timeline;
  const { axis, letter } = paces[pace];
  const next = nextSentenceAt(timeline, now);
  const said = latestAt(sentences, now);
  const reading = said && next > said.at ? (said.text.length * letter) / (next - said.at) : 0;
  const slowdown = Math.max(axis / length, reading);
  const gap = Math.min(next, states.find(({ at }) => at > now)?.at ?? next) - now;
  const step = Math.max(grain, shownTime(gap / Math.max(1, Math.round((gap * slowdown) / tickMs))));
  return { at: now + step, after: Math.round(step * slowdown) };
}
