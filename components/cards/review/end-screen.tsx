'use client';
// The end of a review: the score, what to remember, when the cards come back, and the offer of more.
import Link from 'next/link';
import { type ReactNode, useEffect, useRef } from 'react';
import { StepEnd } from '#components/plan/step-end.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions, MainLink, mainButtonClass } from '#components/ui/screen.tsx';
import { useEvening } from '#lib/browser/evening.ts';
import { cardsOf } from '#lib/cards/card.ts';
import { onDay } from '#lib/cards/on-day.ts';
import type { ChosenStudy } from '#lib/cards/review/pick-study.ts';
import type { SessionProps } from '#lib/cards/review/session-props.ts';
import { type DoneCard, doneCounts, nextDateOf, type SessionState } from '#lib/cards/review/session-state.ts';
import { KeepStorage } from './keep-storage.tsx';
import { MoreLink } from './more-link.tsx';

function whatIsNext(othersWait: boolean, sharedOver: number, nextDay: string | null): string {
  if (othersWait) return 'Other cards are waiting.';
  if (sharedOver > 0) return 'The rest is spread over the next evenings.';
  return nextDay ? `Your next cards come back ${nextDay}.` : 'You can review cards before you read their chapter.';
}

function onwardFrom(chosen: ChosenStudy | null): { readonly href: string; readonly words: string } {
  if (chosen?.othersDue) return { href: '/review', words: 'Today’s cards' };
  if (chosen?.lesson) return { href: `/lessons/${chosen.lesson}`, words: 'Read about this' };
  return { href: '/lessons', words: 'Read a chapter' };
}

const mainClass = `${buttonClass('primary')} ${mainButtonClass}`;
const quietClass = `${buttonClass('quiet')} min-h-13`;

/** More would push the buttons off a phone's screen. */
const maxStatements = 3;

/** What the cards that were missed teach. An own card has no such statement. */
function Missed({ grades }: { readonly grades: readonly DoneCard[] }): ReactNode {
  const statements = new Set(grades.flatMap(({ grade, before }) => (grade === 1 && before.card.remember) || []));
  if (statements.size === 0) return null;
  return (
    <div className="raised-sheet py-3 sm:p-5">
      <h3 className="text-sm font-[600]">To remember</h3>
      <ul className="divide-y divide-line font-serif text-[1.0625rem]/snug">
        {[...statements].slice(0, maxStatements).map((text) => (
          <li key={text} className="py-2 last:pb-0">
            <InlineCode text={text} />
          </li>
        ))}
      </ul>
    </div>
  );
}

type Props = { readonly page: SessionProps; readonly state: SessionState; readonly firsts: readonly DoneCard[] };

export function EndScreen({ page, state, firsts }: Props): ReactNode {
  const { chosen, sharedOver = 0, more } = page;
  const { graded, aside } = doneCounts(state);
  const today = state.today.date;
  const next = nextDateOf(state, page.nextDue);
  const grades = firsts.filter(({ grade }) => grade !== null);
  // This browser does not know the grades that another one gave in a plan's step.
  const hasScore = graded > 0 && grades.length >= graded;
  const hasDone = graded + aside > 0;
  const othersWait = Boolean(chosen?.othersDue) || next === today;
  const isInEvening = Boolean(useEvening());
  const other = onwardFrom(chosen);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (hasDone) heading.current?.focus();
  }, [hasDone]);
  return (
    <section aria-label="Done">
      <h2
        ref={heading}
        tabIndex={-1}
        className={`scroll-mt-40 outline-none ${hasScore ? 'text-sm text-muted' : 'font-serif text-[1.625rem] font-[600]'}`}
      >
        {hasDone || sharedOver > 0 ? 'Done for now.' : 'Nothing is due.'}
      </h2>
      {hasScore && (
        <p className="font-serif text-[2.25rem]/[1.15] font-[620] sm:text-5xl/[1.15]">
          {`You knew ${grades.filter(({ grade }) => grade !== 1).length} of ${grades.length}`}
        </p>
      )}
      <p className="mt-1.5 mb-5 font-serif text-lg">
        {graded > 0 && !hasScore && `You graded ${cardsOf(graded)}. `}
        {aside > 0 && `You set ${cardsOf(aside)} aside. `}
        <span data-silent-tonight="">{whatIsNext(othersWait, sharedOver, next && onDay(next, today))}</span>
      </p>
      <Missed grades={grades} />
      <StepEnd kind="cards" isMain />
      {isInEvening ? (
        more && <MoreLink ids={more} className={quietClass} />
      ) : (
        <Actions hasEdge>
          <EnterClicksMainButton />
          {more && !chosen?.othersDue ? (
            <>
              <MoreLink ids={more} className={mainClass} isMain />
              <Link href={other.href} prefetch={false} className={quietClass}>
                {other.words}
              </Link>
            </>
          ) : (
            <MainLink href={other.href}>{other.words}</MainLink>
          )}
        </Actions>
      )}
      {hasDone && <KeepStorage />}
    </section>
  );
}
