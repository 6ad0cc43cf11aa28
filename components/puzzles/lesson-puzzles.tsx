// The puzzles that belong to a lesson, at its end. The list is static; the marks load afterwards.
import type { ReactNode } from 'react';
import type { ListedPuzzle } from '#lib/puzzles/listed.ts';
import { PuzzleRow } from './puzzle-row.tsx';
import { SolvedMark } from './solved-mark.tsx';

export function LessonPuzzles({ puzzles }: { puzzles: readonly ListedPuzzle[] }): ReactNode {
  if (puzzles.length === 0) return null;
  return (
    <section aria-labelledby="puzzles" className="mt-12">
      <h2 id="puzzles" className="text-lg font-[600]">
        Try it yourself
      </h2>
      <ul className="mt-2 border-t border-line">
        {puzzles.map((puzzle) => (
          <PuzzleRow key={puzzle.id} puzzle={puzzle} mark={<SolvedMark id={puzzle.id} />} />
        ))}
      </ul>
    </section>
  );
}
