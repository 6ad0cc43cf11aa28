// The parts of a page that lists things: the title of a part, and a link as a row with its note.
import type { ComponentProps, ReactNode } from 'react';
import { Anchor } from '../anchor.tsx';

type HeadProps = { readonly id?: string; readonly note?: ReactNode; readonly children: ReactNode };

export function ListHead({ id, note, children }: HeadProps): ReactNode {
  return (
    <div className="flex items-baseline justify-between gap-x-3 border-b border-ink pb-1.5">
      <h2 id={id} className="font-serif text-xl font-[620]">
        {children}
      </h2>
      {note && <p className="shrink-0 text-sm text-muted tabular-nums">{note}</p>}
    </div>
  );
}

/** `isFullLoad` passes the router by, which would show its copy of an earlier round. */
type RowProps = ComponentProps<'a'> & { readonly note?: ReactNode; readonly isFullLoad?: boolean };

export function LinkRow({ note, isFullLoad = false, children, ...link }: RowProps): ReactNode {
  const Link = isFullLoad ? 'a' : Anchor;
  return (
    <Link
      {...link}
      className="group flex min-h-12 flex-wrap items-baseline justify-between gap-x-4 border-b border-line py-3 no-underline"
    >
      <span className="font-[560] group-hover:underline">{children}</span>{' '}
      {note && <span className="text-sm text-muted">{note}</span>}
    </Link>
  );
}
