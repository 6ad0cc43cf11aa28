// A client's shape and letter, in its colour.
import type { ReactNode } from 'react';
import { ink } from '#lib/story/hues.ts';
import { clientSign } from '#lib/story/shapes.ts';

export { ink, soft } from '#lib/story/hues.ts';

export function ClientShape({ hue }: { hue: number }): ReactNode {
  return (
    <svg width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true" className="shrink-0">
      <path d={clientSign(hue)} fill={ink(hue)} />
    </svg>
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
