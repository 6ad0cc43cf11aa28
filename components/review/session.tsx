'use client';
// A review: one card, its answer, four grades. Everything can be done from the keyboard, and nothing waits for the network.
import Link from 'next/link';
import { useEffect, useRef, useState } from 'react';
import { showProgress } from '#components/tonight/session-store.ts';
import { Button } from '#components/ui/button.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import { countsOf, remaining } from '#lib/study/queue.ts';
import { EndScreen } from './end-screen.tsx';
import { ReviewCard } from './review-card.tsx';
import { SaveStatus } from './save-status.tsx';
import type { SessionProps } from './session-props.ts';
import { nextDateOf } from './session-state.ts';
import { useReviewKeys } from './use-review-keys.ts';
import { useSession } from './use-session.ts';

/** Counts a card once, however often it came back. */
const countCards = (done: readonly { readonly cardId: string }[]) => new Set(done.map(({ cardId }) => cardId)).size;

export function Session(props: SessionProps) {
  const { lessonTitles, backings, nextDue } = props;
  /** From the first render, since the server may render the page again during the session. */
  const [ownChoice] = useState(props.chosen);
  const heading = useRef<HTMLHeadingElement>(null);
  const review = useSession(props);
  const { state, now, current, last, undo, setAside } = review;
  useReviewKeys(review);
  const left = remaining(state.cards, now, state.today);
  const counts = countsOf(left);
  // A learning card comes back once more, so it counts as half done.
  const open = left.length - counts.learning / 2;
  const part = state.cards.length === 0 ? 0 : 1 - open / state.cards.length;
  useEffect(() => showProgress('cards', part), [part]);

  // Each new card takes the focus, even the same card again, so that a screen reader reads it and the keyboard starts there.
  const shown = current && `${current.id} ${current.memory.reps}`;
  const first = useRef(true);
  useEffect(() => {
    if (shown !== null && !first.current) heading.current?.focus();
    first.current = false;
  }, [shown]);

  return (
    <div>
      <div className="flex min-h-9 flex-wrap items-baseline justify-between gap-x-6 text-sm text-muted">
        <p>
          <span className="tabular-nums">{counts.fresh}</span> new,{' '}
          <span className="tabular-nums">{counts.learning}</span> learning,{' '}
          <span className="tabular-nums">{counts.review}</span> to review
        </p>
        <SaveStatus {...review} />
      </div>
      {state.notice && (
        <p role="alert" className="mt-3 border-l-2 border-ink pl-4">
          {state.notice}
        </p>
      )}
      {current ? (
        <ReviewCard review={review} backings={backings} lessonTitles={lessonTitles} heading={heading} shown={shown} />
      ) : (
        <EndScreen
          graded={countCards(state.done.filter(({ grade: given }) => given !== null))}
          aside={countCards(state.done.filter(({ grade: given }) => given === null))}
          next={nextDateOf(state, nextDue)}
          today={state.today.date}
          chosen={ownChoice}
        />
      )}
      <p className="mt-4 flex min-h-11 flex-wrap justify-between gap-x-6">
        {last ? (
          <Button variant="plain" size="small" className="px-0!" onClick={undo}>
            {last.grade === null ? 'Undo setting aside' : 'Undo the last grade'} <Kbd>u</Kbd>
          </Button>
        ) : (
          <span />
        )}
        {current && (
          <Button variant="plain" size="small" className="px-0! text-muted! hover:text-ink!" onClick={setAside}>
            Set aside <Kbd>s</Kbd>
          </Button>
        )}
      </p>
      {current && !ownChoice && (
        <p className="mt-6 border-t border-line pt-2 text-sm" data-leads-away="">
          <Link href="/review/deck" prefetch={false} className="inline-flex min-h-11 items-center">
            Your deck
          </Link>
        </p>
      )}
    </div>
  );
}
