'use client';
// A lesson's sections, in the left margin of a wide screen. They make way while the live demo needs that margin.
import { type ReactNode, type RefObject, useEffect, useRef, useState } from 'react';
import { useMedia } from '#components/ui/use-media.ts';
import type { Heading } from '#lib/node/course/mdx/mdx.ts';

/** In pixels. The list is gone before the demo touches it. */
const clearance = 24;

function useMeetsDemo(list: RefObject<Element | null>): boolean {
  const isWide = useMedia('(min-width: 70rem)');
  const [meets, setMeets] = useState(false);
  useEffect(() => {
    if (!isWide) return;
    function measure(): void {
      const own = list.current?.getBoundingClientRect();
      const demo = document.getElementById('demo')?.getBoundingClientRect();
      if (own && demo) setMeets(demo.top < own.bottom + clearance && own.top < demo.bottom + clearance);
    }
    const observer = new ResizeObserver(measure);
    observer.observe(document.body);
    window.addEventListener('scroll', measure);
    return () => {
      observer.disconnect();
      window.removeEventListener('scroll', measure);
    };
  }, [isWide, list]);
  return meets;
}

export function Contents({ headings }: { headings: readonly Heading[] }): ReactNode {
  const sections = headings.filter(({ depth }) => depth === 2);
  const list = useRef<HTMLOListElement>(null);
  const meetsDemo = useMeetsDemo(list);
  return (
    <nav
      aria-label="Contents"
      className="absolute inset-y-12 left-[1.125rem] w-56 has-focus-visible:z-2 [overflow-anchor:none] max-[70rem]:hidden print:hidden"
    >
      <ol
        ref={list}
        className={`sticky top-16 max-h-[calc(100dvh-5rem)] overflow-y-auto border-l border-line bg-paper text-sm ${meetsDemo ? 'pointer-events-none not-has-focus-visible:opacity-0' : 'transition-opacity'}`}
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
