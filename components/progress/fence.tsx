// The chapters as a fence. Each post leads to its chapter's next task.
import type { ReactNode } from 'react';
import { linkTo } from '#components/lessons/mark/next-task.tsx';
import { Post, postInWords } from '#components/lessons/mark/post.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { type CourseMarks, doneStatus, shareReadOf } from '#lib/progress/marks.ts';

/** `titles` are those of the chapters, in their order. */
type Props = Pick<CourseMarks, 'chapters' | 'readWords'> & { readonly titles: readonly string[] };

export function Fence({ chapters, readWords, titles }: Props): ReactNode {
  return (
    <section aria-labelledby="fence" className="@container">
      <div className="flex items-center justify-between gap-x-3">
        <h2 id="fence" className="font-serif text-lg font-[620] @min-[64rem]:text-xl">
          {readWords || `Your ${chapters.length} chapters`}
        </h2>
        <Anchor href="/lessons" className="-my-2.5 shrink-0 py-3 text-sm no-underline hover:underline">
          All lessons
        </Anchor>
      </div>
      <ol className="fence">
        {chapters.map((chapter, at) => {
          const { id, status, href } = chapter;
          const share = shareReadOf(chapter);
          const Link = linkTo(href ?? '');
          const colour = href ? 'text-accent' : status === doneStatus ? 'text-(--right)' : 'text-muted';
          return (
            <li key={id}>
              <Link
                href={href ?? `/lessons/${id}`}
                title={[titles[at], status].filter(Boolean).join(': ')}
                className={`hover:underline ${share > 0 ? 'text-ink' : 'text-muted'}`}
              >
                <Post number={at + 1} share={share} isTall />
                <span>
                  {titles[at]}
                  <span className="sr-only">{`, ${postInWords(share)}.`}</span>{' '}
                  {status && <b className={`mt-1 block font-[600] ${colour}`}>{status}</b>}
                </span>
              </Link>
            </li>
          );
        })}
      </ol>
    </section>
  );
}
