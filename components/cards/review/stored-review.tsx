'use client';
// The review, made in the browser from its copy of the deck.
import { type ReactNode, useEffect, useState } from 'react';
import { RoundHead } from '#components/question/round-head.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { type DeckNow, deckNow, storedStudy } from '#lib/browser/deck-now.ts';
import { browserUser } from '#lib/browser/storage/browser-user.ts';
import { serverTime } from '#lib/browser/storage/server-time.ts';
import { moreOf } from '#lib/cards/review/more.ts';
import type { SessionProps } from '#lib/cards/review/session-props.ts';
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

function sessionHere(stored: DeckNow): SessionProps {
  const { deck, others, learner, today } = stored;
  // The router does not know the query, if the page was rendered for another address.
  const { key, ...study } = storedStudy(stored, Object.fromEntries(new URLSearchParams(location.search)));
  return {
    ...stored,
    ...study,
    round: key,
    more: moreOf(deck, others, learner, today, study.cards),
    interview: learner.planned?.interview,
  };
}

function StoredSession({ stored }: { stored: DeckNow }): ReactNode {
  const [session] = useState(() => sessionHere(stored));
  return (
    <FromCopy value={true}>
      <div data-from-copy="">
        <Session {...session} />
      </div>
    </FromCopy>
  );
}

export function StoredReview(): ReactNode {
  const stored = useDeckNow();
  if (stored === undefined) return <RoundHead name="Cards" />;
  if (stored) return <StoredSession key={`${stored.viewerId} ${stored.today.end}`} stored={stored} />;
  return (
    <>
      <RoundHead name="Cards" />
      <p className="mt-6 text-lg">Your cards are not on this device yet. Reload when you are online.</p>
      <Actions>
        <a href="/lessons" className={`${buttonClass('primary')} ${mainButtonClass}`}>
          Read a chapter
        </a>
      </Actions>
    </>
  );
}
