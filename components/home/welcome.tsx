// The home page of a first visit: what this is, the way to a plan, and seat 14A.
import type { ComponentProps, ReactNode } from 'react';
import { buttonClass } from '#components/ui/button.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { defaultMinutes } from '#lib/plan/types.ts';
import { FirstMinute } from './first-minute.tsx';

const journeys = [
  { href: '/lessons', name: 'Study lessons', about: 'Every failure in them really runs.' },
  { href: '/review', name: 'Drill cards', about: 'Each returns before you forget it.' },
  { href: '/wizard', name: 'Choose a lock', about: 'Often the answer is none.' },
  { href: '/practice', name: 'Practise the answer', about: 'With a template, in a mock, or on puzzles.' },
] as const;

export function Welcome(props: ComponentProps<typeof FirstMinute>): ReactNode {
  return (
    <article className="page page-wide grid gap-x-16 gap-y-5 lg:grid-cols-[5fr_6fr] lg:grid-rows-[auto_1fr] lg:gap-y-10">
      <header>
        <h1 className="font-serif text-[1.75rem]/[1.12] font-[640] tracking-[-0.015em] sm:text-[2.5rem]">
          Learn distributed locks before your interview
        </h1>
        <p className="mt-2 text-muted max-sm:text-[0.9375rem]/snug sm:mt-4 sm:text-lg">
          {defaultMinutes} minutes an evening: short lessons, cards, and answers that you repair and keep.
        </p>
        <HoverPrefetchLink
          href="/plan"
          className={`${buttonClass('primary')} mt-3 min-h-12 max-sm:w-full sm:mt-6 sm:px-6`}
        >
          Plan my evenings
        </HoverPrefetchLink>
      </header>
      <div className="min-w-0 lg:row-span-2 lg:pt-2">
        <FirstMinute {...props} />
      </div>
      <ul aria-label="Or go your own way" className="self-start border-t border-ink">
        {journeys.map(({ href, name, about }) => (
          <li key={href} className="border-b border-line">
            <HoverPrefetchLink href={href} className="group block py-2.5 no-underline">
              <span className="font-[560] group-hover:underline">{name}</span>
              <span className="block text-[0.9375rem] text-muted">{about}</span>
            </HoverPrefetchLink>
          </li>
        ))}
      </ul>
    </article>
  );
}
