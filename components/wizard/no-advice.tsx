// The ending after "None of these". Advice for the nearest case could be wrong, so it says how to go on without any.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { StepEnd } from '#components/plan/step-end.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { Actions, MainLink } from '#components/ui/screen.tsx';
import { wizardHref } from '#lib/wizard/address.ts';
import type { NoAdvicePage } from '#lib/wizard/page.ts';
import { stepsWithoutAdvice } from '#lib/wizard/recall.ts';
import type { Answers, Tree } from '#lib/wizard/tree.ts';
import { RecallButton } from './recallable.tsx';

export const noAdviceTitle = 'The wizard has no advice for this case';

type Props = { readonly tree: Tree; readonly answers: Answers; readonly page: NoAdvicePage };

export function NoAdvice({ tree, answers, page }: Props): ReactNode {
  return (
    <article className="page">
      <PageHeader title={noAdviceTitle}>
        <p className="text-base sm:text-lg">
          Advice for a similar case could be wrong for yours. Work it out like this:
        </p>
      </PageHeader>
      <ol className="list-decimal space-y-2 pl-6 font-serif text-lg/normal">
        {stepsWithoutAdvice.map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ol>
      <p className="mt-4 flex flex-wrap gap-x-6">
        <Link href={wizardHref(tree, answers, page.question.id)} className="inline-flex min-h-11 items-center">
          Back to the question
        </Link>
        {page.path.length > 0 && (
          <Link href={wizardHref(tree, {})} className="inline-flex min-h-11 items-center">
            Start again
          </Link>
        )}
      </p>
      <Actions>
        <StepEnd kind="wizard" isMain isInBar />
        <span data-silent-tonight="" className="contents">
          <MainLink href="/lessons/trade-offs">Read how to decide</MainLink>
        </span>
        <RecallButton isMain={false} />
      </Actions>
    </article>
  );
}
