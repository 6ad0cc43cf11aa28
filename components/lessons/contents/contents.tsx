'use client';
// A lesson's sections, with the reader's own marked. A wide screen has them in its margin, and any other behind a line
// at its top. The browser opens and closes that list, so it works before the scripts arrive.
import { type ReactNode, useEffect, useRef } from 'react';
import { ChapterMark, type ContentsChapter } from './chapter-mark.tsx';
import { useSection } from './use-section.ts';

type Props = {
  readonly sections: readonly { readonly anchor: string; readonly text: string }[];
  /** A page of the reference has none. */
  readonly chapter: ContentsChapter | undefined;
};

/** `scrollIntoView` would move the page too. */
function showCurrent(list: HTMLElement | null): void {
  const link = list?.querySelector<HTMLElement>('[aria-current]');
  if (list && link) list.scrollTop = link.offsetTop - list.clientHeight / 2;
}

export function Contents({ sections, chapter }: Props): ReactNode {
  const current = useSection(sections);
  const list = useRef<HTMLOListElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `current` moves the mark
  useEffect(() => showCurrent(list.current), [current]);
  return (
    <nav aria-label="Contents" className="lesson-contents">
      <button type="button" popoverTarget="lesson-contents">
        <span className="sr-only">Contents: </span>
        <b>{sections[current]?.text}</b> <small>{`Section ${current + 1} of ${sections.length}`}</small>
      </button>
      <ol ref={list} id="lesson-contents" popover="auto" onToggle={() => showCurrent(list.current)}>
        {chapter && <ChapterMark {...chapter} passed={current / sections.length} />}
        {sections.map(({ anchor, text }, at) => (
          <li key={anchor}>
            <a
              href={`#${anchor}`}
              aria-current={at === current ? 'location' : undefined}
              onClick={() => list.current?.hidePopover()}
            >
              {text}
            </a>
          </li>
        ))}
      </ol>
    </nav>
  );
}
