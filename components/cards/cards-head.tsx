// The top of Cards: the switch between its two modes, and the menu of deck tools. An evening shows only the title.

import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { quizAddress } from '#lib/quiz/address.ts';

const tools = [
  ['/review/deck', 'Your deck'],
  ['/review/cards/new', 'New card'],
  ['/review/import', 'Import'],
  ['/review/export', 'Export'],
  ['/review/stats', 'Statistics'],
] as const;

const modeClass =
  'flex min-h-11 items-center border-b-2 border-transparent px-2 text-muted no-underline hover:text-ink ' +
  'aria-[current]:border-ink aria-[current]:font-[600] aria-[current]:text-ink sm:px-3';

export function CardsHead({ mode, lesson }: { mode: '/review' | '/quiz'; lesson?: string | undefined }): ReactNode {
  return (
    <header className="-mt-2 flex flex-wrap items-center gap-x-3 border-b border-line sm:gap-x-6">
      {/* Both titles take the same room, so the switch stays in place. */}
      <h1 className="min-w-[2.8em] font-serif text-2xl/11 font-[640] sm:text-[2rem]">
        {mode === '/quiz' ? 'Quiz' : 'Cards'}
      </h1>
      <nav aria-label="Mode" data-leads-away="" className="-mb-px flex self-end text-[0.9375rem]">
        <Anchor href="/review" aria-current={mode === '/review' ? 'page' : undefined} className={modeClass}>
          Review
        </Anchor>
        {/* A full load, so that each press draws new questions. */}
        <a href={quizAddress(lesson)} aria-current={mode === '/quiz' ? 'page' : undefined} className={modeClass}>
          Quiz me
        </a>
      </nav>
      <DeckMenu />
    </header>
  );
}

export function DeckMenu(): ReactNode {
  return (
    <details data-leads-away="" className="relative ml-auto text-[0.9375rem]">
      <summary className="py-[0.6875rem] text-accent">Deck</summary>
      <nav aria-label="Deck" className="absolute right-0 z-3 w-44 rounded-[3px] border border-muted bg-paper py-1">
        {tools.map(([href, name]) => (
          <Anchor
            key={href}
            href={href}
            className="flex min-h-11 items-center px-4 text-ink no-underline hover:bg-raised"
          >
            {name}
          </Anchor>
        ))}
      </nav>
    </details>
  );
}
