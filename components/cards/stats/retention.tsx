// True retention by period, held against the goal. Few reviews are shown as a count, because a percentage would look
// too exact.
import type { ReactNode } from 'react';
import { numberText, percent } from '#components/ui/figures.ts';
import { retentionGoal } from '#lib/cards/schedule/schedule.ts';
import { matureDays, type StudyDays, type Tally } from '#lib/cards/stats/days.ts';
import { minForShare, retentionByPeriod, retentionOver, verdictOn } from '#lib/cards/stats/retention.ts';
import { Section } from './section.tsx';
import { Table } from './table.tsx';

const goal = `the goal of ${percent(retentionGoal)}`;
const verdictWords = { below: `below ${goal}`, near: `in line with ${goal}`, above: `above ${goal}` };

function findingOf(month: Tally): string {
  const verdict = verdictOn(month);
  if (verdict === 'too-few') return `Too few recent reviews to compare with ${goal}.`;
  return `You recalled ${percent(month.passed / month.of)} in the last 30 days, ${verdictWords[verdict]}.`;
}

function share({ passed, of }: Tally): ReactNode {
  if (of === 0) return '–';
  if (of < minForShare) return <span className="whitespace-nowrap">{`${passed} of ${of}`}</span>;
  return (
    <>
      {percent(passed / of)}{' '}
      <span className="text-sm whitespace-nowrap text-muted max-sm:block">of {numberText(of)}</span>
    </>
  );
}

export function Retention({ days }: { days: StudyDays }): ReactNode {
  const periods = retentionByPeriod(days).filter(([, { all }]) => all.of > 0);
  const rows = periods.map(([name, { young, mature, all }]) => [name, share(young), share(mature), share(all)]);
  return (
    <Section id="retention" title="True retention" finding={findingOf(retentionOver(days, 30).all)}>
      {rows.length > 0 ? (
        <>
          <Table caption="Cards recalled" head={['Period', 'Young', 'Mature', 'All']} rows={rows} />
          <p className="mt-3 text-sm text-muted">
            Counts a card’s first review each day. Only Again fails. Mature: last seen at least {matureDays} days
            earlier.
          </p>
        </>
      ) : (
        <p className="text-sm text-muted">A card counts when it comes back on a later day.</p>
      )}
    </Section>
  );
}
