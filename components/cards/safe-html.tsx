'use client';
// The HTML of an own card in the page. Its formulas are typeset, and its pictures can be enlarged.
import { type MouseEvent, type ReactNode, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { typesetWithin } from './formulas/load-formulas.ts';
import { LargePicture } from './large-picture.tsx';

/** Only for the output of lib/cards/markdown.ts. */
export function SafeHtml({ html }: { html: string }): ReactNode {
  // With a new object React would replace the elements, and stop a sound that is playing.
  const content = useMemo(() => ({ __html: html }), [html]);
  const text = useRef<HTMLDivElement>(null);
  const [enlarged, setEnlarged] = useState<HTMLImageElement | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: new HTML has new formulas
  useLayoutEffect(() => {
    const stop = new AbortController();
    if (text.current) void typesetWithin(text.current, stop.signal);
    return () => stop.abort();
  }, [html]);

  function enlarge({ target, detail }: MouseEvent): void {
    const button = (target as Element).closest('button');
    // The dialog gives the focus back. After a click, space should show the answer and not the picture again.
    if (detail > 0) button?.blur();
    setEnlarged(button?.querySelector('img') ?? null);
  }

  return (
    <>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the clicks come from buttons in the HTML */}
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: those buttons also take keys */}
      {/* biome-ignore lint/security/noDangerouslySetInnerHtml: the renderer escapes all HTML in its input */}
      <div ref={text} className="own-text" onClick={enlarge} dangerouslySetInnerHTML={content} />
      {enlarged && <LargePicture picture={enlarged} onClose={() => setEnlarged(null)} />}
    </>
  );
}
