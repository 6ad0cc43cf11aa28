// How fast a timeline plays. The clock slows down so that each sentence can be read; the axis is never stretched.
import type { Ms } from '#lib/lock/index.ts';
import { grain, latestAt, nextSentenceAt, shownTime, type TimedSentence, type Timeline } from './timeline.ts';

/** `fast` is for a run that the reader has seen, or compares with others. */
export type Pace = 'steady' | 'fast';

/** The least time for the whole axis. */
const axisMs: Record<Pace, Ms> = { steady: 18_000, fast: 12_000 };

/** 200 words a minute, at every pace. The eye also needs a moment to find a short sentence. */
export const readingMs = (text: string): Ms => 300 * Math.max(4, text.split(' ').length);

/** Labels such as a countdown change about this often. Faster, they could not be read. */
const tickMs: Ms = 800;

/** A sentence that shares its moment waits for the next moment. At the end, the last sentence sums up the others. */
export function oneAtATime(sentences: readonly TimedSentence[], end: Ms): TimedSentence[] {
  let free = 0;
  return sentences.map((sentence) => {
    const at = Math.min(end, Math.max(free, sentence.at));
    free = at + grain;
    return { ...sentence, at };
  });
}

export type Tick = { readonly at: Ms; readonly after: Ms };

/** The next moment at which the picture changes, and how long the clock takes to get there. */
export function nextTick(timeline: Timeline, now: Ms, pace: Pace): Tick {
  const { length, sentences, states } = timeline;
  const next = nextSentenceAt(timeline, now);
  const said = latestAt(sentences, now);
  const reading = said && next > said.at ? readingMs(said.text) / (next - said.at) : 0;
  const slowdown = Math.max(axisMs[pace] / length, reading);
  const gap = Math.min(next, states.find(({ at }) => at > now)?.at ?? next) - now;
  const step = Math.max(grain, shownTime(gap / Math.max(1, Math.round((gap * slowdown) / tickMs))));
  return { at: now + step, after: Math.ceil(step * slowdown) };
}
