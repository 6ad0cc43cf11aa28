// How fast a timeline plays. The clock slows down so that each sentence can be read; the axis is never stretched.
import type { Ms } from '#lib/lock/index.ts';
import { latestAt, nextSentenceAt, type Timeline } from './timeline.ts';

/** `slow` leaves time to press, and `fast` is for a run that the reader has seen. */
export type Pace = 'slow' | 'steady' | 'fast';

/** `axis` is the least time for the whole axis, and `letter` the time to read one letter of a sentence. */
const paces: Record<Pace, { readonly axis: Ms; readonly letter: Ms }> = {
  slow: { axis: 36_000, letter: 45 },
  steady: { axis: 18_000, letter: 45 },
  fast: { axis: 12_000, letter: 24 },
};

/** The next moment to show, and how long the present one stays. */
export function nextTick(timeline: Timeline, now: Ms, pace: Pace): { readonly at: Ms; readonly after: Ms } {
  const { length, sentences } = timeline;
  const { axis, letter } = paces[pace];
  const step = length > 50_000 ? 1000 : 500;
  const next = nextSentenceAt(timeline, now);
  const at = Math.min(next, (Math.floor(now / step) + 1) * step);
  const said = latestAt(sentences, now);
  const reading = said && next > said.at ? (said.text.length * letter) / (next - said.at) : 0;
  return { at, after: Math.round((at - now) * Math.max(axis / length, reading)) };
}
