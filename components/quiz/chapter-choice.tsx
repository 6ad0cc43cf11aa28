// What a round covers, as a button that lists the chapters. Each starts a new round with this one's settings. The
// browser opens and closes the list, so it works before the scripts arrive.
import type { ReactNode } from 'react';
import { anotherAddress, type RoundAddress } from '#lib/quiz/address.ts';
import type { RoundQuestion } from '#lib/quiz/round-state.ts';

type Props = {
  readonly about: string;
  readonly round: RoundAddress;
  readonly chapters: readonly RoundQuestion['lesson'][];
};

const listId = 'quiz-chapters';
const titleId = `${listId}-title`;
const rowClass =
  'flex h-full min-h-11 flex-col justify-center rounded-md px-2 py-1.5 no-underline -outline-offset-2 hover:bg-raised aria-[current=true]:bg-accent-soft';

export function ChapterChoice({ about, round, chapters }: Props): ReactNode {
  function row(of: RoundAddress['of'], title: string, hint?: string): ReactNode {
    // Many chapters have no calculation and no log, so a choice always leads to questions.
    const href = anotherAddress({ ...round, of, only: null, kind: 'questions' });
    return (
      <li key={title}>
        <a href={href} aria-current={of !== null && `${of}` === `${round.of}`} className={rowClass}>
          {title} {hint && <span className="text-[0.8125rem] text-muted">{hint}</span>}
        </a>
      </li>
    );
  }
  return (
    <>
      <button
        type="button"
        popoverTarget={listId}
        aria-label={`${about}: choose a chapter`}
        className="group flex min-h-11 min-w-0 items-center text-left text-accent outline-none"
      >
        <span className="flex min-h-8 items-center gap-2 rounded-md border border-line bg-sheet px-2 outline-ink group-hover:border-accent group-focus-visible:outline-2">
          <span className="line-clamp-2">{about}</span>
          <span className="-mt-1 size-1.5 shrink-0 rotate-45 border-r-[1.5px] border-b-[1.5px] border-current" />
        </span>
      </button>
      <nav
        id={listId}
        popover="auto"
        aria-labelledby={titleId}
        className="mx-auto mt-12 max-h-[calc(100dvh-4rem)] w-[min(47rem,100%-1rem)] rounded-lg border border-read bg-sheet p-2 text-[0.9375rem]/tight text-ink backdrop:bg-paper/70 sm:mt-28 sm:max-h-[calc(100dvh-8rem)]"
      >
        <p id={titleId} className="p-2 font-[600]">
          Start a new round on
        </p>
        <ul className="grid grid-cols-2 border-b border-line pb-1">
          {row(null, 'My progress', 'What you have read, or the essentials')}
          {row('all', 'The whole course', 'All chapters and reference pages')}
        </ul>
        <ol className="grid grid-cols-2 pt-1">{chapters.map(({ slug, title }) => row([slug], title))}</ol>
        {/* A press beside the list would otherwise also answer the question behind it. */}
        <button
          type="button"
          popoverTarget={listId}
          tabIndex={-1}
          aria-label="Close"
          className="fixed inset-0 -z-1 cursor-default"
        />
      </nav>
    </>
  );
}
