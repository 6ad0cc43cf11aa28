// The learner's whole deck: its cards, where each one stands, and a way to study any part of it.

import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { AsideForm } from '#components/cards/deck/aside-form.tsx';
import { DeckCounts, FoundHead } from '#components/cards/deck/deck-counts.tsx';
import { DeckFilter } from '#components/cards/deck/deck-filter.tsx';
import { DeckTools, PageLinks } from '#components/cards/deck/deck-links.tsx';
import { DeckList } from '#components/cards/deck/deck-list.tsx';
import { ReadyChoices } from '#components/cards/deck/ready-choices.tsx';
import { DeleteButton } from '#components/cards/editor/delete-button.tsx';
import { ChapterChooser, Chapters } from '#components/cards/review/chapter-chooser.tsx';
import { NewDay } from '#components/plan/new-day.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { ListHead } from '#components/ui/list/rows.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { cardsOf } from '#lib/cards/card.ts';
import { type CardChoice, maxChosen } from '#lib/cards/deck/choice.ts';
import { stateNames } from '#lib/cards/deck/choice-words.ts';
import { filtersOf } from '#lib/cards/deck/options.ts';
import { totalOf } from '#lib/cards/deck/tally.ts';
import { allLessons, lessonTitles } from '#lib/node/course/lessons.ts';
import { loadDeckPage } from '#lib/node/server/cards/list/deck-page.ts';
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
  const { askable } = tally;
  const isWhole = listAddress(choice) === listAddress({});
  const own = tally.found.of.get('own') ?? 0;
  const due = await dueCount(who.id, today);
  const ready = (title: string, of: CardChoice, count = 0) => ({
    title,
    href: studyAddress(of),
    cards: Math.min(count, maxChosen),
  });
  return (
    <article className="page page-wide">
      <NewDay today={today} />
      <DeckTools current="/review/deck" />
      <div className="grid items-start gap-x-16 lg:grid-cols-[23rem_minmax(0,1fr)] *:min-w-0">
        <div>
          <PageHeader title="Your deck">
            {deleted}
            <DeckCounts all={tally.all} />
          </PageHeader>
          {asked.kind === 'bad' && (
            <p role="alert" className="mb-6 border-l-2 border-ink pl-3">
              {asked.why} Here is your whole deck.
            </p>
          )}
          {due > 0 && (
            <Anchor href="/review" className={`${buttonClass(isWhole ? 'primary' : 'quiet')} mb-6 max-sm:w-full`}>
              Review {cardsOf(due)} for today
            </Anchor>
          )}
          <ReadyChoices
            choices={[
              ready(stateNames.missed, { state: 'missed' }, askable.state.get('missed')),
              ready('What you forgot in the last 7 days', { state: 'forgotten' }, askable.state.get('forgotten')),
              ready(stateNames.soon, { state: 'soon' }, askable.state.get('soon')),
              ready('Your own cards', { of: 'own' }, askable.of.get('own')),
            ]}
          >
            <ChapterChooser titles={lessonTitles()} />
          </ReadyChoices>
        </div>
        <div className="lg:pt-3">
          <ListHead>All cards</ListHead>
          <DeckFilter
            key={listAddress(choice)}
            words={choice.words ?? ''}
            maxLetters={maxLetters}
            filters={filtersOf(tally, choice, allLessons())}
            whole={isWhole ? null : listAddress({})}
          />
          <section id="found" aria-label="Found" className="scroll-mt-4">
            {/* Also shown without a row, to report the result of the last click. */}
            <AsideForm viewerId={who.id} post={postAside}>
              <FoundHead tally={tally} choice={choice} isMain={!isWhole || due === 0} />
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
        </div>
      </div>
    </article>
  );
}

function NoDeck({ children }: { children: ReactNode }) {
  return (
    <article className="page page-left">
      <DeckTools current="/review/deck" />
      <PageHeader title="Your deck">
        {children}
        <p>Your deck is empty. A card joins it when you grade it or read its chapter.</p>
      </PageHeader>
      <a href="/review" className={`${buttonClass('primary')} mb-8 max-sm:w-full`}>
        Start with the essentials
      </a>
      <section data-leads-away="">
        <ListHead>Drill one chapter</ListHead>
        <Chapters titles={lessonTitles()} />
      </section>
    </article>
  );
}
