'use client';
// Puts the learner's marks on the page of lessons, which is rendered ahead of time so that it opens offline.
import { type ReactNode, useEffect, useState } from 'react';
import { useMe } from '#lib/browser/me.ts';
import { fetchJson } from '#lib/browser/offline/fetch-json.ts';
import type { CourseMarks, Mark } from '#lib/plan/progress/marks.ts';
import { ChapterList, type ListedChapter } from './chapter-list.tsx';
import { NextButtons } from './next-buttons.tsx';

/** `marks` is null if the server did not answer. */
type Fetched = { readonly viewerId: string; readonly marks: CourseMarks | null };

/** Outlives the page, so that a return to it does not begin with empty marks. */
let lastFetched: Fetched | undefined;

/** Without the server, the browser knows only which lessons were read. */
function readingOnly({ chapters }: CourseMarks, read: readonly string[]): CourseMarks {
  function known(id: string, mark: Mark): Mark {
    if (mark.kind !== 'read') return { ...mark, words: 'not loaded' };
    return read.includes(id) ? { ...mark, fill: 1, words: 'done' } : mark;
  }
  return {
    chapters: chapters.map((one) => ({ ...one, marks: one.marks.map((mark) => known(one.id, mark)) })),
    next: { action: 'Continue', href: '/' },
    mistakes: 0,
  };
}

type Props = {
  readonly listed: readonly ListedChapter[];
  readonly empty: CourseMarks;
  /** Stands beside the buttons. The children stand between those and the list. */
  readonly links: ReactNode;
  readonly children: ReactNode;
};

export function FetchedMarks({ listed, empty, links, children }: Props): ReactNode {
  const me = useMe();
  const [fetched, setFetched] = useState(lastFetched);
  // `me` is a new object whenever saved work has arrived, or the learner has come back to the tab.
  useEffect(() => {
    const viewerId = me?.who && me.viewerId;
    if (!viewerId) return;
    const stop = new AbortController();
    void fetchJson<CourseMarks>('/api/chapters', { signal: stop.signal }).then((marks) => {
      if (stop.signal.aborted) return;
      lastFetched = { viewerId, marks };
      setFetched(lastFetched);
    });
    return () => stop.abort();
  }, [me]);
  const own = fetched?.viewerId === me?.viewerId ? fetched : undefined;
  const { chapters, next, mistakes } = me?.who ? (own?.marks ?? readingOnly(empty, me.read)) : empty;
  return (
    <>
      <div className="-mt-5 flex flex-wrap items-center justify-between gap-x-8">
        <NextButtons next={next} mistakes={mistakes} />
        {links}
      </div>
      {children}
      <ChapterList
        listed={listed}
        chapters={chapters}
        legend={own?.marks === null ? 'Only reading has loaded' : undefined}
      />
    </>
  );
}
