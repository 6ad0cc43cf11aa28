'use client';
// The end of a review, with the date of the next card.
import Link from 'next/link';
import { useEffect, useRef } from 'react';
import { StepEnd } from '#components/plan/step-end.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { useEvening } from '#lib/browser/evening.ts';
import { cardsOf } from '#lib/cards/card.ts';
import type { ChosenStudy } from '#lib/cards/review/pick-study.ts';
import { dayName } from '#lib/day.ts';
import { KeepStorage } from './keep-storage.tsx';

/** `today`, `tomorrow`, `on Thursday`, `on 15 October`. */
function onDay(date: string, today: string): string {
  const name = dayName(date, today);
  return /^to/.test(name) ? name : `on ${name}`;
}

function whatIsNext(others: number, sharedOver: number, nextDay: string | null): string {
  if (others > 0) return `${others === 1 ? '1 other card is' : `${others} other cards are`} due.`;
  if (sharedOver > 0) return 'The rest is spread over the next evenings.';
  return nextDay ? `The next card is due ${nextDay}.` : 'New cards come from the lessons that you read.';
}

/** `graded` and `aside` count each card once, however often it came back. */
export function EndScreen({
  graded,
  aside,
  next,
  today,
  chosen,
  sharedOver,
  more,
}: {
  graded: number;
  aside: number;
  /** The dates of the next card and of today. */
  next: string | null;
  today: string;
  chosen: ChosenStudy | null;
  sharedOver: number;
  more: number | null;
}) {
  const hasDone = graded + aside > 0;
  const others = chosen?.othersDue ?? 0;
  const isInEvening = Boolean(useEvening());
  const links = [
    ...(others > 0 ? [{ href: '/review', words: 'Study what is due' }] : []),
    ...(chosen ? [{ href: chosen.back, words: 'Back to your deck' }] : []),
    { href: '/lessons', words: 'Read a lesson' },
    ...(more === null ? [] : [{ href: `/review?more=${more}`, words: 'More cards' }]),
  ];
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (hasDone) heading.current?.focus();
  }, [hasDone]);
  return (
    <section aria-label="Done" className="pt-3">
      <h2 ref={heading} tabIndex={-1} className="font-serif text-[1.625rem] font-[560] outline-none">
        {hasDone || sharedOver > 0 ? 'Done for now.' : 'Nothing is due.'}
      </h2>
      <p className="mt-3 min-h-14 text-lg">
        {graded > 0 && `You graded ${cardsOf(graded)}. `}
        {aside > 0 && `You set ${cardsOf(aside)} aside. `}
        <span data-silent-tonight="">{whatIsNext(others, sharedOver, next && onDay(next, today))}</span>
      </p>
      <StepEnd kind="cards" isMain />
      {!isInEvening && (
        <Actions>
          {links.map(({ href, words }, at) => (
            <Link
              key={href}
              href={href}
              prefetch={false}
              className={at === 0 ? `${buttonClass('primary')} ${mainButtonClass}` : `${buttonClass('quiet')} min-h-13`}
            >
              {words}
            </Link>
          ))}
        </Actions>
      )}
      {hasDone && <KeepStorage />}
    </section>
  );
}
