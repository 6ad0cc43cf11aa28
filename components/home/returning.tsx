// The top of the home page for a learner who has no plan, or has stopped it: what to continue, with one main button.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { mockStep, type NextStep } from '#lib/plan/progress/next-steps.ts';
import type { InterviewOutcome } from '#lib/plan/types.ts';
import { LinkRows } from './link-rows.tsx';
import { HomeLinks } from './plan-links.tsx';

const replies: Readonly<Record<InterviewOutcome, string>> = {
  well: 'Well done. ',
  unsure: 'The waiting is the hard part. ',
  badly: 'One interview is not the last. ',
};

const planAgain = (outcome: InterviewOutcome | null): NextStep => ({
  action: 'Plan another interview',
  why: `${outcome ? replies[outcome] : ''}No cards are due, and your progress is kept.`,
  href: '/plan',
});

type Props = {
  readonly steps: readonly NextStep[];
  readonly due: number;
  /** The plan that the learner has stopped. */
  readonly ended: { readonly outcome: InterviewOutcome | null } | null;
};

export function Returning({ steps, due, ended }: Props): ReactNode {
  const isResting = ended !== null && due === 0;
  const [main = mockStep, ...others] = isResting ? [planAgain(ended.outcome), ...steps] : steps;
  return (
    <>
      <PageHeader title={ended ? 'Your plan has ended' : 'Keep going'} />
      <Anchor
        href={main.href}
        aria-describedby="main-reason"
        className={`${buttonClass('primary')} -mt-3 flex! min-h-12 text-center sm:w-fit sm:px-6`}
      >
        {main.action}
      </Anchor>
      <p id="main-reason" className="mt-2 mb-5 text-[0.9375rem] text-muted">
        {main.why}
      </p>
      {others.length > 0 && <LinkRows label="Also to continue" links={others} />}
      <HomeLinks>{!isResting && <Anchor href="/plan">Plan for an interview</Anchor>}</HomeLinks>
    </>
  );
}
