'use client';
// The four grades, each with the time when the card would come back. It is exact, since grading uses the same seeded
// scheduler.
import { Kbd } from '#components/ui/kbd.tsx';
import { dueDate } from '#lib/cards/schedule/queue.ts';
import {
  durationText,
  type GradeNumber,
  grades,
  type Memory,
  preview,
  type Weights,
} from '#lib/cards/schedule/schedule.ts';
import { daysBetween, type LocalDay } from '#lib/day.ts';

const dayMs = 86_400_000;

/** Minutes for a learning card, which comes back within this review; the learner's days for any other. */
function comesBack(after: Memory, now: number, today: LocalDay): string {
  const isLearning = after.state === 1 || after.state === 3;
  const days = isLearning ? 0 : daysBetween(today.date, dueDate(after, today));
  return `in ${durationText(days > 0 ? days * dayMs : after.due - now)}`;
}

export function GradeBar({
  cardId,
  memory,
  now,
  today,
  weights,
  grade,
}: {
  cardId: string;
  memory: Memory;
  now: number;
  today: LocalDay;
  weights: Weights;
  grade: (given: GradeNumber) => void;
}) {
  return (
    <fieldset aria-label="How well did you know it?" className="grid w-full grid-cols-4 gap-2">
      {preview(cardId, memory, now, weights).map(({ grade: given, after }) => (
        <button
          key={given}
          type="button"
          onClick={() => grade(given)}
          className="flex min-h-14 flex-col items-center justify-center rounded-[3px] border border-muted hover:border-ink hover:bg-raised"
        >
          <span className="flex items-center gap-2 font-[560]">
            {grades[given - 1]} <Kbd>{given}</Kbd>
          </span>
          <span className="text-center text-xs text-muted sm:text-sm">{comesBack(after, now, today)}</span>
        </button>
      ))}
    </fieldset>
  );
}
