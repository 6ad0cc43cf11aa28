'use client';
// A chapter's live demo in its place on the page.
import type { ReactNode, Ref } from 'react';
import { LazyLiveFigure } from '#components/demo/live/lazy-figure.ts';
import type { LiveFigureProps } from '#components/demo/live/live-figure.tsx';
import type { LiveSetting } from '#lib/demo/live/live-demo.ts';

type Props = LiveFigureProps & { readonly ref?: Ref<HTMLDivElement>; readonly tried: LiveSetting | null };

export function ChapterDemo({ ref, ...demo }: Props): ReactNode {
  return (
    <div
      id="demo"
      ref={ref}
      tabIndex={-1}
      className="chapter-demo relative clear-both mt-8 scroll-my-4 bg-paper outline-none"
    >
      <LazyLiveFigure {...demo} />
    </div>
  );
}
