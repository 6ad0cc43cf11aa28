'use client';
// The review, made in the browser from its copy of the deck.
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { buttonClass } from '#components/ui/button.tsx';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { type DeckNow, deckNow } from '#lib/browser/deck-now.ts';
import { browserUser } from '#lib/browser/storage/browser-user.ts';
import { serverTime } from '#lib/browser/storage/server-time.ts';
import { askedIn } from '#lib/cards/deck/choice-address.ts';
import { moreIn, moreOf, reviewOfMore } from '#lib/cards/review/more.ts';
import { chosenStudy, drilledIds, dueStudy, fitsDrill, type Study } from '#lib/cards/review/pick-study.ts';
import { reviewOf } from '#lib/cards/schedule/review.ts';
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

function studyHere({ deck, others, learner, today, lessonTitles }: DeckNow): Study {
  // The router does not know the query, if the page was rendered for another address.
  const query = Object.fromEntries(new URLSearchParams(location.search));
  const asked = askedIn(query, (slug) => Object.hasOwn(lessonTitles, slug));
  const more = moreIn(query.more);
  const drilled = drilledIds(asked, [...deck.flatMap(({ card }) => (card.own ? [] : card)), ...others], learner);
  const unseen = others
    .filter(({ id }) => (more.includes(id) || drilled.includes(id)) && deck.every(({ card }) => card.id !== id))
    .map((card) => ({ card, memory: null, version: 0, aside: false, forgotten: false }));
  const all = [...deck, ...unseen];
  const review = more.length > 0 ? reviewOfMore(all, learner, today, more) : reviewOf(deck, learner, today);
  const due = { ...review, inDeck: deck.length };
  if (asked.kind !== 'choice') return dueStudy(due, asked, more);
  const fitting = all.filter((item) => fitsDrill(item, drilled));
  return chosenStudy(due, fitting, asked.choice, today, lessonTitles[asked.choice.lesson ?? '']);
}

function StoredSession({ stored }: { stored: DeckNow }): ReactNode {
  const { key: _, trouble, ...study } = useMemo(() => studyHere(stored), [stored]);
  const [more] = useState(() => moreOf(stored.deck, stored.others, stored.learner, stored.today, study.cards));
  return (
    <FromCopy value={true}>
      <StudyHead chosen={study.chosen} trouble={trouble} cards={study.cards.length} />
      <div data-from-copy="">
        <Session {...stored} {...study} more={more} />
      </div>
    </FromCopy>
  );
}

export function StoredReview(): ReactNode {
  const stored = useDeckNow();
  if (stored === undefined) return <CardsHead mode="/review" />;
  if (stored) return <StoredSession key={`${stored.viewerId} ${stored.today.end}`} stored={stored} />;
  return (
    <>
      <CardsHead mode="/review" />
      <p className="mt-6 text-lg">Your cards are not on this device yet. Reload when you are online.</p>
      <Actions>
        <a href="/lessons" className={`${buttonClass('primary')} ${mainButtonClass}`}>
          Read a lesson
        </a>
      </Actions>
    </>
  );
}
