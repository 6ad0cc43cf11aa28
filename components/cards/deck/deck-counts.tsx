// How many cards the deck has, how many were found, and the buttons for all that were found.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { buttonClass } from '#components/ui/button.tsx';
import { cardsOf } from '#lib/cards/card.ts';
import { type CardChoice, maxChosen, type StateFilter } from '#lib/cards/deck/choice.ts';
import { listAddress, listedStudyAddress } from '#lib/cards/deck/choice-address.ts';
import { type FilterCounts, type Tally, totalOf } from '#lib/cards/deck/tally.ts';

const countIn = ({ state }: FilterCounts<'state'>, ...states: readonly StateFilter[]): number =>
  states.reduce((sum, one) => sum + (state.get(one) ?? 0), 0);

/**
 * `34 cards: 20 new, 13 reviewed, 1 set aside.` Due cards are not counted: the review shares a backlog out.
 */
export function DeckCounts({ all }: Pick<Tally, 'all'>): ReactNode {
  const named = {
    new: countIn(all, 'new'),
    reviewed: countIn(all, 'learning', 'due', 'later'),
    'set aside': countIn(all, 'aside'),
  };
  const parts = Object.entries(named).flatMap(([name, count]) => (count === 0 ? [] : `${count} ${name}`));
  const paused = countIn(all, 'paused');
  const total = totalOf(all);
  if (named.reviewed === total) return <p>{`You have reviewed ${cardsOf(total)}.`}</p>;
  if (named.new === total) return <p>{`You have ${cardsOf(total)}, and have reviewed none yet.`}</p>;
  return (
    <p>
      {cardsOf(total)}: {(paused > 0 ? [...parts, ''] : parts).join(', ')}
      {paused > 0 && <a href={`${listAddress({ state: 'paused' })}#found`}>{paused} paused</a>}.
    </p>
  );
}

type FoundProps = { readonly tally: Tally; readonly choice: CardChoice };

/** Stands in the form of the list. */
export function FoundHead({ tally: { all, found }, choice }: FoundProps): ReactNode {
  const address = listAddress(choice);
  const isWhole = address === listAddress({});
  const total = totalOf(found);
  const own = found.of.get('own') ?? 0;
  const paused = countIn(found, 'paused');
  const study = Math.min(maxChosen, total - countIn(found, 'aside', 'paused'));
  const matches = total === 0 ? 'No cards match these filters.' : `${total} of ${cardsOf(totalOf(all))}.`;
  const allOfThem = study === 1 ? 'this card' : `these ${study} cards`;
  const buttons = [
    { kind: 'pause', count: own - paused, label: own === total ? 'Pause' : 'Pause your own' },
    { kind: 'resume', count: paused, label: 'Resume' },
  ].filter(({ count }) => count > 0 && !isWhole);
  return (
    <div className="flex flex-wrap items-center gap-x-2 gap-y-3 max-sm:text-sm sm:gap-x-3">
      <p className="mr-auto text-muted">{isWhole ? 'Nothing is due.' : matches}</p>
      {buttons.map(({ kind, count, label }, at) => (
        // With this key, “Pause” keeps the focus when it turns into “Resume”.
        <button key={at} type="submit" name="card" value={`${kind} ${address}`} className={buttonClass('quiet')}>
          {label} {cardsOf(count)}
        </button>
      ))}
      {study > 0 && (
        <Link href={listedStudyAddress(choice)} prefetch={false} className={buttonClass('primary')}>
          Review {study === total ? allOfThem : `${study} of these cards`}
          {isWhole && ' early'}
        </Link>
      )}
      {study === 0 && total > 0 && paused === 0 && (
        <p className="text-sm text-muted">These cards are set aside. Restore them to review them.</p>
      )}
    </div>
  );
}
