'use client';
// All puzzles with the learner's marks, and a button to the first one that is not solved.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { ListHead } from '#components/ui/list/rows.tsx';
import { useExerciseResults } from '#lib/browser/code/results.ts';
import { useMe } from '#lib/browser/me.ts';
import type { ListedPuzzle } from '#lib/puzzles/listed.ts';
import { isSolved, PuzzleMark, type PuzzleState } from './puzzle-mark.tsx';
import { PuzzleRow } from './puzzle-row.tsx';

type Group = { readonly title: string; readonly puzzles: readonly ListedPuzzle[] };

const ownLockHref = '/practice/code/own';

export function PuzzleList({ groups }: { groups: readonly Group[] }): ReactNode {
  const wins = useMe()?.levels;
  const results = useExerciseResults();

  function stateOf({ kind, id }: ListedPuzzle): PuzzleState {
    if (kind !== 'bug') return wins?.some(({ level }) => level === id) ? 'solved' : 'open';
    const result = results.find(({ exercise }) => exercise === id);
    if (!result) return 'open';
    if (!result.isPassed) return 'started';
    return result.review === 'missed' ? 'solved-late' : 'solved';
  }

  const solvedIn = (puzzles: readonly ListedPuzzle[]): number => puzzles.map(stateOf).filter(isSolved).length;
  const all = groups.flatMap(({ puzzles }) => puzzles);
  const next = all.find((puzzle) => !isSolved(stateOf(puzzle)));
  return (
    <>
      <p className="-mt-3 mb-6 flex flex-wrap items-center gap-x-6 gap-y-1 max-sm:justify-between">
        <Anchor href={next?.href ?? ownLockHref} className={`${buttonClass('primary')} max-sm:w-full`}>
          {next ? `${solvedIn(all) === 0 ? 'Start' : 'Next'}: ${next.title}` : 'Check your own lock'}
        </Anchor>
        <span className="text-muted tabular-nums">
          {solvedIn(all)} of {all.length} solved
        </span>
        {next && (
          <Anchor href={ownLockHref} className="inline-flex min-h-11 items-center text-[0.9375rem] sm:ml-auto">
            Check your own lock
          </Anchor>
        )}
      </p>
      <div className="gap-x-14 md:columns-2">
        {groups.map(({ title, puzzles }) => (
          <section key={title} aria-label={title} className="mb-8 break-inside-avoid">
            <ListHead note={`${solvedIn(puzzles)} of ${puzzles.length}`}>{title}</ListHead>
            <ol>
              {puzzles.map((puzzle) => (
                <PuzzleRow key={puzzle.id} puzzle={puzzle} mark={<PuzzleMark state={stateOf(puzzle)} />} />
              ))}
            </ol>
          </section>
        ))}
      </div>
    </>
  );
}
