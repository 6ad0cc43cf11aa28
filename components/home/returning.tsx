// The top of the home page for a learner who has no plan, or has stopped it: what to continue, with one main button.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { mockStep, type NextChapter, type NextStep } from '#lib/plan/progress/next-steps.ts';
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
  readonly chapter: NextChapter | null;
  readonly steps: readonly NextStep[];
  readonly due: number;
  /** The plan that the learner has stopped. */
  readonly ended: { readonly outcome: InterviewOutcome | null } | null;
};

/** `cards` is the step that reviews today's cards, if any are due. */
function Chapter({
  chapter,
  cards,
}: {
  readonly chapter: NextChapter;
  readonly cards: NextStep | undefined;
}): ReactNode {
  const { number, title, question, href, isBegun, minutesLeft } = chapter;
  return (
    <>
      <PageHeader eyebrow={`Chapter ${number} · ${minutesLeft} min${isBegun ? ' left' : ''}`} title={title}>
        <p className="font-serif leading-snug text-ink sm:text-xl">{question}</p>
      </PageHeader>
      <div className="-mt-4 mb-3 grid auto-cols-fr gap-x-2.5 gap-y-1 text-center sm:mb-6 sm:auto-cols-[12rem]">
        <Anchor href={href} className={`${buttonClass('primary')} min-h-12 px-2!`}>
          {isBegun ? 'Continue reading' : 'Start reading'}
        </Anchor>
        {cards && (
          <>
            <Anchor href={cards.href} aria-describedby="cards-reason" className={`${buttonClass()} col-start-2 px-2!`}>
              {cards.action}
            </Anchor>
            <p id="cards-reason" className="col-start-2 text-xs text-muted">
              {cards.why}
            </p>
          </>
        )}
      </div>
    </>
  );
}

function MainStep({ title, step }: { readonly title: string; readonly step: NextStep }): ReactNode {
  return (
    <>
      <PageHeader title={title} />
      <Anchor
        href={step.href}
        aria-describedby="main-reason"
        className={`${buttonClass('primary')} -mt-3 flex! min-h-12 text-center sm:w-fit sm:px-6`}
      >
        {step.action}
      </Anchor>
      <p id="main-reason" className="mt-2 mb-5 text-[0.9375rem] text-muted">
        {step.why}
      </p>
    </>
  );
}

export function Returning({ chapter, steps, due, ended }: Props): ReactNode {
  const isResting = ended !== null && due === 0;
  const [main = mockStep, ...later] = isResting ? [planAgain(ended.outcome), ...steps] : steps;
  const cards = due > 0 ? main : undefined;
  const reads = chapter !== null && !ended;
  const others = reads ? steps.filter((step) => step !== cards && step.href !== chapter.href) : later;
  return (
    <>
      {reads ? (
        <Chapter chapter={chapter} cards={cards} />
      ) : (
        <MainStep title={ended ? 'Your plan has ended' : 'Keep going'} step={main} />
      )}
      {others.length > 0 && <LinkRows label="Also to continue" links={others} />}
      <HomeLinks>{!isResting && <Anchor href="/plan">Plan for an interview</Anchor>}</HomeLinks>
    </>
  );
}
