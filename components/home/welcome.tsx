'use client';
// The home page without a plan: what this is and seat 14A, or what to continue and the fence. Then the journeys.
import { type ComponentProps, type ReactNode, useState } from 'react';
import { buttonClass } from '#components/ui/button.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { defaultMinutes } from '#lib/plan/types.ts';
import { quizAddress } from '#lib/quiz/address.ts';
import { FirstMinute } from './first-minute.tsx';
import { LinkRows } from './link-rows.tsx';
import { SittingLink } from './plan-links.tsx';

const journeys = [
  { href: '/lessons', action: 'Study lessons', why: 'From the first race to the Redlock debate.' },
  { href: '/review', action: 'Drill cards', why: 'Each returns before you forget it.' },
  { href: '/wizard', action: 'Choose a lock', why: 'A few questions show which one you need, if any.' },
  { href: '/practice', action: 'Practise the answer', why: 'With a template, in a mock, or on puzzles.' },
] as const;

const progress = { href: '/progress', action: 'Progress', why: 'Each chapter, and your open mistakes.' };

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
        {`Lessons, cards and quizzes, ${defaultMinutes} minutes a day.`}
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

/** A returning visitor sees `children` in place of the introduction, and their `fence` in place of the seat. */
type Props = ComponentProps<typeof FirstMinute> & { readonly fence: ReactNode; readonly children: ReactNode };

export function Welcome({ fence, children, ...minute }: Props): ReactNode {
  // Saved work refreshes the page. Once a visitor has touched the seat, that must not move or remove it.
  const [held, setHeld] = useState<{ readonly isNew: boolean } | null>(null);
  const isNew = held?.isNew || !children;
  if (fence && !held)
    return (
      <article className="page page-wide grid grid-cols-1 gap-x-16 gap-y-1 lg:grid-cols-[6fr_5fr] lg:gap-y-10">
        <div className="min-w-0">{children}</div>
        <div className="max-w-[30rem] max-lg:mb-7">
          {fence}
          <Tomorrow />
        </div>
        <div className="col-span-full *:gap-x-8 lg:*:grid lg:*:grid-cols-4">
          <LinkRows label="Or go your own way" links={journeys} />
        </div>
      </article>
    );
  return (
    <article
      data-newcomer={isNew || undefined}
      className="page page-wide grid gap-x-16 gap-y-8 max-sm:data-newcomer:gap-y-3 max-sm:data-newcomer:pt-3 lg:grid-cols-[5fr_6fr] lg:grid-rows-[auto_1fr] lg:gap-y-10"
    >
      {isNew ? (
        <Introduction />
      ) : (
        <div className="min-w-0">
          {children}
          <Tomorrow />
        </div>
      )}
      <div className="min-w-0 lg:row-span-2 lg:pt-2" onFocusCapture={() => setHeld({ isNew })}>
        <FirstMinute {...minute} />
      </div>
      <LinkRows label="Or go your own way" links={isNew ? [...journeys, progress] : journeys} />
    </article>
  );
}
