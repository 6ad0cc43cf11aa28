import type { CSSProperties, ReactNode } from 'react';

/** A box that fills from below. Words must stand beside it. */
export function MarkBox({ fill }: { readonly fill: number }): ReactNode {
  const style = { '--fill': `${Math.round(100 * fill)}%` } as CSSProperties;
  return <span className="mark-box" data-full={fill === 1 || undefined} style={style} />;
}
