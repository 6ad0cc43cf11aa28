'use client';
// The ways to other cards: those of one chapter, read or not, and the tools of the deck.
import type { ReactNode, SyntheticEvent } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { LinkRow, ListHead } from '#components/ui/list/rows.tsx';
import { mainLessons } from '#content/path.ts';
import { studyAddress } from '#lib/cards/deck/choice-address.ts';
import { deckTools } from '../deck/deck-tools.ts';

type Props = { readonly titles: Readonly<Record<string, string>> };

function Chapters({ titles }: Props): ReactNode {
  return (
    <ol aria-label="Chapters" className="columns-[17rem] gap-x-8">
      {mainLessons.map((lesson, at) => (
        <li key={lesson} className="break-inside-avoid">
          <LinkRow href={studyAddress({ lesson })} isFullLoad>
            <span className="inline-block w-5.5 text-sm font-normal text-muted tabular-nums">{at + 1}</span>{' '}
            {titles[lesson]}
          </LinkRow>
        </li>
      ))}
    </ol>
  );
}

/** It is the last thing on its page, so it opens below the window's edge. */
function bringIntoView({ currentTarget: details }: SyntheticEvent<HTMLDetailsElement>): void {
  if (details.open) details.scrollIntoView({ block: 'nearest' });
}

/** It opens without script, and stands at the right end of a review's row of links. */
export function OtherCards(props: Props): ReactNode {
  return (
    <details data-leads-away="" className="scroll-mt-2 [div:has(.question-links)+&]:-mt-11" onToggle={bringIntoView}>
      <summary className="relative ml-auto block w-fit cursor-pointer py-3 text-sm text-accent hover:underline [&::-webkit-details-marker]:hidden">
        Other cards
      </summary>
      <nav aria-label="Your cards" className="my-6 flex flex-wrap gap-2">
        {deckTools.map(([href, name]) => (
          <Anchor key={href} href={href} className={buttonClass('quiet', 'small')}>
            {name}
          </Anchor>
        ))}
      </nav>
      <ListHead>Review one chapter</ListHead>
      <Chapters {...props} />
    </details>
  );
}
