// A picture of the chapter's live demo, which leads down to it. An evening has played the demo by then.
import type { ReactNode } from 'react';
import { DemoThumbnail } from '#components/demo/demo-thumbnail.tsx';
import { demoOfChapter } from '#content/live/index.ts';

export function DemoLink({ slug }: { readonly slug: string }): ReactNode {
  const { id, goal } = demoOfChapter(slug);
  return (
    <a
      href="#demo"
      data-whole-lesson=""
      className="raised-sheet group grid grid-cols-2 items-center gap-x-5 p-4 font-sans no-underline print:hidden"
    >
      <DemoThumbnail id={id} />
      <span>
        <span className="block text-base font-semibold group-hover:underline">
          Break it yourself <span aria-hidden="true">↓</span>
        </span>{' '}
        <span className="block text-sm text-muted">{goal}</span>
      </span>
    </a>
  );
}
