// A part of a page that opens under its title.
import type { DetailsHTMLAttributes, ReactNode } from 'react';

type FoldProps = DetailsHTMLAttributes<HTMLDetailsElement> & { readonly heading: ReactNode; readonly note: ReactNode };

export function Fold({ heading, note, children, ...rest }: FoldProps) {
  return (
    <details className="fold" {...rest}>
      <summary>
        {heading}
        <span className="ml-auto pl-3 font-sans text-[0.8125rem] text-muted">{note}</span>
      </summary>
      {children}
    </details>
  );
}
