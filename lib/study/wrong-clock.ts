// Reviews that were saved while the server's clock was far ahead. Their cards would not come back before that time. The clock may also
// be wrong now, so nothing stored changes until the learner grades such a card again.
import type { Day } from './day.ts';
import type { CardEvent } from './fold.ts';
import type { Memory } from './schedule.ts';

const hourMs = 3_600_000;
/** A smaller error costs less than correcting it would. */
export const clockSlackMs = 72 * hourMs;

/** A card whose last review lies in the future counts as reviewed last night, and is due. */
export function believedMemory(memory: Memory, today: Day): Memory {
  if ((memory.lastReview ?? 0) <= today.end + clockSlackMs) return memory;
  return { ...memory, lastReview: today.start - 6 * hourMs, due: today.start };
}

/** The events that lie in the future, moved to end half a day ago. They keep their distances, and stay after the earlier events. */
export function movedToPast(log: readonly CardEvent[], now: number): readonly CardEvent[] {
  const newest = (events: readonly CardEvent[]): number => events.reduce((last, { at }) => Math.max(last, at), 0);
  if (newest(log) <= now + clockSlackMs) return [];
  const shiftMs = newest(log) - (now - 12 * hourMs);
  const earliest = newest(log.filter(({ at }) => at <= now));
  return log.filter(({ at }) => at > now).map((event) => ({ ...event, at: Math.max(event.at - shiftMs, earliest) }));
}
