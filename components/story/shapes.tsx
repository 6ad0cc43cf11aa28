// The signs of a story: a client's shape and letter in its colour, the lock's padlock and the store's cylinder.
import type { ReactNode } from 'react';
import { ink } from '#lib/story/hues.ts';
import { clientSign, lockSign, storeSign } from '#lib/story/shapes.ts';

export { ink, soft } from '#lib/story/hues.ts';

function Sign({ children }: { children: ReactNode }): ReactNode {
  return (
    <svg width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true" className="shrink-0">
      {children}
    </svg>
  );
}

export function ClientShape({ hue }: { hue: number }): ReactNode {
  return (
    <Sign>
      <path d={clientSign(hue)} fill={ink(hue)} />
    </Sign>
  );
}

export function ServerShape({ kind }: { kind: 'lock' | 'store' }): ReactNode {
  return (
    <Sign>
      <path d={kind === 'lock' ? lockSign : storeSign} fill="none" stroke="currentColor" strokeWidth={1.4} />
    </Sign>
  );
}

/** The shape with the client's letter, for headings and lane names. */
export function ClientSign({ hue, id }: { hue: number; id: string }): ReactNode {
  return (
    <span className="inline-flex items-center gap-1.5">
      <ClientShape hue={hue} />
      <span className="font-semibold" style={{ color: ink(hue) }}>
        {id}
      </span>
    </span>
  );
}
