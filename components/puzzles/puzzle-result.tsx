// How a puzzle ended, and the link to the next one.
import Link from 'next/link';
import { buttonClass } from '#components/ui/button.tsx';

export type NextPuzzle = { readonly href: string; readonly title: string };

export function NextPuzzleLink({ next, all }: { next: NextPuzzle | null; all: string }) {
  return (
    <Link href={next?.href ?? all} className={buttonClass('primary')}>
      {next ? `Next: ${next.title}` : 'All puzzles'}
    </Link>
  );
}
