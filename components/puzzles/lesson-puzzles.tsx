// The puzzles that belong to a lesson, at its end. The list is static; the marks load afterwards.
import Link from 'next/link';
import type { ListedPuzzle } from '#lib/puzzles/puzzle.ts';
import { PuzzleMark } from './puzzle-mark.tsx';

export function LessonPuzzles({ puzzles }: { puzzles: readonly ListedPuzzle[] }) {
  if (puzzles.length === 0) return null;
  return (
    <section aria-labelledby="puzzles" className="mt-12">
      <h2 id="puzzles" className="text-lg font-[600]">
        Try it yourself
      </h2>
      <ul className="mt-2 border-t border-line">
        {puzzles.map(({ id, title, goal, href }) => (
          <li key={id} className="border-b border-line">
            <Link href={href} prefetch={false} className="group block py-3 text-ink no-underline">
              <span className="flex flex-wrap items-baseline justify-between gap-x-4">
                <span className="font-medium group-hover:underline">{title}</span>
                <PuzzleMark puzzle={id} />
              </span>
              <span className="block text-muted">{goal}</span>
            </Link>
          </li>
        ))}
      </ul>
    </section>
  );
}
