// The one mark of a chapter: a post with its number, which fills as the chapter is read. It means nothing else.
import type { ReactNode } from 'react';

type Props = {
  readonly number: number;
  /** From 0 to 1. */
  readonly share: number;
  readonly isTall?: boolean;
  readonly className?: string;
};

export function Post({ number, share, isTall = false, className = '' }: Props): ReactNode {
  const height = isTall ? 88 : 56;
  const outline = `M1 ${height - 1}V11L18 1l17 10V${height - 1}z`;
  const isFull = share === 1;
  // A part stays below the number, which would be lost on its edge.
  const filled = isFull ? 0 : share * (isTall ? 60 : 32);
  return (
    <svg aria-hidden="true" viewBox={`0 0 36 ${height}`} data-post={share} className={`shrink-0 ${className}`}>
      <path d={outline} fill={isFull ? 'var(--accent)' : 'var(--sheet)'} />
      <rect x={1} y={height - 1 - filled} width={34} height={filled} fill="var(--accent)" />
      <path d={outline} fill="none" stroke={`var(--${share ? 'accent' : 'read'})`} strokeWidth={share ? 2 : 1.2} />
      <text
        x={18}
        y={isTall ? 34 : 28}
        fontSize={19}
        fontWeight={600}
        textAnchor="middle"
        fill={`var(--${isFull ? 'on-accent' : share ? 'ink' : 'muted'})`}
        className="font-sans"
      >
        {number}
      </text>
    </svg>
  );
}

/** What a screen reader says in the post's place. */
export const postInWords = (share: number): string => (share === 1 ? 'read' : share > 0 ? 'partly read' : 'not read');
