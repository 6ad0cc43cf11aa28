'use client';
// A review: one card, its answer, a grade. Everything can be done from the keyboard, and nothing waits for the
// network.
import { type ReactNode, useEffect, useState } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import type { SessionProps } from '#lib/cards/review/session-props.ts';
import { cardsLeft, firstSteps } from '#lib/cards/review/session-state.ts';
import { isQuestionCard } from '#lib/quiz/question-card.ts';
import { twoGrades } from '../card-keys.ts';
import { loadMarkdown } from '../card-text.tsx';
import { CardDetails } from './card-details.tsx';
import { EndScreen } from './end-screen.tsx';
import { ReviewCard } from './review-card.tsx';
import { ReviewHead } from './review-head.tsx';
import { ReviewQuestion } from './review-question.tsx';
import { useReviewKeys } from './use-review-keys.ts';
import { type ReviewSession, useSession } from './use-session.ts';

function statusWords({ sending: { waiting, trouble, isDurable }, state }: ReviewSession): string {
  if (trouble) return `${waiting} not saved yet${isDurable ? ', but kept on this device' : ''}`;
  if (waiting > 0) return 'Saving…';
  const last = state.done.at(-1);
  if (!last) return '';
  return last.grade === null ? 'Set aside, and saved' : 'Saved';
}

/** Says whether the grades have reached the server. Only trouble needs the eye. */
function SaveStatus(review: ReviewSession): ReactNode {
  return (
    <p
      role="status"
      data-save-status=""
      className={review.sending.trouble ? 'absolute top-full -mt-1.5 text-xs' : 'sr-only'}
    >
      {statusWords(review)}
    </p>
  );
}

/** So many cards have their formulas typeset before they are shown. */
const cardsAhead = 3;

/** The row leaves room at its right end for the page's “Other cards”. `children` belong to the answer. */
function Links({ review, children }: { review: ReviewSession; children: ReactNode }): ReactNode {
  const { current, last, undo, setAside } = review;
  const { words } = twoGrades[last?.grade === 1 ? 0 : 1];
  return (
    <div
      className="question-links relative mr-26 min-h-11 touch-manipulation *:min-w-11 max-sm:gap-x-3 in-data-tonight:mr-0!"
      {...pressOnce}
    >
      {last && (
        <button type="button" onClick={undo}>
          <span>
            Undo <span className="max-sm:sr-only">{last.grade === null ? 'setting aside' : `“${words}”`}</span>
          </span>{' '}
          <Kbd>u</Kbd>
        </button>
      )}
      {children}
      {/* A question has this button where a long one cannot push it off the screen. */}
      {setAside && current && !isQuestionCard(current.card) && (
        <button type="button" className="ml-auto" onClick={setAside}>
          Set aside <Kbd>s</Kbd>
        </button>
      )}
      <SaveStatus {...review} />
    </div>
  );
}

export function Session(props: SessionProps): ReactNode {
  // The cards may be fetched again during the session, without those that are done.
  const [page] = useState(props);
  const review = useSession(page);
  const { state, current } = review;
  useReviewKeys(review);
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each card on the screen
  useEffect(() => {
    if (!page.cards.some(({ card }) => card.own)) return;
    const upcoming = [current ?? [], cardsLeft(state, review.now).slice(0, cardsAhead)].flat();
    void loadMarkdown(upcoming.map(({ card }) => card));
  }, [page, current?.id]);
  const [showsMore, setShowsMore] = useState(false);
  const turn = `${current?.id} ${current?.memory.reps}`;
  if (showsMore && !state.revealed) setShowsMore(false);
  const firsts = firstSteps(state, Boolean(page.planned || page.hasEssentials));

  return (
    <div>
      <ReviewHead page={page} state={state} firsts={firsts} />
      {state.notice && (
        <p role="alert" className="mb-3 border-l-2 border-ink pl-4">
          <InlineCode text={state.notice} />
        </p>
      )}
      {current && isQuestionCard(current.card) ? (
        <ReviewQuestion key={turn} shown={current} question={current.card.asks} review={review} />
      ) : current ? (
        <div data-early-press="space">
          <ReviewCard key={turn} page={page} shown={current} review={review}>
            {showsMore && <CardDetails shown={current} page={page} />}
          </ReviewCard>
        </div>
      ) : (
        <EndScreen page={page} state={state} firsts={firsts} />
      )}
      <Links review={review}>
        {state.revealed && (
          <button type="button" aria-expanded={showsMore} onClick={() => setShowsMore(!showsMore)}>
            More<span className="sr-only"> about this card</span>
          </button>
        )}
      </Links>
    </div>
  );
}
