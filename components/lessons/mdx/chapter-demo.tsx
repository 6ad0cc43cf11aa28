'use client';
// A chapter's live demo in its place on the page. On a laptop, the table of contents makes way for it.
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
      className="relative clear-both mt-8 scroll-my-4 bg-paper outline-none not-print:min-[70rem]:-mx-[16.875rem] not-print:min-[70rem]:px-[3.625rem] min-[70rem]:py-2"
    >
      <LazyLiveFigure {...demo} />
    </div>
  );
}
