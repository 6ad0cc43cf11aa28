// A part of a page that opens under its title.
import type { ComponentProps, ReactNode } from 'react';

type FoldProps = ComponentProps<'details'> & {
  readonly heading: ReactNode;
  readonly note?: ReactNode;
  /** The title is a plain heading, which cannot close it. */
  readonly isFixed?: boolean;
};

export function Fold({ heading, note, isFixed = false, children, ...rest }: FoldProps) {
  return (
    <details className="fold" {...rest}>
      <summary tabIndex={isFixed ? -1 : undefined} className={isFixed ? 'pointer-events-none' : undefined}>
        {heading}
        <span className="ml-auto pl-3 font-sans text-[0.8125rem] text-muted">{note}</span>
      </summary>
      {children}
    </details>
  );
}
