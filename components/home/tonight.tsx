// The home page of a learner with a plan: what to do tonight, how long it takes, and one button.

import type { ReactNode } from 'react';
import { EveningPosts } from '#components/plan/evening-posts.tsx';
import { EveningSteps } from '#components/plan/evening-steps.tsx';
import { LinkToLeftOut } from '#components/plan/left-out.tsx';
import { type AcceptOffer, OfferForm } from '#components/plan/offer-form.tsx';
import { StartButton } from '#components/plan/start-button.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import type { OfferedMinutes } from '#lib/plan/planner/cuts.ts';
import {
  type Break,
  breakInWords,
  daysLeft,
  fitInWords,
  type Names,
  postsOf,
  sittingInWords,
} from '#lib/plan/posts.ts';
import { minutesLeft, type ShownEvening } from '#lib/plan/shown.ts';
import { type Evening, hasCuts, type Plan, type PlanSettings } from '#lib/plan/types.ts';
import { BesideFence } from './beside-fence.tsx';
import { PlanLinks } from './plan-links.tsx';

type TonightProps = {
  readonly settings: PlanSettings & { readonly startedOn: string };
  readonly plan: Plan;
  readonly evening: ShownEvening;
  readonly begun: boolean;
  readonly finished: readonly Evening[];
  readonly pause: Break | null;
  readonly offersPlacement: boolean;
  readonly fence: ReactNode;
  /** On the day of the interview: what the learner can do, and what to look at. */
  readonly summary: ReactNode;
  readonly names: Names;
  readonly findOffer: () => OfferedMinutes;
  readonly accept: AcceptOffer;
  readonly start: () => Promise<void>;
};

/** How long until the interview, and what a break has changed. */
function Lead({
  settings: { interview },
  plan: { leftOut, isSitting },
  evening: { date },
  pause,
  names,
}: TonightProps): ReactNode {
  if (interview === null) {
    return (
      <p>
        No interview date. <Anchor href="/plan">Set one</Anchor>
      </p>
    );
  }
  if (isSitting) return <p>{`Your interview is ${interview === date ? 'today' : 'tomorrow'}. ${sittingInWords}`}</p>;
  if (interview === date) return <p>Your interview is today.</p>;
  return (
    <p>
      {daysLeft(date, interview)} to your interview.{' '}
      <span className={pause || hasCuts(leftOut) ? 'mt-1 block text-[0.9375rem]' : ''}>
        {pause ? breakInWords(pause, leftOut, names) : fitInWords(leftOut)} <LinkToLeftOut leftOut={leftOut} />
      </span>
    </p>
  );
}

export function Tonight(props: TonightProps): ReactNode {
  const { settings, plan, evening, begun, finished, offersPlacement, names, findOffer, accept, start } = props;
  const { startedOn, interview, level } = settings;
  const left = minutesLeft(evening);
  const isAhead = interview !== null && interview > evening.date;
  const when = interview === evening.date ? 'This morning' : 'Tonight';
  const steps = (
    <>
      <PageHeader title={`${when}, ${left} ${left === 1 ? 'minute' : 'minutes'}`}>
        <Lead {...props} />
      </PageHeader>
      <EveningSteps steps={evening.steps} />
      <StartButton
        evening={evening}
        level={level}
        words={begun ? `Continue, ${left} min left` : 'Start'}
        start={start}
      />
      {offersPlacement && (
        <p className="mt-4 text-[0.9375rem] text-muted">
          Know some of this? <Anchor href="/quiz/placement">Skip what you know</Anchor>, 3 min
        </p>
      )}
    </>
  );
  return (
    <BesideFence above={steps} fence={props.fence}>
      {props.summary}
      <PlanLinks hasEvenings={isAhead && !plan.isSitting} isLate={plan.isSitting || interview === evening.date} />
      {!plan.isSitting && (
        <OfferForm
          leftOut={plan.leftOut}
          offer={begun ? undefined : findOffer()}
          names={names}
          isLast={plan.later.length === 0}
          accept={accept}
        />
      )}
      {isAhead && !plan.isSitting && (
        <EveningPosts
          posts={postsOf(plan, evening.date, names, finished)}
          startedOn={startedOn}
          interview={interview}
          change
        />
      )}
    </BesideFence>
  );
}
