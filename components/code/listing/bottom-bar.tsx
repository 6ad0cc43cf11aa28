import type { ReactNode } from 'react';

/** A row of buttons that stays at the bottom of the window while long code scrolls behind it. */
export function BottomBar({ children }: { children: ReactNode }): ReactNode {
  return (
    <div data-early-press="" data-bottom-bar="" className="sticky bottom-0 z-1 pt-4 pointer-events-none max-sm:mt-auto">
      <div className="pointer-events-auto flex flex-wrap items-center gap-x-3 gap-y-2 border-t border-line bg-paper py-2.5 max-sm:-mx-4.5 max-sm:px-4.5">
        {children}
      </div>
    </div>
  );
}
