// The cards of a deck by lesson, each with where it stands, and a button that sets it aside or takes it back.
import { InlineCode } from '#components/ui/inline-code.tsx';
import { cardAddress } from '#lib/cards/card-address.ts';
import { type DeckCard, standingWords } from '#lib/cards/deck/choice.ts';
import { groupOf, shortQuestion } from '#lib/cards/deck/listing.ts';
import type { LessonName } from '#lib/cards/deck/options.ts';
import type { LocalDay } from '#lib/day.ts';
import { isQuestionCard } from '#lib/quiz/question-card.ts';

export function DeckList({
  cards,
  lessons,
  today,
}: {
  cards: readonly DeckCard[];
  lessons: readonly LessonName[];
  today: LocalDay;
}) {
  const groups = [{ slug: '', title: 'Your own cards' }, ...lessons]
    .map((lesson) => ({ ...lesson, cards: cards.filter((item) => groupOf(item) === lesson.slug) }))
    .filter((group) => group.cards.length > 0);
  return groups.map(({ slug, title, cards: own }) => (
    <section key={slug} aria-labelledby={`of-${slug}`} className="mt-3 mb-6 sm:mt-4 sm:mb-8 last-of-type:mb-0">
      <h2 id={`of-${slug}`} className="border-b border-ink pb-1.5 font-serif text-xl font-[620]">
        <a
          href={slug ? `/lessons/${slug}` : '/review/deck?of=own#found'}
          className="text-ink no-underline hover:underline pointer-coarse:inline-flex pointer-coarse:min-h-11 pointer-coarse:items-end"
        >
          {title}
        </a>
      </h2>
      <ul>
        {own.map((deckCard) => (
          <Row key={deckCard.card.id} deckCard={deckCard} today={today} />
        ))}
      </ul>
    </section>
  ));
}

function Row({ deckCard, today }: { deckCard: DeckCard; today: LocalDay }) {
  const { card, version, aside, paused } = deckCard;
  // The questions on one practice case all begin with that case.
  const question = isQuestionCard(card) && card.practice ? card.asks.quiz.question : shortQuestion(card);
  const label = paused ? 'Resume' : aside ? 'Restore' : 'Set aside';
  return (
    <li className="grid grid-cols-[minmax(0,1fr)_auto] items-center gap-x-4 border-b border-line py-2.5">
      <div>
        {/* Plain links: a list of hundreds needs no script for each. */}
        <a
          href={cardAddress(card.id)}
          dir="auto"
          className={`scroll-mb-28 font-serif text-[1.0625rem]/snug no-underline hover:underline pointer-coarse:flex pointer-coarse:min-h-11 pointer-coarse:items-center ${aside ? 'text-muted' : 'text-ink hover:text-accent'}`}
        >
          <span className="min-w-0">
            <InlineCode text={question} />
          </span>
        </a>
        <span className="mt-0.5 block text-sm text-muted">
          {[standingWords(deckCard, today), ...(card.own ? card.tags.slice(0, 3).map((tag) => `#${tag}`) : [])].join(
            ' · ',
          )}
        </span>
      </div>
      <button
        type="submit"
        name="card"
        // The version is the fencing token of this change.
        value={paused ? `resume ${card.id}` : `${aside ? 'back' : 'aside'} ${version} ${card.id}`}
        aria-label={`${label}: ${question.replaceAll('`', '')}`}
        // The status line covers the bottom of the window, hence the margin.
        className="min-h-11 w-18 scroll-mb-28 text-right text-sm text-muted underline decoration-line underline-offset-4 hover:text-accent"
      >
        {label}
      </button>
    </li>
  );
}
