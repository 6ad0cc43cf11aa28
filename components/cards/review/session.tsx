'use client';
// A review: one card, its answer, a grade. Everything can be done from the keyboard, and nothing waits for the
// network.
import { type ReactNode, useEffect, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { showProgress } from '#lib/browser/evening.ts';
import type { SessionProps } from '#lib/cards/review/session-props.ts';
import { cardsDealt, cardsLeft, doneCounts, nextDateOf, placeWords } from '#lib/cards/review/session-state.ts';
import { loadMarkdown } from '../card-text.tsx';
import { twoGrades } from '../two-grades.tsx';
import { CardDetails } from './card-details.tsx';
import { EndScreen } from './end-screen.tsx';
import { LeechHelp } from './leech-help.tsx';
import { ReviewCard } from './review-card.tsx';
import { useReviewKeys } from './use-review-keys.ts';
import { type ReviewSession, useSession } from './use-session.ts';

function statusWords({ sending: { waiting, trouble, isDurable }, state }: ReviewSession): string {
  if (trouble) return `${waiting} not saved yet${isDurable ? ', but kept on this device' : ''}`;
  if (waiting > 0) return 'Saving…';
  const last = state.done.at(-1);
  if (!last) return '';
  return last.grade === null ? 'Set aside, and saved' : 'Saved';
}

/** Says whether the grades have reached the server. */
function SaveStatus(review: ReviewSession): ReactNode {
  return (
    <p role="status" data-save-status="">
      {statusWords(review)}
    </p>
  );
}

/** So many cards have their formulas typeset before they are shown. */
const cardsAhead = 3;

function Place({ state, now }: ReviewSession): ReactNode {
  const total = cardsDealt(state).size;
  const part = state.planned && total > 0 ? 1 - cardsLeft(state, now).length / total : 0;
  useEffect(() => showProgress('cards', part), [part]);
  return (
    <p className="tabular-nums" data-card-place="">
      {placeWords(state, now)}
    </p>
  );
}

function UndoAndAside({ last, current, undo, setAside }: ReviewSession): ReactNode {
  const { words } = twoGrades[last?.grade === 1 ? 0 : 1];
  return (
    <p className="mt-1 flex min-h-11 touch-manipulation flex-wrap gap-x-6" {...pressOnce}>
      {last && (
        <Button variant="plain" size="small" className="px-0!" onClick={undo}>
          {last.grade === null ? 'Undo setting aside' : `Undo “${words}”`} <Kbd>u</Kbd>
        </Button>
      )}
      {current && (
        <Button variant="plain" size="small" className="ml-auto px-0! text-muted! hover:text-ink!" onClick={setAside}>
          Set aside <Kbd>s</Kbd>
        </Button>
      )}
    </p>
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
  return (
    <div>
      <div className="flex min-h-11 flex-wrap items-center justify-between gap-x-6 text-sm text-muted">
        <Place {...review} />
        <SaveStatus {...review} />
      </div>
      {state.notice && (
        <p role="alert" className="mt-3 border-l-2 border-ink pl-4">
          <InlineCode text={state.notice} />
        </p>
      )}
      {current ? (
        <div data-early-press="space">
          <ReviewCard key={`${current.id} ${current.memory.reps}`} shown={current} review={review}>
            <LeechHelp shown={current} page={page} />
          </ReviewCard>
        </div>
      ) : (
        <EndScreen
          {...doneCounts(state)}
          next={nextDateOf(state, page.nextDue)}
          today={state.today.date}
          chosen={page.chosen}
          sharedOver={page.sharedOver ?? 0}
          more={page.more ?? null}
        />
      )}
      <UndoAndAside {...review} />
      {current && state.revealed && <CardDetails key={current.id} shown={current} page={page} />}
    </div>
  );
}
