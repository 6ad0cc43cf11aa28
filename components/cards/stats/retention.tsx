// True retention by period, held against the goal. Few reviews are shown as a count, because a percentage would look
// too exact.
import type { ReactNode } from 'react';
import { percent } from '#components/ui/figures.ts';
import { retentionGoal } from '#lib/cards/schedule/schedule.ts';
import { matureDays, type PassCount, type StudyDays } from '#lib/cards/stats/days.ts';
import { minForShare, retentionByPeriod, retentionOver, verdictOn } from '#lib/cards/stats/retention.ts';
import { counted, numberText } from '#lib/in-words.ts';
import { Section } from './section.tsx';
import { Folded, Table } from './table.tsx';

const goal = percent(retentionGoal);
const comparisons = {
  below: `That is below the goal of ${goal}.`,
  unsure: `The goal is ${goal}, but it is too early to say that you are behind.`,
  near: `That is close to the goal of ${goal}.`,
  above: `That is above the goal of ${goal}.`,
};

function findingOf(days: StudyDays): string {
  const month = retentionOver(days, 30).all;
  const when = [...days.keys()].some((ago) => ago >= 30) ? ' in the last 30 days' : '';
  if (month.of === 0)
    return when
      ? `No card came back${when}.`
      : 'When your cards come back on a later day, you see here how many you still knew.';
  const verdict = verdictOn(month);
  if (verdict === 'too-few')
    return `You recalled ${month.passed} of ${counted(month.of, 'card')} that came back${when}.`;
  return `You recalled ${percent(month.passed / month.of)} of the cards that came back${when}. ${comparisons[verdict]}`;
}

function share({ passed, of }: PassCount): ReactNode {
  if (of === 0) return '–';
  if (of < minForShare) return <span className="whitespace-nowrap">{`${passed} of ${of}`}</span>;
  return (
    <>
      {percent(passed / of)}{' '}
      <span className="text-sm whitespace-nowrap text-muted max-sm:block">of {numberText(of)}</span>
    </>
  );
}

/** The line marks the goal. */
function Meter({ passed, of }: PassCount): ReactNode {
  return (
    <span aria-hidden="true" className="relative h-2.5 rounded-xs bg-line/60 forced-color-adjust-none">
      <span className="block h-full rounded-xs bg-read" style={{ width: `${(100 * passed) / of}%` }} />
      <span className="absolute -inset-y-1 w-0.5 bg-ink" style={{ left: goal }} />
    </span>
  );
}

export function Retention({ days }: { days: StudyDays }): ReactNode {
  const periods = retentionByPeriod(days).filter(([, { all }]) => all.of > 0);
  const hasLongGaps = periods.some(([, { mature }]) => mature.of > 0);
  return (
    <Section id="retention" title="What you remember" finding={findingOf(days)}>
      {periods.length > 0 && (
        <div className="raised-sheet py-4">
          <ul className="grid grid-cols-[auto_minmax(0,1fr)_auto] items-center gap-x-4 gap-y-3 tabular-nums">
            {periods.map(([name, { all }]) => (
              <li key={name} className="col-span-3 grid grid-cols-subgrid items-center">
                <span>{name}</span> <Meter {...all} /> <span className="text-right">{share(all)}</span>
              </li>
            ))}
          </ul>
          <p className="mt-3 text-sm text-muted">
            Cards that you knew at the first try. The line is the goal of {goal}.
          </p>
        </div>
      )}
      {hasLongGaps && (
        <Folded summary="By how long you had not seen a card">
          <Table
            caption="Cards recalled"
            head={['Period', `Under ${matureDays} days`, 'Longer']}
            rows={periods.map(([name, { young, mature }]) => [name, share(young), share(mature)])}
          />
        </Folded>
      )}
    </Section>
  );
}
