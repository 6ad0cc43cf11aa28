// How a puzzle ended, and the link to the next one.
import Link from 'next/link';
import { buttonClass } from '#components/ui/button.tsx';
import { count } from '#lib/lock/index.ts';

export type NextPuzzle = { readonly href: string; readonly title: string };

export function NextPuzzleLink({ next, all }: { next: NextPuzzle | null; all: string }) {
  return (
    <Link href={next?.href ?? all} className={buttonClass('primary')}>
      {next ? `Next: ${next.title}` : 'All puzzles'}
    </Link>
  );
}

/** What broke, in the engine's words, and how the number of moves compares with par. */
export function BrokenWords({
  words,
  used,
  par,
  fromLink,
}: {
  words: string;
  used: number;
  par: number | null;
  /** The run came with the address, so it does not count as the learner's. */
  fromLink: boolean;
}) {
  return (
    <>
      <p className="font-medium text-broken">{words}</p>
      <p className="mt-2 tabular-nums">
        Broken in {count(used, 'move')}.{' '}
        {par === null
          ? ''
          : used <= par
            ? 'That is par: the search found no shorter schedule.'
            : `Par is ${par}: you can save ${count(used - par, 'move')}.`}
      </p>
      {fromLink && (
        <p className="mt-2">
          This run came from a link, so it does not count as your win. Go back a step and make the last move yourself,
          or start over.
        </p>
      )}
    </>
  );
}

export function HeldWords({ words }: { words: string }) {
  return (
    <>
      <p className="font-medium text-held">{words}</p>
      <p className="mt-2">You are right. You have won this puzzle.</p>
    </>
  );
}
