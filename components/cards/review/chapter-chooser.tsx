// The ways to other cards: those of one chapter, read or not, and the tools of the deck.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { mainLessons } from '#content/path.ts';
import { studyAddress } from '#lib/cards/deck/choice-address.ts';
import { deckTools } from '../deck/deck-tools.ts';

type Props = { readonly titles: Readonly<Record<string, string>> };

function Chapters({ titles }: Props): ReactNode {
  return (
    <ol aria-label="Chapters" className="columns-[17rem] gap-x-8">
      {mainLessons.map((lesson, at) => (
        <li key={lesson} className="break-inside-avoid border-t border-line">
          {/* A full load, so that the chapter that was just drilled starts again. */}
          <a href={studyAddress({ lesson })} className="group flex min-h-11 items-center gap-x-3 py-1 no-underline">
            <span className="w-5 shrink-0 text-right text-sm text-muted tabular-nums">{at + 1}</span>{' '}
            <span className="group-hover:underline">{titles[lesson]}</span>
          </a>
        </li>
      ))}
    </ol>
  );
}

export function ChapterChooser(props: Props): ReactNode {
  return (
    <details data-leads-away="" className="mt-4">
      <summary className="w-fit cursor-pointer py-2.5 text-accent">Drill one chapter</summary>
      <Chapters {...props} />
    </details>
  );
}

/** It needs no script, and stands at the right end of a review's row of links. */
export function OtherCards(props: Props): ReactNode {
  return (
    <details data-leads-away="" className="[div:has(.question-links)+&]:-mt-11">
      <summary className="relative ml-auto block w-fit cursor-pointer py-3 text-sm text-accent hover:underline [&::-webkit-details-marker]:hidden">
        Other cards
      </summary>
      <nav aria-label="Deck" className="mt-6 flex flex-wrap gap-2">
        {deckTools.map(([href, name]) => (
          <Anchor key={href} href={href} className={buttonClass('quiet', 'small')}>
            {name}
          </Anchor>
        ))}
      </nav>
      <h2 className="mt-5 mb-2 font-[600]">Drill one chapter</h2>
      <Chapters {...props} />
    </details>
  );
}
