'use client';
// The home page without a plan: what this is or what to continue, seat 14A, and the journeys.
import { type ComponentProps, type ReactNode, useState } from 'react';
import { buttonClass } from '#components/ui/button.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { defaultMinutes } from '#lib/plan/types.ts';
import { quizAddress } from '#lib/quiz/address.ts';
import { FirstMinute } from './first-minute.tsx';
import { LinkRows } from './link-rows.tsx';

const journeys = [
  { href: '/lessons', action: 'Study lessons', why: 'From the first race to the Redlock debate.' },
  { href: '/review', action: 'Drill cards', why: 'Each returns before you forget it.' },
  { href: '/wizard', action: 'Choose a lock', why: 'A few questions show which one you need, if any.' },
  { href: '/practice', action: 'Practise the answer', why: 'With a template, in a mock, or on puzzles.' },
] as const;

const progress = { href: '/progress', action: 'Progress', why: 'Each chapter, and your open mistakes.' };

function Introduction(): ReactNode {
  return (
    <header>
      <h1 className="font-serif text-[1.625rem]/[1.1] font-[640] tracking-[-0.015em] sm:text-[2.5rem]">
        Learn distributed locks before your interview
      </h1>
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
    </header>
  );
}

/** `children` is what a returning visitor sees in place of the introduction. */
type Props = ComponentProps<typeof FirstMinute> & { readonly children: ReactNode };

export function Welcome({ children, ...minute }: Props): ReactNode {
  // Saved work refreshes the page. Once a newcomer has touched the seat, that must not move it.
  const [isHeld, setHeld] = useState(false);
  const isNew = isHeld || !children;
  return (
    <article
      data-newcomer={isNew || undefined}
      className="page page-wide grid gap-x-16 gap-y-8 max-sm:data-newcomer:gap-y-3 max-sm:data-newcomer:pt-3 lg:grid-cols-[5fr_6fr] lg:grid-rows-[auto_1fr] lg:gap-y-10"
    >
      {isNew ? <Introduction /> : <div className="min-w-0">{children}</div>}
      <div className="min-w-0 lg:row-span-2 lg:pt-2" onFocusCapture={() => setHeld(isNew)}>
        <FirstMinute {...minute} />
      </div>
      <LinkRows label="Or go your own way" links={isNew ? [...journeys, progress] : journeys} />
    </article>
  );
}
