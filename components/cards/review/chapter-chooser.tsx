// Opens the cards of one chapter, read or not.
import type { ReactNode } from 'react';
import { mainLessons } from '#content/path.ts';
import { studyAddress } from '#lib/cards/deck/choice-address.ts';

export function ChapterChooser({ titles }: { readonly titles: Readonly<Record<string, string>> }): ReactNode {
  return (
    <details data-leads-away="" className="mt-4">
      <summary className="w-fit cursor-pointer py-2.5 text-accent">Drill one chapter</summary>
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
    </details>
  );
}
