'use client';
// Restores a lesson's folds when the reader comes back from another page. Otherwise the browser scrolls to the wrong
// passage.
import { useLayoutEffect } from 'react';

const leftOpen = new Map<string, readonly boolean[]>();

export function RestoreFolds({ slug }: { slug: string }): null {
  useLayoutEffect(() => {
    const key = (): string => `${slug} ${document.documentElement.dataset.depth}`;
    const folds = [...document.querySelectorAll<HTMLDetailsElement>('.fold')];
    for (const [at, fold] of folds.entries()) fold.open = leftOpen.get(key())?.[at] ?? fold.open;
    return () => {
      leftOpen.set(
        key(),
        folds.map(({ open }) => open),
      );
    };
  }, [slug]);
  return null;
}
