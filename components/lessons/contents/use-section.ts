// Which section of a lesson the reader is in.
import { useEffect, useState } from 'react';
import { listen, stopAll } from '#lib/listen.ts';

/** A section begins once its heading has passed this far below the top. A link to it lands above that. */
const readingLinePx = 150;

/** Its place among the sections. The text above the first heading counts as the first. */
export function useSection(sections: readonly { readonly anchor: string }[]): number {
  const [current, setCurrent] = useState(0);
  useEffect(() => {
    const headings = sections.map(({ anchor }) => document.getElementById(anchor));
    const isPassed = (heading: Element | null): boolean =>
      heading !== null && heading.getBoundingClientRect().top < readingLinePx;
    const measure = (): void => setCurrent(Math.max(0, headings.findLastIndex(isPassed)));
    // A fold that opens moves the headings without any scrolling.
    const observer = new ResizeObserver(measure);
    observer.observe(document.body);
    return stopAll(listen(window, 'scroll', measure), () => observer.disconnect());
  }, [sections]);
  return current;
}
