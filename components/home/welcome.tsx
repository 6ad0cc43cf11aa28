'use client';
// The home page without a plan: what this is, or what to continue. Seat 14A stands beside it until a chapter is begun.
import { type ComponentProps, type ReactNode, useState } from 'react';
import { buttonClass } from '#components/ui/button.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { defaultMinutes } from '#lib/plan/types.ts';
import { quizAddress } from '#lib/quiz/address.ts';
import { FirstMinute } from './first-minute.tsx';
import { LinkRows } from './link-rows.tsx';
import { SittingLink } from './plan-links.tsx';

const journeys = [
  { href: '/lessons', action: 'Read the lessons', why: 'From the first race to the Redlock debate' },
  { href: '/review', action: 'Review cards', why: 'Each returns before you forget it' },
  { href: '/wizard', action: 'Choose a lock', why: 'The wizard finds the one that you need, if any' },
  { href: '/practice', action: 'Practise the answer', why: 'With a template, in your own words, or in a mock' },
] as const;

const Tomorrow = (): ReactNode => (
  <p className="-mb-2.5 text-[0.9375rem] *:inline-block *:py-2.5 sm:mt-2 sm:text-base">
    <SittingLink />
  </p>
);

function Introduction(): ReactNode {
  return (
    <header>
      <h1 className="page-title">Learn distributed locks before your interview</h1>
      <p className="mt-1 text-muted max-sm:text-[0.9375rem]/snug sm:mt-4 sm:text-lg">
        {`Lessons, cards and quizzes, ${defaultMinutes} minutes an evening.`}
      </p>
      <p className="mt-2.5 flex flex-wrap gap-2 *:whitespace-nowrap max-sm:*:px-3 sm:mt-6 sm:gap-3 sm:*:min-h-12 sm:*:px-5">
        <HoverPrefetchLink href="/plan" className={`${buttonClass('primary')} max-sm:flex-1`}>
          Plan my evenings
        </HoverPrefetchLink>
        <a href={quizAddress()} className={buttonClass()}>
          Quiz me
        </a>
        <HoverPrefetchLink href="/demos" className={buttonClass()}>
          Demos
        </HoverPrefetchLink>
      </p>
      <Tomorrow />
    </header>
  );
}

/** The parts of a returning visitor's page. Without a `picture`, they get the seat. */
export type ReturningParts = {
  readonly lead: ReactNode;
  readonly button: ReactNode;
  readonly rows: ReactNode;
  readonly picture: ReactNode;
  readonly fence: ReactNode;
  readonly isReading: boolean;
};

type Props = Omit<ComponentProps<typeof FirstMinute>, 'leads'> & { readonly returning: ReturningParts | null };

export function Welcome({ returning, ...minute }: Props): ReactNode {
  // Saved work refreshes the page. Once a visitor has touched the seat, that must not move or remove it.
  const [held, setHeld] = useState<{ readonly returning: ReturningParts | null } | null>(null);
  const parts = held ? held.returning : returning;
  const seat = (
    <div
      key="seat"
      className={parts ? 'home-picture' : 'min-w-0 lg:row-span-2 lg:pt-2'}
      onFocusCapture={() => setHeld({ returning: parts })}
    >
      <FirstMinute {...minute} leads={parts ? 'never' : 'later'} />
    </div>
  );
  if (!parts)
    return (
      <article
        data-newcomer=""
        className="page page-wide grid gap-x-16 gap-y-8 max-sm:gap-y-2.5 max-sm:pt-2.5 lg:grid-cols-[5fr_6fr] lg:grid-rows-[auto_1fr] lg:gap-y-10"
      >
        <Introduction />
        {seat}
        <LinkRows label="Or go your own way" links={journeys} />
      </article>
    );
  const { lead, button, rows, picture, fence, isReading } = parts;
  return (
    <article data-reading={isReading && picture ? '' : undefined} className="page page-wide home">
      {lead}
      {button}
      {picture ? <div className="home-picture">{picture}</div> : seat}
      <div className="min-w-0 lg:mt-2.5">{rows}</div>
      {fence && <div className="col-span-full lg:mt-2">{fence}</div>}
    </article>
  );
}
