// The quiz, the demos and Progress are one press from home, beside the way to the plan.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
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

export function PlanLinks({ hasEvenings }: { readonly hasEvenings: boolean }): ReactNode {
  return (
    <HomeLinks>
      <Anchor href={hasEvenings ? '/plan/evenings' : '/plan'}>
        {hasEvenings ? 'The whole plan' : 'Change the plan'}
      </Anchor>
    </HomeLinks>
  );
}
