// All of a learner's cards and where each one stands. One button starts a round: today's cards, or those of a filter.

import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { AsideForm } from '#components/cards/deck/aside-form.tsx';
import { DeckCounts, FoundHead } from '#components/cards/deck/deck-counts.tsx';
import { DeckFilter } from '#components/cards/deck/deck-filter.tsx';
import { DeckTools, PageLinks } from '#components/cards/deck/deck-links.tsx';
import { DeckList } from '#components/cards/deck/deck-list.tsx';
import { isQuickFilter, QuickFilters } from '#components/cards/deck/quick-filters.tsx';
import { DeleteButton } from '#components/cards/editor/delete-button.tsx';
import { NewDay } from '#components/plan/new-day.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { cardsOf } from '#lib/cards/card.ts';
import { filtersOf } from '#lib/cards/deck/options.ts';
import { totalOf } from '#lib/cards/deck/tally.ts';
import { counted } from '#lib/in-words.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { loadDeckPage } from '#lib/node/server/cards/list/deck-page.ts';
import { loadOpenMistakes } from '#lib/node/server/cards/mistakes.ts';
import { fromAddress, listAddress, maxLetters } from '#lib/node/server/cards/review/address.ts';
import { loadNextCards } from '#lib/node/server/plan/due-cards.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import type { Query } from '#lib/query.ts';
import { deleteListed } from '../cards/actions.ts';
import { postAside } from './actions.ts';

const title = 'All cards';
export const metadata: Metadata = {
  title,
  description: 'Browse your cards, see when they are due, and choose which to review.',
};
export const dynamic = 'force-dynamic';

export default async function DeckPage({ searchParams }: { searchParams: Promise<Query> }) {
  const who = await viewer();
  const today = await learnerDay(Date.now());
  const query = await searchParams;
  const asked = fromAddress(query);
  const choice = asked.kind === 'choice' ? asked.choice : {};
  const loaded = who && (await loadDeckPage(who.id, choice, Number(query.page), today));
  const deleted = Number(query.deleted) > 0 && (
    <p role="status" className="text-ink">
      Deleted {cardsOf(Number(query.deleted))}.
    </p>
  );
  if (!who || !loaded || totalOf(loaded.tally.all) === 0) return <NoDeck>{deleted}</NoDeck>;
  const { tally, page, cards } = loaded;
  const isWhole = listAddress(choice) === listAddress({});
  const own = tally.found.of.get('own') ?? 0;
  const { left: due, unmet } = await loadNextCards(who.id, today);
  const mistakes = (await loadOpenMistakes(who.id, today)).length;
  const waiting = mistakes > 0 ? 'What you missed comes back tomorrow.' : 'None of your cards is due.';
  const startsToday = isWhole && due + unmet > 0;
  return (
    <article className="page page-left">
      <NewDay today={today} />
      <DeckTools current="/review/deck" />
      <div className="items-start justify-between gap-x-8 *:first:mb-3! max-sm:[&_header>div]:mt-1 max-sm:[&_header>div]:text-base sm:flex sm:*:first:mb-6!">
        <PageHeader title={title}>
          {deleted}
          <DeckCounts all={tally.all} />
          {unmet > 0 && isWhole && (
            <p className="mt-1 text-sm">
              {due > 0
                ? `Today’s round also has ${counted(unmet, 'essential card')} that you have not seen yet.`
                : `${waiting} Today, learn the basics with other cards.`}
            </p>
          )}
        </PageHeader>
        {startsToday && (
          <Anchor href="/review" className={`${buttonClass('primary')} shrink-0 max-sm:mb-4 max-sm:w-full sm:mt-1`}>
            {due > 0 ? `Review ${cardsOf(due)} for today` : `Learn ${counted(unmet, 'more card')}`}
          </Anchor>
        )}
      </div>
      {asked.kind === 'bad' && (
        <p role="alert" className="mb-6 border-l-2 border-ink pl-3">
          {asked.why} Here are all your cards.
        </p>
      )}
      <QuickFilters all={tally.all} mistakes={mistakes} choice={choice} />
      <DeckFilter
        key={listAddress(choice)}
        words={choice.words ?? ''}
        maxLetters={maxLetters}
        filters={filtersOf(tally, choice, allLessons())}
        isQuick={isQuickFilter(choice)}
      />
      <section id="found" aria-label="Found" className="scroll-mt-4">
        {/* Also shown without a row, to report the result of the last click. */}
        <AsideForm viewerId={who.id} post={postAside}>
          {!startsToday && <FoundHead tally={tally} choice={choice} />}
          {own > 0 && !isWhole && (
            <DeleteButton
              count={own}
              remove={deleteListed.bind(null, { viewerId: who.id, address: listAddress(choice), count: own })}
            >
              Delete {own === totalOf(tally.found) ? cardsOf(own) : `your own ${cardsOf(own)}`}
            </DeleteButton>
          )}
          <DeckList cards={cards} lessons={allLessons()} today={today} />
        </AsideForm>
        <PageLinks page={page} addressOf={(number) => `${listAddress(choice, number)}#found`} />
      </section>
    </article>
  );
}

function NoDeck({ children }: { children: ReactNode }) {
  return (
    <article className="page page-left">
      <DeckTools current="/review/deck" />
      <PageHeader title={title}>
        {children}
        <p>You have no cards yet. Start with eight essential ones, or read a chapter to get its cards.</p>
      </PageHeader>
      <a href="/review" className={`${buttonClass('primary')} max-sm:w-full`}>
        Start with the essentials
      </a>
    </article>
  );
}
