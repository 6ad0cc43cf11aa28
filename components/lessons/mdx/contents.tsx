'use client';
// A lesson's sections, in the left margin of a wide screen. They make way while the live demo needs that margin.
import { type ReactNode, type RefObject, useEffect, useRef, useState } from 'react';
import { useMedia } from '#components/ui/use-media.ts';
import type { Heading } from '#lib/node/course/mdx/mdx.ts';

/** In pixels. */
const clearance = 12;
const minRows = 4;

/** The height of the whole rows that fit above the demo, or 0 if those are too few. Null if it is not in the way. */
function roomFor(list: HTMLElement): number | null {
  const { top } = list.getBoundingClientRect();
  const demo = document.getElementById('demo')?.getBoundingClientRect();
  if (!demo || demo.bottom + clearance <= top || demo.top >= window.innerHeight) return null;
  const rows = [...list.querySelectorAll('li')];
  const covered = rows.findIndex((row) => top + row.offsetTop + row.offsetHeight + clearance > demo.top);
  if (covered < 0) return null;
  return covered < minRows ? 0 : rows[covered]!.offsetTop;
}

function useRoom(list: RefObject<HTMLElement | null>): number | null {
  const isWide = useMedia('(min-width: 70rem)');
  const [room, setRoom] = useState<number | null>(null);
  useEffect(() => {
    if (!isWide) return;
    const measure = (): void => setRoom(list.current && roomFor(list.current));
    const observer = new ResizeObserver(measure);
    observer.observe(document.body);
    window.addEventListener('scroll', measure);
    return () => {
      observer.disconnect();
      window.removeEventListener('scroll', measure);
    };
  }, [isWide, list]);
  return room;
}

export function Contents({ headings }: { headings: readonly Heading[] }): ReactNode {
  const sections = headings.filter(({ depth }) => depth === 2);
  const list = useRef<HTMLOListElement>(null);
  const room = useRoom(list);
  return (
    <nav
      aria-label="Contents"
      className="absolute inset-y-12 left-[1.125rem] w-56 has-focus-visible:z-2 [overflow-anchor:none] max-[70rem]:hidden print:hidden"
    >
      <ol
        ref={list}
        style={{ maxHeight: room || undefined }}
        className={`sticky top-16 max-h-[calc(100dvh-5rem)] overflow-y-auto border-l border-line bg-paper text-sm ${room === 0 ? 'pointer-events-none not-has-focus-visible:opacity-0' : 'transition-opacity'}`}
      >
        {sections.map(({ anchor, text }) => (
          <li key={anchor}>
            <a
              href={`#${anchor}`}
              className="flex min-h-8 items-center pointer-coarse:min-h-11 py-1 pl-4 text-muted no-underline -outline-offset-2 hover:text-ink"
            >
              {text}
            </a>
          </li>
        ))}
      </ol>
    </nav>
  );
}
