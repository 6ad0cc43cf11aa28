'use client';
import { type ReactNode, useMemo } from 'react';

/** Only for the output of lib/cards/markdown.ts. */
export function SafeHtml({ html }: { html: string }): ReactNode {
  // With a new object React would replace the elements, and stop a sound that is playing.
  const content = useMemo(() => ({ __html: html }), [html]);
  // biome-ignore lint/security/noDangerouslySetInnerHtml: the renderer escapes all HTML in its input
  return <div className="own-text" dangerouslySetInnerHTML={content} />;
}
