// A chapter's post and next task, at the top of its contents.
import { type ReactNode, useEffect, useState } from 'react';
import { useMe } from '#lib/browser/me.ts';
import { partly, shareReadOf } from '#lib/progress/marks.ts';
import { NextTask } from '../mark/next-task.tsx';
import { Post, postInWords } from '../mark/post.tsx';
import { useMarks } from '../mark/use-marks.ts';

export type ContentsChapter = { readonly slug: string; readonly number: number; readonly title: string };

/** `passed` is the share of the sections that lie above the reader. */
export function ChapterMark({ slug, number, title, passed }: ContentsChapter & { readonly passed: number }): ReactNode {
  const me = useMe(slug);
  // An evening shows no contents, and need not ask for the marks.
  const [isWanted, setWanted] = useState(false);
  useEffect(() => setWanted(!('tonight' in document.documentElement.dataset)), []);
  const marked = useMarks(me, isWanted)?.chapters.find(({ id }) => id === slug);
  const stored = marked ? shareReadOf(marked) : Number(me?.read.includes(slug) === true);
  const share = Math.max(stored, passed > 0 ? partly(passed) : 0);
  const isReadingNext = !marked?.status || marked.href === `/lessons/${slug}`;
  return (
    <li className="contents-mark">
      <Post number={number} share={share} className="w-6" />
      <span>
        <span className="block text-ink">
          {`Chapter ${number}`}
          <span className="sr-only">{`, ${postInWords(share)}`}</span>
        </span>
        {isReadingNext ? (
          <span className="text-muted">{share === 1 ? 'Read' : 'Reading'}</span>
        ) : (
          <NextTask {...marked} title={title} />
        )}
      </span>
    </li>
  );
}
