import type { ReactNode } from 'react';
import type { Drawing } from '#lib/diagram/diagram.ts';

/** Only for drawings that `svgOf` made. */
export function Picture({ drawing, className = '' }: { drawing: Drawing; className?: string }): ReactNode {
  return (
    <div
      role="img"
      aria-label={drawing.text}
      data-diagram=""
      className={`max-w-[26rem] break-inside-avoid font-sans ${className}`}
      // biome-ignore lint/security/noDangerouslySetInnerHtml: lib/diagram/svg.ts escapes every label
      dangerouslySetInnerHTML={{ __html: drawing.svg }}
    />
  );
}
