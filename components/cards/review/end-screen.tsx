'use client';
// The end of a review, with the date of the next card and the offer of more.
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
import { MoreLink } from './more-link.tsx';

/** `today`, `tomorrow`, `on Thursday`, `on 15 October`. */
function onDay(date: string, today: string): string {
  const name = dayName(date, today);
  return /^to/.test(name) ? name : `on ${name}`;
}

function whatIsNext(othersWait: boolean, sharedOver: number, nextDay: string | null): string {
  if (othersWait) return 'Other cards are waiting.';
  if (sharedOver > 0) return 'The rest is spread over the next evenings.';
  return nextDay ? `The next card is due ${nextDay}.` : 'You can take cards before you read their chapter.';
}

function onwardFrom(chosen: ChosenStudy | null): { readonly href: string; readonly words: string } {
  if (chosen?.othersDue) return { href: '/review', words: 'Today’s cards' };
  if (chosen?.lesson) return { href: `/lessons/${chosen.lesson}`, words: 'Read this lesson' };
  return { href: '/lessons', words: 'Read a lesson' };
}

const mainClass = `${buttonClass('primary')} ${mainButtonClass}`;
const quietClass = `${buttonClass('quiet')} min-h-13`;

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
  more: readonly string[] | null;
}) {
  const hasDone = graded + aside > 0;
  const othersWait = Boolean(chosen?.othersDue) || next === today;
  const isInEvening = Boolean(useEvening());
  const other = onwardFrom(chosen);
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
        <span data-silent-tonight="">{whatIsNext(othersWait, sharedOver, next && onDay(next, today))}</span>
      </p>
      <StepEnd kind="cards" isMain />
      {isInEvening ? (
        more && <MoreLink ids={more} className={quietClass} />
      ) : (
        <Actions>
          {more && <MoreLink ids={more} className={mainClass} />}
          <Link href={other.href} prefetch={false} className={more ? quietClass : mainClass}>
            {other.words}
          </Link>
        </Actions>
      )}
      {hasDone && <KeepStorage />}
    </section>
  );
}
