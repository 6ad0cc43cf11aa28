'use client';
// All puzzles with the learner's marks, and a button to the first one that is not solved.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { useExerciseResults } from '#lib/browser/code/results.ts';
import { useMe } from '#lib/browser/me.ts';
import type { ListedPuzzle } from '#lib/puzzles/listed.ts';
import { PuzzleRow } from './puzzle-row.tsx';

type Group = { readonly title: string; readonly puzzles: readonly ListedPuzzle[] };

const ownLockHref = '/practice/code/own';

export function PuzzleList({ groups }: { groups: readonly Group[] }): ReactNode {
  const wins = useMe()?.levels;
  const results = useExerciseResults();

  /** It never says whether a program has something to mend. */
  function markOf({ kind, id }: ListedPuzzle): string | null {
    if (kind !== 'bug') return wins?.some(({ level }) => level === id) ? 'Solved' : null;
    const result = results.find(({ exercise }) => exercise === id);
    if (!result) return null;
    if (!result.isPassed) return 'Started';
    return result.review === 'missed' ? 'Solved after a miss' : 'Solved';
  }

  const all = groups.flatMap(({ puzzles }) => puzzles);
  const open = all.filter((puzzle) => !markOf(puzzle)?.startsWith('Solved'));
  const [next] = open;
  return (
    <>
      <p className="-mt-3 mb-7 flex flex-wrap items-center gap-x-6 gap-y-1 max-sm:justify-between">
        <Anchor href={next?.href ?? ownLockHref} className={`${buttonClass('primary')} min-h-13 max-sm:w-full`}>
          {next ? `${open.length === all.length ? 'Start' : 'Next'}: ${next.title}` : 'Check your own lock'}
        </Anchor>
        <span className="text-muted tabular-nums">
          {all.length - open.length} of {all.length} solved
        </span>
        {next && (
          <Anchor href={ownLockHref} className="inline-flex min-h-11 items-center">
            Check your own lock
          </Anchor>
        )}
      </p>
      <div className="gap-x-14 md:columns-2">
        {groups.map(({ title, puzzles }) => (
          <section key={title} aria-label={title} className="mb-8 break-inside-avoid">
            <h2 className="border-b border-ink pb-1.5 text-sm font-medium text-muted">{title}</h2>
            <ol>
              {puzzles.map((puzzle) => (
                <PuzzleRow key={puzzle.id} puzzle={puzzle} mark={markOf(puzzle)} />
              ))}
            </ol>
          </section>
        ))}
      </div>
    </>
  );
}
