'use client';
// The top of Lessons with the learner's marks: what to continue, and the chapters.
import type { ReactNode } from 'react';
import { useMarks } from '#components/lessons/mark/use-marks.ts';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { useMe } from '#lib/browser/me.ts';
import type { CourseMarks } from '#lib/progress/marks.ts';
import { ChapterList, type ListedChapter } from './chapter-list.tsx';

/** Without the server, the browser knows only which lessons were read. */
function readingOnly(empty: CourseMarks, read: readonly string[]): CourseMarks {
  const chapters = empty.chapters.map((one) =>
    read.includes(one.id) ? { ...one, status: 'Read', marks: one.marks.map((mark) => ({ ...mark, fill: 1 })) } : one,
  );
  return { ...empty, chapters, next: { action: 'Continue', href: '/' } };
}

type Props = {
  readonly listed: readonly ListedChapter[];
  readonly empty: CourseMarks;
  /** They stand between the title and the list. */
  readonly children: ReactNode;
};

export function FetchedMarks({ listed, empty, children }: Props): ReactNode {
  const me = useMe();
  const marks = useMarks(me);
  const { chapters, next, readWords } = marks ?? (me?.who ? readingOnly(empty, me.read) : empty);
  return (
    <>
      <header className="mb-4 flex items-center justify-between gap-x-3 sm:mb-5">
        <h1 className="page-title">Lessons</h1>
        <Anchor href={next.href} className={`${buttonClass('primary')} min-h-12 w-44 px-1! sm:w-48`}>
          <span key={next.action}>{next.action}</span>
        </Anchor>
      </header>
      {children}
      <ChapterList listed={listed} chapters={chapters} heading={readWords || `${listed.length} chapters`} />
    </>
  );
}
