// The learner's whole deck: its cards, where each one stands, and a way to study any part of it.
import type { Metadata } from 'next';
import Link from 'next/link';
import type { ReactNode } from 'react';
import { AsideForm } from '#components/cards/deck/aside-form.tsx';
import { DeckFilter } from '#components/cards/deck/deck-filter.tsx';
import { DeckLinks, PageLinks } from '#components/cards/deck/deck-links.tsx';
import { DeckList } from '#components/cards/deck/deck-list.tsx';
import { ReadyChoices } from '#components/cards/deck/ready-choices.tsx';
import { DeleteButton } from '#components/cards/editor/delete-button.tsx';
import { EmptyDeck } from '#components/cards/review/empty-deck.tsx';
import { NewDay } from '#components/plan/new-day.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { cardsOf } from '#lib/cards/card.ts';
import { type Choice, type DeckCard, matches, maxChosen, type State, withoutAside } from '#lib/cards/deck/choice.ts';
import { stateNames } from '#lib/cards/deck/choice-words.ts';
import { pageOf } from '#lib/cards/deck/listing.ts';
import { countsBy, filtersOf } from '#lib/cards/deck/options.ts';
import type { Day } from '#lib/day.ts';
import { recallTable } from '#lib/node/course/cards.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { deckCards } from '#lib/node/server/cards/deck.ts';
import { fromAddress, listAddress, maxLetters, studyAddress } from '#lib/node/server/cards/review/address.ts';
import { dueCount } from '#lib/node/server/plan/due-cards.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import type { Query } from '#lib/query.ts';
import { deleteListed } from '../cards/actions.ts';
import { postAside } from './actions.ts';

export const metadata: Metadata = {
  title: 'Your deck',
  description: 'Browse your cards, see when they are due, and choose which to study.',
};
export const dynamic = 'force-dynamic';

const toReview = (
  <Link href="/review" className="pointer-coarse:inline-flex pointer-coarse:min-h-11 pointer-coarse:items-center">
    Review
  </Link>
);

export default async function DeckPage({ searchParams }: { searchParams: Promise<Query> }) {
  const who = await viewer();
  const today = await learnerDay(Date.now());
  const deck = who ? await deckCards(who.id, today) : [];
  const query = await searchParams;
  const deleted = Number(query.deleted) > 0 && (
    <p role="status" className="text-ink">
      Deleted {cardsOf(Number(query.deleted))}.
    </p>
  );
  if (!who || deck.length === 0) return <NoDeck>{deleted}</NoDeck>;
  const asked = fromAddress(query);
  const choice = asked.kind === 'choice' ? asked.choice : {};
  const found = deck.filter((item) => matches(item, choice, today));
  const page = pageOf(found, allLessons(), Number(query.page));
  const own = found.filter(({ card }) => card.own).length;
  const byLesson = countsBy(withoutAside(deck, {}, today), 'lesson', today);
  const isWhole = listAddress(choice) === listAddress({});
  const ready = (title: string, of: Choice, cards = withoutAside(deck, of, today).length) => ({
    title,
    href: studyAddress(of),
    cards: Math.min(cards, maxChosen),
  });
  return (
    <article className="page">
      <NewDay today={today} />
      <PageHeader eyebrow={toReview} title="Your deck">
        {deleted}
        <p>{countsIn(deck, today)}</p>
      </PageHeader>
      <DeckLinks />
      {asked.kind === 'bad' && (
        <p role="alert" className="mb-6 border-y border-line py-3">
          {asked.why} Here is your whole deck.
        </p>
      )}
      <ReadyChoices
        choices={[
          { title: 'Today’s review', href: '/review', cards: await dueCount(who.id, today) },
          ready('What you forgot in the last 7 days', { state: 'forgotten' }),
          ready(stateNames.soon, { state: 'soon' }),
          ready('Your own cards', { of: 'own' }),
        ]}
        lessons={allLessons().map(({ slug, title }) => ready(title, { lesson: slug }, byLesson.get(slug) ?? 0))}
      />
      <h2 className="mb-3 border-b border-ink pb-1.5 font-medium">All cards</h2>
      <DeckFilter
        key={listAddress(choice)}
        words={choice.words ?? ''}
        maxLetters={maxLetters}
        filters={filtersOf(deck, choice, allLessons(), today)}
        whole={isWhole ? null : listAddress({})}
      />
      <section id="found" aria-label="Found" className="mt-6 scroll-mt-4">
        <Found found={found} of={deck.length} isWhole={isWhole} study={ready('', choice)} />
        {own > 0 && !isWhole && (
          <DeleteButton
            count={own}
            remove={deleteListed.bind(null, { viewerId: who.id, address: listAddress(choice), count: own })}
          >
            Delete {own === found.length ? cardsOf(own) : `your own ${cardsOf(own)}`}
          </DeleteButton>
        )}
        {/* Also shown without a row, to report the result of the last click. */}
        <AsideForm viewerId={who.id} post={postAside}>
          <DeckList cards={page.cards} lessons={allLessons()} today={today} />
        </AsideForm>
        <PageLinks page={page} addressOf={(number) => `${listAddress(choice, number)}#found`} />
      </section>
    </article>
  );
}

/**
 * `34 cards: 20 new, 3 learning, 10 learned, 1 set aside.` Due cards are not counted: the review shares a backlog out.
 */
function countsIn(deck: readonly DeckCard[], today: Day): string {
  const counts = countsBy(deck, 'state', today);
  const of = (state: State): number => counts.get(state) ?? 0;
  const named = {
    new: of('new'),
    learning: of('learning'),
    learned: of('due') + of('later'),
    'set aside': of('aside'),
  };
  const parts = Object.entries(named).flatMap(([name, count]) => (count === 0 ? [] : `${count} ${name}`));
  return `${cardsOf(deck.length)}: ${parts.join(', ')}.`;
}

function Found({
  found,
  of,
  isWhole,
  study,
}: {
  found: readonly DeckCard[];
  of: number;
  isWhole: boolean;
  study: { readonly href: string; readonly cards: number };
}) {
  const { href, cards } = study;
  const all = cards === 1 ? 'this card' : `these ${cards} cards`;
  return (
    <div className="flex flex-wrap items-center justify-between gap-x-6 gap-y-3">
      <p>
        {found.length === 0
          ? 'No cards match these filters.'
          : isWhole
            ? `${cardsOf(of)}.`
            : `${found.length} of ${cardsOf(of)}.`}
      </p>
      {cards > 0 && (
        <Link href={href} prefetch={false} className={buttonClass('primary')}>
          Study {cards === found.length ? all : `${cards} of these cards`}
        </Link>
      )}
      {cards === 0 && found.length > 0 && (
        <p className="text-sm text-muted">These cards are set aside. Restore them to study them.</p>
      )}
    </div>
  );
}

function NoDeck({ children }: { children: ReactNode }) {
  return (
    <article className="page">
      <PageHeader eyebrow={toReview} title="Your deck">
        {children}
      </PageHeader>
      <DeckLinks />
      <EmptyDeck starter={recallTable().map(({ id }) => id)} />
    </article>
  );
}
