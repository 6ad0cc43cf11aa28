import type { ReactNode } from 'react';

/** What to do, after the main button was pressed too early. */
export function Prompt({ children = 'Choose an answer first.' }: { readonly children?: string }): ReactNode {
  return (
    <span role="alert" className="border-l-2 border-ink pl-2.5 font-medium text-ink">
      {children}
    </span>
  );
}
