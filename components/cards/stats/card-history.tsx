// One card's history, newest first, under a line on how well the learner knows it now.

import type { ReactNode } from 'react';
import { percent, shortDate } from '#components/ui/figures.ts';
import { ListHead } from '#components/ui/list/rows.tsx';
import type { HistoryStep } from '#lib/cards/schedule/fold.ts';
import { missedAtOf } from '#lib/cards/schedule/mistake.ts';
import { type GradeNumber, type Memory, retrievability } from '#lib/cards/schedule/schedule.ts';
import { intervalsOf } from '#lib/cards/stats/intervals.ts';
import { dateAt, type LocalDay } from '#lib/day.ts';
import { counted, numberText } from '#lib/in-words.ts';
import { Folded, Table } from './table.tsx';

const unfolded = 12;
const head = ['Day', 'What happened', 'Due in'];
/** Hard and Easy come from an import or an earlier release. */
const gradeNames: Readonly<Record<GradeNumber, string>> = {
  1: 'Missed it',
  2: 'Knew it (hard)',
  3: 'Knew it',
  4: 'Knew it (easy)',
};
const eventNames = {
  bring: 'Added to your cards',
  miss: 'Missed outside Cards',
  aside: 'Set aside',
  pause: 'Paused',
  resume: 'Resumed',
  back: 'Restored',
  set: 'Imported',
  undo: 'Undone',
};

function rowOf({ event }: HistoryStep, interval: string, today: LocalDay): readonly string[] {
  const day = shortDate(dateAt(event.at, today.zone), today.date);
  return [day, event.kind === 'grade' ? gradeNames[event.grade] : eventNames[event.kind], interval];
}

const timesOf = (count: number): string => ['once', 'twice'][count - 1] ?? counted(count, 'time');

function summaryOf(memory: Memory | undefined, isMissed: boolean, now: number): string {
  if (!memory?.lastReview) return 'You have not reviewed this card yet.';
  const lapses = memory.lapses > 0 ? `, and forgot it ${timesOf(memory.lapses)}` : '';
  const counts = `You reviewed this card ${timesOf(memory.reps)}${lapses}.`;
  // Just after a miss, the scheduler's chance is 100%.
  if (isMissed || memory.lapsedAt) return counts;
  return `${counts} Your chance to recall it now is ${percent(retrievability(memory, now))}.`;
}

export function CardHistory({
  cardId,
  history,
  memory,
  today,
  now,
}: {
  cardId: string;
  history: readonly HistoryStep[];
  /** As it is stored, which an earlier release may have done by its own rules. */
  memory: Memory | undefined;
  today: LocalDay;
  now: number;
}): ReactNode {
  const events = history.map(({ event }) => event);
  const isMissed = missedAtOf(cardId, events, today) !== undefined;
  const intervals = intervalsOf(cardId, history, today);
  const rows = history.map((step, at) => rowOf(step, intervals[at]!, today)).reverse();
  return (
    <section aria-labelledby="history" className="mt-8">
      <ListHead id="history">History</ListHead>
      <p className="my-3">
        {summaryOf(memory, isMissed, now)}
        {isMissed && ' You missed it, so it comes back until you know it on a later day.'}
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
