// Right or wrong, shown by mark, word and colour together. Wrong is orange, because red is kept for a broken guarantee.
import type { ComponentProps, ReactNode } from 'react';

export function VerdictMark({ right, className = '' }: { right: boolean; className?: string }): ReactNode {
  return (
    <svg aria-hidden="true" viewBox="0 0 16 16" className={`size-[1em] ${className}`}>
      <path
        data-mark={right ? 'tick' : 'cross'}
        d={right ? 'M2 8.5l4 4 8-9' : 'M3 3l10 10M13 3L3 13'}
        fill="none"
        stroke="currentColor"
        strokeWidth="2.5"
      />
    </svg>
  );
}

/** Children replace the default word, so they must say “right” or “wrong” too: screen readers skip the mark. */
export function Verdict({ right, children, className = '', ...rest }: { right: boolean } & ComponentProps<'b'>) {
  return (
    // `text-right` means alignment in Tailwind, so the colour is taken from its variable.
    <b {...rest} className={`font-[600] outline-none ${right ? 'text-(--right)' : 'text-wrong'} ${className}`}>
      <VerdictMark right={right} className="mr-1.5 inline align-[-0.125em]" />
      {children ?? (right ? 'Right.' : 'Wrong.')}
    </b>
  );
}

/** The background of a judged answer. */
export function verdictTint(right: boolean): string {
  return right ? 'bg-right-soft' : 'bg-wrong-soft';
}
