// The quiz, the demos and Progress are one press from home, beside the way to the plan.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { sittingHref } from '#lib/plan/shown.ts';
import { quizAddress } from '#lib/quiz/address.ts';

export function HomeLinks({ children }: { readonly children?: ReactNode }): ReactNode {
  return (
    <p className="flex flex-wrap gap-x-3.5 text-sm *:py-3 sm:mt-4 sm:gap-x-5 sm:text-[0.9375rem]">
      <a href={quizAddress()}>Quiz me</a>
      <Anchor href="/demos">Demos</Anchor>
      <Anchor href="/progress">Progress</Anchor>
      {children}
    </p>
  );
}

export const SittingLink = (): ReactNode => <Anchor href={sittingHref}>My interview is tomorrow</Anchor>;

/** `isLate`: the plan is a sitting already, or the interview is today. */
type Props = { readonly hasEvenings: boolean; readonly isLate?: boolean | undefined };

export function PlanLinks({ hasEvenings, isLate }: Props): ReactNode {
  return (
    <HomeLinks>
      <Anchor href={hasEvenings ? '/plan/evenings' : '/plan'}>
        {hasEvenings ? 'The whole plan' : 'Change the plan'}
      </Anchor>
      {!isLate && <SittingLink />}
    </HomeLinks>
  );
}
