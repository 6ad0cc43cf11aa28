// One card's history, newest first, under a line on how well the learner knows it now.
import type { ReactNode } from 'react';
import { counted, numberText, percent, shortDate } from '#components/ui/figures.ts';
import type { HistoryStep } from '#lib/cards/schedule/fold.ts';
import { missedAtOf } from '#lib/cards/schedule/mistake.ts';
import { durationText, grades, retrievability } from '#lib/cards/schedule/schedule.ts';
import { dateAt, type LocalDay } from '#lib/day.ts';
import { Folded, Table } from './table.tsx';

const unfolded = 12;
const head = ['Day', 'Grade', 'Interval'];
const eventNames = {
  bring: 'Added to your cards',
  miss: 'Missed',
  aside: 'Set aside',
  pause: 'Paused',
  resume: 'Resumed',
  back: 'Taken back',
  set: 'Imported',
  undo: 'Undone',
};

function rowOf({ event, after }: HistoryStep, today: LocalDay): readonly string[] {
  const day = shortDate(dateAt(event.at, today.zone), today.date);
  if (event.kind === 'grade') return [day, grades[event.grade - 1]!, durationText(after.due - event.at)];
  const interval = event.kind === 'set' && after.lastReview !== null ? durationText(after.due - after.lastReview) : '–';
  return [day, eventNames[event.kind], interval];
}

export function CardHistory({
  history,
  today,
  now,
}: {
  history: readonly HistoryStep[];
  today: LocalDay;
  now: number;
}): ReactNode {
  const memory = history.at(-1)?.after;
  const events = history.map(({ event }) => event);
  const rows = history.map((step) => rowOf(step, today)).reverse();
  return (
    <section aria-labelledby="history" className="mt-12">
      <h2 id="history" className="mb-3 text-lg font-[600]">
        History
      </h2>
      <p className="mb-3">
        {memory?.lastReview
          ? `${counted(memory.reps, 'review')}, ${counted(memory.lapses, 'lapse')}. Your chance to recall it now: ${percent(retrievability(memory, now))}.`
          : 'You have not reviewed this card yet.'}
        {missedAtOf(events, today) !== undefined &&
          ' You missed it, so it comes back each day until you know it on a later day.'}
      </p>
      {rows.length > 0 && <Table caption="History, newest first" head={head} rows={rows.slice(0, unfolded)} />}
      {rows.length > unfolded && (
        <Folded summary={`${numberText(rows.length - unfolded)} earlier`}>
          <Table caption="Earlier history" head={head} rows={rows.slice(unfolded)} />
        </Folded>
      )}
    </section>
  );
}
