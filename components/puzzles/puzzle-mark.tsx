'use client';
// The mark beside a puzzle that the learner has won, with their best result. It has a fixed width, so nothing moves when
// it loads.
import Link from 'next/link';
import { useMe } from '#lib/browser/me.ts';
import { useBestResult } from './best-result.ts';

/**
 * `par` is the length of the shortest break or, with `repair`, the cost of the cheapest repair; null if nothing breaks
 * the puzzle. Without it, the mark only says “Won”.
 */
export function PuzzleMark({ puzzle, par, repair = false }: { puzzle: string; par?: number | null; repair?: boolean }) {
  const best = useBestResult(puzzle);
  return (
    <span className="inline-block min-w-24 text-right text-sm whitespace-nowrap text-muted tabular-nums">
      {best === null ? '' : wonWords(best, par, repair)}
    </span>
  );
}

function wonWords(best: number, par: number | null | undefined, repair: boolean): string {
  if (par === undefined) return 'Won';
  if (par === null) return 'Won by proof';
  if (repair) return best <= par ? `Won at the lowest cost, ${par}` : `Won: ${best}, lowest ${par}`;
  return best <= par ? `Won at par, ${par}` : `Won: ${best}, par ${par}`;
}

/** How many of these puzzles have been won. */
export function PuzzleTally({ puzzles }: { puzzles: readonly string[] }) {
  const won = useMe()?.levels.filter(({ level: puzzle }) => puzzles.includes(puzzle)).length;
  if (won === undefined) return null;
  return (
    <span className="tabular-nums">
      {won} of {puzzles.length} won
      {won > 0 && (
        <>
          .{' '}
          <Link href="/progress" prefetch={false}>
            Your progress
          </Link>
        </>
      )}
    </span>
  );
}
