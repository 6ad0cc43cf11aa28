// Shown above a puzzle if the address could not be read.
import type { ReactNode } from 'react';
import { puzzleListHref } from '#lib/puzzles/listed.ts';

export function BadLinkNotice({ why, path }: { why: string | null; path: string }): ReactNode {
  if (why === null) return null;
  return (
    <p role="alert" className="mb-4 border-l-2 border-ink pl-3">
      {why} The puzzle starts from the beginning. <a href={path}>Open it with a clean link</a>, or{' '}
      <a href={puzzleListHref}>choose another puzzle</a>.
    </p>
  );
}
