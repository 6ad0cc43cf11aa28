// The end of a plan: good luck on the morning, how it went, and whether to stop or go on.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { Choice } from '#components/plan/choice.tsx';
import { Button } from '#components/ui/button.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { type InterviewOutcome, outcomes } from '#lib/plan/types.ts';
import { HomeLinks } from './plan-links.tsx';

type End = (form: FormData) => Promise<void>;

const outcomeNames: Readonly<Record<InterviewOutcome, string>> = { well: 'Well', unsure: 'Not sure', badly: 'Badly' };

function OutcomeForm({ end, legend }: { end: End; legend: string }): ReactNode {
  return (
    <form action={end}>
      <Choice
        legend={legend}
        name="outcome"
        options={outcomes.map((value) => ({ value, label: outcomeNames[value] }))}
      />
      <p className="flex flex-wrap gap-3 max-sm:flex-col">
        <Button type="submit" variant="primary" name="next" value="stop">
          Stop here
        </Button>
        <Button type="submit" name="next" value="go-on">
          Keep studying
        </Button>
      </p>
    </form>
  );
}

export function GoodLuck({ end, summary }: { end: End; summary: ReactNode }): ReactNode {
  return (
    <>
      <PageHeader title="Good luck">
        <p>
          Ask before you design. Your <Link href="/cheat-sheet">cheat sheet</Link> is there until you go in.
        </p>
      </PageHeader>
      {summary}
      <details>
        <summary className="cursor-pointer py-3 text-muted">After the interview</summary>
        <OutcomeForm end={end} legend="How did it go?" />
      </details>
      <HomeLinks />
    </>
  );
}

export function HowDidItGo({ end }: { end: End }): ReactNode {
  return (
    <>
      <PageHeader title="How did it go?">
        <p>
          If the interview has moved, <Link href="/plan">set a new date</Link>.
        </p>
      </PageHeader>
      <OutcomeForm end={end} legend="It went" />
      <HomeLinks />
    </>
  );
}
