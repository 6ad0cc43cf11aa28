// A laptop shows the fence at the top right of an evening. A phone shows it between `above` and the children.
import type { ReactNode } from 'react';

type Props = { readonly above: ReactNode; readonly fence: ReactNode; readonly children: ReactNode };

export function BesideFence({ above, fence, children }: Props): ReactNode {
  return (
    <div className={fence ? 'relative lg:min-h-60 lg:pr-[28rem]' : undefined}>
      {above}
      {fence && (
        <div className="raised-sheet max-w-[30rem] sm:p-6 max-lg:my-6 lg:absolute lg:top-0 lg:right-0 lg:w-[24.5rem]">
          {fence}
        </div>
      )}
      {children}
    </div>
  );
}
