'use client';
// A part of the page beside the table. A phone folds it; a wide page has room for it.
import { type ReactNode, useId, useState } from 'react';

const foldClass = 'flex min-h-11 items-center gap-2 font-medium text-accent';

function FoldTitle({ title }: { title: string }): ReactNode {
  return (
    <>
      <svg width="10" height="10" aria-hidden="true" className="group-aria-expanded:rotate-90">
        <path d="M2 0L8 5L2 10Z" fill="currentColor" />
      </svg>
      <span className="underline-offset-4 hover:underline">{title}</span>
    </>
  );
}

export function Panel({ title, children }: { title: string; children: ReactNode }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const id = useId();
  return (
    <section aria-label={title} className="min-w-0 border-line max-lg:border-t">
      <h2 data-early-press="">
        <button
          type="button"
          aria-expanded={isOpen}
          aria-controls={id}
          onClick={() => setOpen(!isOpen)}
          className={`group w-full text-left lg:hidden ${foldClass}`}
        >
          <FoldTitle title={title} />
        </button>
        <span className="font-semibold max-lg:hidden">{title}</span>
      </h2>
      <div id={id} className={`pt-2 pb-6 lg:pb-10 ${isOpen ? '' : 'max-lg:[@media(scripting:enabled)]:hidden'}`}>
        {children}
      </div>
    </section>
  );
}
