'use client';
// A passage for senior or staff interviews: open for readers of that level, and folded under its heading for the
// others.
import type { ReactNode } from 'react';
import { Fold } from '#components/ui/fold.tsx';
import { useDepth } from '#lib/browser/depth.ts';
import type { Depth } from '#lib/cards/card.ts';
import { defaultDepth, depthNames, isBeyond } from '#lib/cards/depth.ts';

export function DepthPassage({ level, heading, children }: { level: Depth; heading: ReactNode; children: ReactNode }) {
  const isOpen = !isBeyond(level, useDepth() ?? defaultDepth);
  return (
    // `foldScript` has already opened or closed it when the page hydrates.
    <Fold data-passage={level} open={isOpen} heading={heading} note={depthNames[level]} suppressHydrationWarning>
      {children}
    </Fold>
  );
}
