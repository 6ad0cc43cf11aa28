'use client';
// The review, made in the browser from its copy of the deck.
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { buttonClass } from '#components/ui/button.tsx';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { type DeckNow, deckNow } from '#lib/browser/deck-now.ts';
import { browserUser } from '#lib/browser/storage/browser-user.ts';
import { serverTime } from '#lib/browser/storage/server-time.ts';
import { askedIn } from '#lib/cards/deck/choice-address.ts';
import { chosenStudy, dueStudy, type Study } from '#lib/cards/review/pick-study.ts';
import { reviewOf, upToIn } from '#lib/cards/schedule/review.ts';
import { CardsHead } from '../cards-head.tsx';
import { StudyHead } from '../deck/study-head.tsx';
import { Session } from './session.tsx';
import { FromCopy } from './use-outbox.ts';

const checkEveryMs = 1_000;

/**
 * The stored deck for one review. It is read again only for a new day or another user. Undefined while it is read; null
 * if the browser has none.
 */
function useDeckNow(): DeckNow | null | undefined {
  const [deck, setDeck] = useState<DeckNow | null>();
  useEffect(() => {
    function check(): void {
      if (deck?.viewerId !== browserUser().id || serverTime() >= deck.today.end) void deckNow().then(setDeck);
    }
    if (deck === undefined) return check();
    const timer = setInterval(check, checkEveryMs);
    return () => clearInterval(timer);
  }, [deck]);
  return deck;
}

function studyHere({ deck, learner, today, lessonTitles }: DeckNow): Study {
  // The router does not know the query, if the page was rendered for another address.
  const query = Object.fromEntries(new URLSearchParams(location.search));
  const asked = askedIn(query, (slug) => Object.hasOwn(lessonTitles, slug));
  const upTo = upToIn(query.more);
  const due = { ...reviewOf(deck, learner, today, upTo), inDeck: deck.length };
  if (asked.kind !== 'choice') return dueStudy(due, asked, upTo);
  return chosenStudy(due, deck, asked.choice, today, lessonTitles[asked.choice.lesson ?? '']);
}

function StoredSession({ stored }: { stored: DeckNow }): ReactNode {
  const { key: _, trouble, ...study } = useMemo(() => studyHere(stored), [stored]);
  return (
    <FromCopy value={true}>
      <StudyHead chosen={study.chosen} trouble={trouble} cards={study.cards.length} />
      <div data-from-copy="">
        <Session {...stored} {...study} />
      </div>
    </FromCopy>
  );
}

export function StoredReview(): ReactNode {
  const stored = useDeckNow();
  if (stored === undefined) return <CardsHead mode="/review" />;
  if (stored?.deck.length) return <StoredSession key={`${stored.viewerId} ${stored.today.end}`} stored={stored} />;
  return (
    <>
      <CardsHead mode="/review" />
      <p className="mt-6 text-lg">
        {stored
          ? 'Your deck is empty. Cards come from the lessons you read.'
          : 'Your cards are not on this device yet. Reload when you are online.'}
      </p>
      <Actions>
        <a href="/lessons" className={`${buttonClass('primary')} ${mainButtonClass}`}>
          Read a lesson
        </a>
      </Actions>
    </>
  );
}
