// A switch with its name.
import type { ComponentProps, ReactNode } from 'react';

/** `isNext` highlights it as the next thing to try. */
type Props = ComponentProps<'button'> & { readonly isOn: boolean; readonly isNext?: boolean };

export function Switch({ isOn, isNext = false, children, ...rest }: Props): ReactNode {
  return (
    <button
      type="button"
      role="switch"
      aria-checked={isOn}
      {...rest}
      className={`flex h-11 items-center gap-1.5 whitespace-nowrap ${isNext ? 'text-accent' : ''}`}
    >
      <span
        className={`flex w-8 rounded-full border p-0.5 ${isOn ? 'justify-end border-accent bg-accent' : 'border-muted'} ${isNext ? 'ring-3 ring-accent/35' : ''}`}
      >
        <span className={`rounded-full border-6 ${isOn ? 'border-paper' : 'border-muted/60'}`} />
      </span>
      {children}
    </button>
  );
}
