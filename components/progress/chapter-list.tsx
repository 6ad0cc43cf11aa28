// The chapters in Lessons, each with its post and its next task. The task has a fixed place, so nothing moves when it
// loads.
import type { ReactNode } from 'react';
import { NextTask } from '#components/lessons/mark/next-task.tsx';
import { Post, postInWords } from '#components/lessons/mark/post.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { ListHead } from '#components/ui/list/rows.tsx';
import { type MarkedChapter, shareReadOf } from '#lib/progress/marks.ts';

export type ListedChapter = { readonly id: string; readonly title: string; readonly minutes: ReactNode };

type Props = {
  readonly listed: readonly ListedChapter[];
  readonly chapters: readonly MarkedChapter[];
  readonly heading: string;
};

export function ChapterList({ listed, chapters, heading }: Props): ReactNode {
  return (
    <>
      <ListHead id="chapters">
        <span key={heading}>{heading}</span>
      </ListHead>
      <ol aria-label="Chapters" className="gap-x-14 lg:grid lg:grid-flow-col lg:grid-cols-2 lg:grid-rows-6">
        {listed.map(({ id, title, minutes }, at) => {
          const marked = chapters.find((one) => one.id === id)!;
          const share = shareReadOf(marked);
          return (
            <li key={id} className="flex items-center gap-x-2 border-b border-line">
              <Anchor
                href={`/lessons/${id}`}
                className="flex min-h-13.5 grow items-center gap-x-3 font-serif text-[1.03125rem]/[1.2] font-[600] text-ink no-underline hover:underline sm:min-h-16 sm:gap-x-4 sm:text-lg"
              >
                <Post number={at + 1} share={share} className="w-6 sm:w-6.75" />
                {title}
                <span className="sr-only">{`, ${postInWords(share)}`}</span>
              </Anchor>
              <span key={marked.status} className="w-27 shrink-0 text-right text-sm/tight text-muted sm:w-40">
                {marked.status ? <NextTask {...marked} title={title} /> : minutes}
              </span>
            </li>
          );
        })}
      </ol>
    </>
  );
}
