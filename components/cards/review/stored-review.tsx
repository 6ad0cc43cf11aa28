'use client';
// The review, made in the browser from its copy of the deck.
import { type ReactNode, useEffect, useState } from 'react';
import { RoundHead } from '#components/question/round-head.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { type DeckNow, deckNow } from '#lib/browser/deck-now.ts';
import { browserUser } from '#lib/browser/storage/browser-user.ts';
import { serverTime } from '#lib/browser/storage/server-time.ts';
import { askedIn } from '#lib/cards/deck/choice-address.ts';
import { withEssentials } from '#lib/cards/review/essentials.ts';
import { moreIn, moreOf, reviewOfMore } from '#lib/cards/review/more.ts';
import { chosenStudy, drilledIds, dueStudy, fitsDrill, type Study } from '#lib/cards/review/pick-study.ts';
import type { SessionProps } from '#lib/cards/review/session-props.ts';
import { weekOf } from '#lib/cards/review/week.ts';
import { reviewOf } from '#lib/cards/schedule/review.ts';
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

function studyHere({ deck, others, learner, today, lessonTitles, read }: DeckNow): Study {
  // The router does not know the query, if the page was rendered for another address.
  const query = Object.fromEntries(new URLSearchParams(location.search));
  const asked = askedIn(query, (slug) => Object.hasOwn(lessonTitles, slug));
  const more = moreIn(query.more);
  const inDeck = new Set(deck.map(({ card }) => card.id));
  const course = [...deck.flatMap(({ card }) => (card.own ? [] : card)), ...others.filter(({ id }) => !inDeck.has(id))];
  const drilled = drilledIds(asked, course, learner);
  const unseen = others
    .filter(({ id }) => (more.includes(id) || drilled.includes(id)) && !inDeck.has(id))
    .map((card) => ({ card, memory: null, version: 0, aside: false, forgotten: false }));
  const all = [...deck, ...unseen];
  const review = more.length > 0 ? reviewOfMore(all, learner, today, more) : reviewOf(deck, learner, today);
  const due = { ...review, inDeck: deck.length };
  const fitting = all.filter((item) => fitsDrill(item, drilled));
  const study =
    asked.kind === 'choice'
      ? chosenStudy(due, fitting, asked.choice, today, lessonTitles[asked.choice.lesson ?? ''])
      : dueStudy(due, asked, more);
  return withEssentials(study, course, { deck, learner, today, hasRead: read.length > 0 });
}

function sessionHere(stored: DeckNow): SessionProps {
  const { deck, others, learner, today } = stored;
  const { key, ...study } = studyHere(stored);
  const asked = [...study.cards, ...reviewOf(deck, learner, today).cards];
  return {
    ...stored,
    ...study,
    round: key,
    more: moreOf(deck, others, learner, today, study.cards),
    week: weekOf(new Map(deck.map((entry) => [entry.card.id, entry])), asked, learner, today),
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
          Read a lesson
        </a>
      </Actions>
    </>
  );
}
