// Reviews that were saved while the server's clock was far ahead. Their cards would not come back before that time. The clock may also
// be wrong now, so nothing is written until the learner grades such a card again, and the original times stay in the log.
import type { Day } from '#lib/day.ts';
import { type CardEvent, standing } from './fold.ts';
import type { Memory } from './schedule.ts';

const hourMs = 3_600_000;
/** A smaller error costs less than correcting it would. */
export const clockSlackMs = 72 * hourMs;

/** A card whose last review lies in the future counts as reviewed last night, and is due. */
export function believedMemory(memory: Memory, today: Day): Memory {
  if ((memory.lastReview ?? 0) <= today.end + clockSlackMs) return memory;
  return { ...memory, lastReview: today.start - 6 * hourMs, due: today.start };
}

export const newestOf = (log: readonly CardEvent[]): number => standing(log).at(-1)?.at ?? 0;

/**
 * Events that undo those in the future, and copies of them that end half a day ago. The copies keep their distances, and stay after the
 * earlier events. Their ids begin with `id`.
 */
export function corrections(log: readonly CardEvent[], now: number, id: string): readonly CardEvent[] {
  const [counting, newest] = [standing(log), newestOf(log)];
  if (newest <= now + clockSlackMs) return [];
  const shiftMs = newest - (now - 12 * hourMs);
  const earliest = counting.findLast(({ at }) => at <= now)?.at ?? 0;
  return counting
    .filter(({ at }) => at > now)
    .flatMap((event, index): readonly CardEvent[] => [
      { kind: 'undo', id: `${id} undo ${index}`, at: now, seen: log.length, undoes: event.id },
      { ...event, id: `${id} copy ${index}`, at: Math.max(event.at - shiftMs, earliest), seen: log.length + index },
    ]);
}
