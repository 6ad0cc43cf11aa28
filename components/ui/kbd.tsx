// A key of the keyboard. Hidden on touch screens.
import type { ReactNode } from 'react';

export function Kbd({ children }: { children: ReactNode }) {
  return (
    <kbd translate="no" className="hidden sm:inline-block pointer-coarse:hidden">
      {/* An inline block, so that the underline of a button does not extend under the key. */}
      <span className="inline-block rounded-[3px] border border-current/40 px-1.5 font-mono text-[0.75rem] leading-5">
        {children}
      </span>
    </kbd>
  );
}
