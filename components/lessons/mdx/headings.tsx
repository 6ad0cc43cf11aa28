// The headings of a lesson. A renamed heading keeps its former anchors, so that old links still lead to it.
import type { ReactNode } from 'react';

export type HeadingProps = { readonly id: string; readonly children: ReactNode };
type WithMoved = HeadingProps & { readonly moved: Readonly<Record<string, string>> | undefined };

function FormerAnchors({ id, moved = {} }: Omit<WithMoved, 'children'>) {
  return Object.keys(moved).map((former) => moved[former] === id && <span key={former} id={former} />);
}

/** The link is beside the heading, so that it is not part of the heading's name. */
export function SectionHead({ id, moved, children }: WithMoved) {
  return (
    <div className="section-head">
      <FormerAnchors id={id} moved={moved} />
      <h2 id={id}>{children}</h2>
      <a href={`#${id}`} className="section-link" aria-label="Link to this section" aria-describedby={id}>
        #
      </a>
    </div>
  );
}

export function Subheading({ id, moved, children }: WithMoved) {
  return (
    <h3 id={id}>
      <FormerAnchors id={id} moved={moved} />
      {children}
    </h3>
  );
}
